package io.evenkeel.internal.skew.diagnosis.judge;

/** The problem of a stage, if any. */
public enum StageClass {
    /** Some tasks have far more bytes or records than the others. */
    DATA_SKEW("data-skew", "data skew"),
    /** A join compares every row with every row. */
    NESTED_LOOP_JOIN("nested-loop-join", "nested loop join"),
    /** Some tasks take far longer over no more data. */
    STRAGGLER("straggler", "straggler"),
    /** Cores stand idle because tasks wait for the executor that has their data. */
    LOCALITY_WAIT("locality-wait", "locality wait"),
    /** Cores stand idle because the stage has too few tasks. */
    TOO_FEW_TASKS("too-few-tasks", "too few tasks"),
    /** One task merges the partial results of all others; more tasks would have nothing to do. */
    SINGLE_MERGE("single-merge", "single-task merge"),
    /** Starting tasks costs more than their work. */
    TOO_MANY_TASKS("too-many-tasks", "too many tasks"),
    /** Tasks write what doesn't fit their memory to disk. */
    SPILL("spill", "spill"),
    /** Most partitions are empty and the others small: ratios are meaningless. */
    EMPTY_PARTITIONS("empty-partition-artefact", "mostly empty partitions"),
    NONE("none", "none");

    private final String key;
    private final String label;

    StageClass(String key, String label) {
        this.key = key;
        this.label = label;
    }

    /** Returns its name in JSON. */
    public String key() {
        return key;
    }

    /** Returns its display name. */
    public String label() {
        return label;
    }
}
