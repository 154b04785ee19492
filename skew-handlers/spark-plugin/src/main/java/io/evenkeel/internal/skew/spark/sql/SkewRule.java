package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.config.Setting;

/** The rewrites, each of which has a switch. */
enum SkewRule {
    JOINS("joins", true, "Whether to split the null keys and hot keys of joins."),
    AFTER_JOINS(
            "afterJoins",
            true,
            "Whether to split a join that is followed by an aggregation, a join or a window on its key."),
    WINDOWS("windows", true, "Whether to split the hot partitions of windows."),
    SORTS("sorts", true, "Whether to split a dominant value of a sort."),
    COLLECTION_SIZES(
            "collectionSizes", true, "Whether to count a hot key's collected list or set when only its size is used."),
    WRITES(
            "writes",
            false,
            "Whether to split the hot values of a repartitioned, partitioned write, which then get several files.");

    @SuppressWarnings("ImmutableEnumChecker") // a setting is immutable
    private final Setting<Boolean> setting;

    SkewRule(String name, boolean isOnByDefault, String description) {
        this.setting = Setting.flag(ExtensionSettings.PREFIX + name, isOnByDefault, description);
    }

    Setting<Boolean> setting() {
        return setting;
    }
}
