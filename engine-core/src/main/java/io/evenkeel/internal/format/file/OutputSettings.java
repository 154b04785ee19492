package io.evenkeel.internal.format.file;

import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;

/** The settings of file outputs. */
public final class OutputSettings {

    /** The scope of an overwrite of a partitioned table. */
    public enum PartitionOverwriteMode {
        STATIC,
        DYNAMIC
    }

    public static final Setting<PartitionOverwriteMode> PARTITION_OVERWRITE_MODE = Setting.choice(
                    "evenkeel.output.partitionOverwriteMode",
                    PartitionOverwriteMode.STATIC,
                    "Scope of an overwrite with partitionBy: static replaces the whole directory, dynamic"
                            + " only the partitions for which the job has rows.")
            .withAliases(Alias.of("spark.sql.sources.partitionOverwriteMode"));

    private OutputSettings() {}
}
