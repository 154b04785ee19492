package io.evenkeel.internal.skew.diagnosis.data;

import io.evenkeel.internal.skew.diagnosis.judge.Words;
import java.util.List;

/**
 * Whether a shuffle by the counted column would be skewed, and what to do about it. Immutable.
 *
 * @param headline the verdict in one sentence
 * @param join advice for a join on the column
 * @param aggregation advice for an aggregation by the column
 */
record DataVerdict(String headline, Advice join, Advice aggregation) {

    /** A remedy and its reason. */
    record Advice(String title, String reason) {}

    /** A partition or key with this many times an even share is skewed. */
    private static final double SKEWED = 2;

    /** Null keys are the cause if they are this share of the largest partition. */
    private static final double MANY_NULLS = 0.5;

    private static final String BROADCAST = "Broadcast the other side if it is small; otherwise ";
    private static final String COMBINE = "Use partial aggregation (built-in aggregates, reduceByKey)";

    static DataVerdict of(KeySurvey survey) {
        if (survey.rows() == 0) {
            Advice nothing = new Advice("Nothing to do", "there are no rows");
            return new DataVerdict("No rows.", nothing, nothing);
        }
        String ratio = "the largest of " + Words.plural(survey.partitions(), "shuffle partition") + " has "
                + Words.ratio(survey.imbalance()) + " an even share";
        if (survey.imbalance() < SKEWED) {
            Advice nothing = new Advice("Nothing to do", ratio);
            return new DataVerdict("No skew: " + ratio + ".", nothing, nothing);
        }
        if (survey.rowsWithoutKey() >= MANY_NULLS * survey.largestLoad()) {
            return nullKeys(survey, ratio);
        }
        List<KeyCounts.Key> top = survey.top();
        long largest = top.isEmpty() ? 0 : top.get(0).atLeast();
        long keys = survey.distinctAtLeast();
        if (survey.exact() && keys > 1 && keys < survey.partitions() && isEvenByKey(survey, largest)) {
            return fewKeys(survey, ratio);
        }
        if (largest <= survey.meanLoad()) {
            Advice other = new Advice(
                    "Use another number of shuffle partitions",
                    "no key is larger than an even share, but several keys hash to the same partition");
            return new DataVerdict("Uneven partitions, but no hot key: " + ratio + ".", other, other);
        }
        return hotKeys(survey, largest, ratio);
    }

    /** Returns whether the largest key has less than twice the mean of the other keys. */
    private static boolean isEvenByKey(KeySurvey survey, long largest) {
        long others = survey.rows() - survey.rowsWithoutKey() - largest;
        return largest < SKEWED * others / (survey.distinctAtLeast() - 1);
    }

    private static DataVerdict nullKeys(KeySurvey survey, String ratio) {
        String share = Words.percent(survey.share(survey.rowsWithoutKey())) + " of the rows have a null key";
        Advice join = new Advice(
                "Filter out null keys before the join",
                share + " and match nothing; if an outer or anti join keeps them, add them back with a union");
        Advice aggregation = new Advice(COMBINE + ", or aggregate null keys separately", share + " and form one group");
        return new DataVerdict("Skew from null keys: " + ratio + ".", join, aggregation);
    }

    private static DataVerdict fewKeys(KeySurvey survey, String ratio) {
        String why = "the column has " + Words.plural(survey.distinctAtLeast(), "distinct key")
                + ", which limits the number of tasks with data; more partitions would not help";
        return new DataVerdict(
                "Few distinct keys, but no hot key: " + ratio + ".",
                new Advice(BROADCAST + "salt all keys", why),
                new Advice(COMBINE, why));
    }

    private static DataVerdict hotKeys(KeySurvey survey, long largest, String ratio) {
        long hot = survey.top().stream()
                .filter(key -> key.atLeast() > survey.meanLoad())
                .count();
        long salts = Math.max(2, Math.min(survey.partitions(), (long) Math.ceil(largest / survey.meanLoad())));
        String keys = hot == 1 ? "one hot key has" : "at least " + hot + " hot keys each have";
        String why = keys + " more rows than an even share of a partition; more partitions would not help";
        Advice join = new Advice(BROADCAST + "salt the hot keys with " + salts + " values", why);
        Advice aggregation =
                new Advice(COMBINE + "; otherwise aggregate in two stages with " + salts + " salt values", why);
        return new DataVerdict("Skew: " + ratio + ".", join, aggregation);
    }
}
