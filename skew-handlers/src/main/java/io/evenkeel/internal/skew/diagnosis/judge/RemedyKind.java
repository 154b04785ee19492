package io.evenkeel.internal.skew.diagnosis.judge;

import java.util.Locale;
import java.util.Set;

/**
 * The kind of change that a remedy makes, with the Spark APIs that it has code for. Each has a run on Apache Spark that
 * applies the code and checks that the problem is gone or its cause identified: advice that can't be shown to work is
 * not given.
 */
public enum RemedyKind {
    BROADCAST_SMALL_SIDE(Code.RDD, Code.SQL),
    SPLIT_HOT_KEYS(Code.RDD, Code.SQL),
    FILTER_FREQUENT_KEY(Code.SQL),
    COMBINE_FIRST(Code.RDD),
    GROUP_IN_PARTS(Code.SQL),
    OTHER_NUMBER(Code.RDD),
    /** Applies only to this engine. */
    TWO_STAGES,
    SORT_BY_MORE(Code.RDD, Code.SQL),
    SMALLER_WINDOWS(Code.SQL),
    SALT_WRITES(Code.SQL),
    REPARTITION_EVENLY(Code.RDD, Code.SQL),
    DIVIDE_BEHIND_EXPLODE(Code.SQL),
    DIVIDE_BEHIND_FILTER(Code.SQL),
    DIVIDE_BEHIND_LIMIT(Code.SQL),
    DIVIDE_INPUT(Code.RDD, Code.SQL),
    DIVIDE_TABLE(Code.SQL),
    FIND_KEYS(Code.RDD, Code.SQL),
    COUNT_PAIRS(Code.RDD),
    MORE_PARTITIONS(Code.RDD, Code.SQL),
    FEWER_PARTITIONS(Code.RDD, Code.SQL),
    KEEP_APART(Code.SQL),
    NO_COALESCE(Code.RDD, Code.SQL),
    PARTITION_WINDOWS(Code.SQL),
    WORK_BEFORE_MERGING(Code.SQL),
    MERGE_IN_STEPS(Code.RDD),
    FIT_INTO_MEMORY(Code.RDD, Code.SQL),
    MORE_MEMORY(Code.RDD),
    KEEP_ON_DISK(Code.RDD),
    WAIT_LESS(Code.RDD),
    COPY_SLOW_TASKS(Code.RDD),
    LOOK_INSIDE(Code.RDD),
    /** The following two are run by the PySpark remedy tests. */
    PERSIST,
    EQUI_JOIN,
    /** Advice without code. */
    INVESTIGATE;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of can't be changed
    private final Set<Code> codes;

    RemedyKind(Code... codes) {
        this.codes = Set.of(codes);
    }

    public Set<Code> codes() {
        return codes;
    }

    /** Returns its name in JSON, such as {@code split-hot-keys}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The Spark API that code is written for; application-wide settings count as the first. */
    public enum Code {
        RDD,
        SQL
    }
}
