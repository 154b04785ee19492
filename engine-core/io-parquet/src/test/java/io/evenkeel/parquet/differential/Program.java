package io.evenkeel.parquet.differential;

import java.util.List;

/**
 * A random plan, the actions that run on it, and the source of its functions. Every step turns rows into rows.
 *
 * @param model the class that declares {@code Row}
 */
record Program(
        long seed,
        String name,
        String model,
        String source,
        Input input,
        Functions.Effect effect,
        List<Step> steps,
        List<Action> actions) {

    /** Step i counts calls in counter 2i and those on its second input in 2i + 1; all actions share the last counter. */
    static final int COUNTERS = 11;

    enum Input {
        CSV,
        JSON,
        PARQUET
    }

    enum Kind {
        MAP,
        FILTER,
        FLAT_MAP,
        CACHE,
        WRAP,
        PARTITIONS,
        UNION,
        KEYS,
        VALUES,
        REPARTITION,
        SORT,
        DISTINCT,
        REDUCE,
        SORTED_REDUCE,
        GROUP,
        FOLD,
        AGGREGATE,
        REUSED_BUFFER,
        SUM,
        COGROUP,
        JOIN,
        LEFT_JOIN,
        RIGHT_JOIN,
        FULL_JOIN,
        SEMI_JOIN,
        ANTI_JOIN
    }

    enum Result {
        COLLECT,
        COUNT,
        SUM_LONG,
        SUM_DOUBLE,
        COUNT_BY_KEY,
        REUSED_BUFFER,
        REDUCE,
        TOP
    }

    /**
     * @param functions names of factory methods of the generated class
     * @param partitions of the step's shuffle; 0 for the default
     */
    record Step(Kind kind, List<String> functions, int partitions) {
        @Override
        public String toString() {
            return kind + "" + functions + (partitions == 0 ? "" : " into " + partitions);
        }
    }

    record Action(Result result, List<String> functions) {
        @Override
        public String toString() {
            return result + "" + functions;
        }
    }

    /** How many counters belong to functions that may run again, because a sort samples its input. */
    int sampledCounters() {
        for (int i = steps.size() - 1; i >= 0; i--) {
            if (steps.get(i).kind() == Kind.SORT) {
                return 2 * i + 1;
            }
        }
        return 0;
    }

    /** How many counters belong to functions whose results are cached after the first action. */
    int cachedCounters() {
        return 2 * Math.max(0, steps.stream().map(Step::kind).toList().lastIndexOf(Kind.CACHE));
    }

    @Override
    public String toString() {
        return input + " " + steps + " " + actions + ", effect " + effect + ", " + model;
    }
}
