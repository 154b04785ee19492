package io.evenkeel.parquet.differential;

import io.evenkeel.parquet.differential.Tables.Table;
import java.util.List;

/**
 * A random plan, the actions that run on it, and the source of its functions. Every step turns rows into rows,
 * except for {@link Kind#LOOKUP}.
 *
 * @param model the class that declares {@code Row}
 * @param side the second input of joins and unions
 */
record Program(
        long seed,
        String name,
        String model,
        String source,
        Input input,
        Table table,
        Table side,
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
        CACHE_STATEMENT,
        SERIALIZED,
        WRAP,
        /** Maps rows to lists or to records with a list, shuffles them if it has partitions, filters them and maps them back. */
        LIST,
        /** Filters a table with maps, shuffles it if it has partitions, and maps it to rows. It can only be the first step. */
        LOOKUP,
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
        PAIR_SUM,
        COGROUP,
        JOIN,
        LEFT_JOIN,
        RIGHT_JOIN,
        FULL_JOIN,
        SEMI_JOIN,
        ANTI_JOIN;

        boolean caches() {
            return this == CACHE || this == CACHE_STATEMENT || this == SERIALIZED;
        }
    }

    enum Result {
        COLLECT,
        COUNT,
        SUM_LONG,
        SUM_DOUBLE,
        COUNT_BY_KEY,
        REUSED_BUFFER,
        REDUCE,
        TOP,
        WRITE_PARQUET,
        WRITE_JSON,
        WRITE_PARTITIONED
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

    /** Returns whether the first input is read with its maps, which only Parquet files have. */
    boolean readsMaps() {
        return !steps.isEmpty() && steps.get(0).kind() == Kind.LOOKUP;
    }

    /** How many counters belong to functions whose results are cached after the first action. */
    int cachedCounters() {
        return 2
                * Math.max(
                        0,
                        steps.stream()
                                .map(step -> step.kind().caches())
                                .toList()
                                .lastIndexOf(true));
    }

    @Override
    public String toString() {
        return input + " " + table + " and " + side + " " + steps + " " + actions + ", effect " + effect + ", " + model;
    }
}
