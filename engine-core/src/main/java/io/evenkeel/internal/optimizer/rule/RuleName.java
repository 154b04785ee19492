package io.evenkeel.internal.optimizer.rule;

/** The optimizer rules that can be turned off. Rewrites that correct results depend on are not listed. */
public enum RuleName {
    REMOVE_REDUNDANT_EXCHANGE("RemoveRedundantExchange"),
    REUSE_EXCHANGE("ReuseExchange"),
    PUSH_FILTER_THROUGH_JOIN("PushFilterThroughJoin"),
    PRUNE_COLUMNS("PruneColumns"),
    BROADCAST_SMALL_SIDE("BroadcastSmallSide"),
    ADD_RUNTIME_FILTER("AddRuntimeFilter"),
    PUSH_WINDOW_LIMIT("PushWindowLimit"),
    FILL_LAST_WAVE("FillLastWave"),
    COLLECT_SMALL_SORT("CollectSmallSort"),
    TAKE_TOP_ROWS("TakeTopRows"),
    COALESCE_SCANS("CoalesceScans"),
    WRITE_SUBPARTITIONS("WriteSubpartitions"),
    BYPASS_COMBINING("BypassCombining"),
    ELIMINATE_PURE_CALLS("EliminatePureCalls"),
    VECTORIZE("Vectorize");

    private final String displayName;

    RuleName(String displayName) {
        this.displayName = displayName;
    }

    /** Returns the name that users write in settings. */
    public String displayName() {
        return displayName;
    }
}
