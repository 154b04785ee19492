package io.evenkeel.file;

/** The behavior of a writer if its output directory exists. Every mode commits all of its changes or none. */
public enum SaveMode {

    /** The job fails before it starts. This is the default. */
    ERROR_IF_EXISTS,

    /**
     * Replaces the whole directory. With {@code partitionBy} and {@code evenkeel.output.partitionOverwriteMode=dynamic}
     * it means {@link #OVERWRITE_PARTITIONS}, as in Spark.
     */
    OVERWRITE,

    /** Dynamic partition overwrite: replaces the partitions that the job has rows for. Requires {@code partitionBy}. */
    OVERWRITE_PARTITIONS,

    /** Adds files to the existing ones. A job that runs twice adds its rows twice. */
    APPEND
}
