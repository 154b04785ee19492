package io.evenkeel.architecture;

import java.util.Set;

/** What programs may use. Everything else lies below {@code io.evenkeel.internal}. */
final class PublicPackages {

    /** The packages that programs use, below {@code io.evenkeel}. Their public types are promises. */
    static final Set<String> PACKAGES = Set.of(
            "aggregate",
            "avro",
            "broadcast",
            "config",
            "dataset",
            "delta",
            "error",
            "event",
            "file",
            "function",
            "iceberg",
            "id",
            "jdbc",
            "kafka",
            "operator",
            "packing",
            "parquet",
            "record",
            "sort",
            "spark",
            "stats",
            "storage",
            "text");

    /**
     * Public members of those types that name internal ones: other modules of the engine call them. They are no promise, and a
     * new one needs a reason.
     */
    static final Set<String> FOR_OUR_OWN_MODULES = Set.of(
            "Accumulator.identity",
            "Aggregator.combiner",
            "AvroColumnFormat.read",
            "Broadcast.<init>",
            "Broadcast.identity",
            "CollectionAccumulator.<init>",
            "Configuration.get",
            "Configuration.isSet",
            "Control.destroy",
            "Control.unpersist",
            "CustomAccumulator.<init>",
            "Dataset.decimalTypes",
            "Dataset.positions",
            "Dataset.saveFiles",
            "Dataset.writeGroups",
            "Dataset.writeParts",
            "DeltaFormat.read",
            "DoubleAccumulator.<init>",
            "EngineSession.read",
            "IcebergFormat.read",
            "LongAccumulator.<init>",
            "SessionBuilder.runners",
            "TaskContext.codecs");

    private PublicPackages() {}
}
