package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.SaveMode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.dataset.KafkaWriters;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.exec.operator.SourcePosition;
import io.evenkeel.internal.format.file.RowFormat;
import io.evenkeel.internal.optimizer.DecimalLineage;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.jdbc.ConnectionFactory;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The methods of a {@link Dataset} that save its rows or explain its plan. Immutable and thread-safe.
 *
 * @param <T> the row type
 */
abstract sealed class DatasetOutputs<T> extends DatasetActions<T> permits DatasetAggregates {

    /** A key that shares its partition with a hot one is split with it, so there are many. Small ones are coalesced. */
    private static final int GROUP_PARTITIONS = 200;

    DatasetOutputs(EngineSession session, PlanNode node) {
        super(session, node);
    }

    /** Returns this object as the dataset that it is. */
    final Dataset<T> self() {
        return (Dataset<T>) this;
    }

    /** Writes each row as a line of text, one file per partition, followed by an empty {@code _SUCCESS} file. */
    public void saveAsTextFile(String directory) {
        writeText(directory).save(CallSites.of("saveAsTextFile"));
    }

    /** Returns a writer that saves text like {@link #saveAsTextFile}, with options. */
    public TextWriter<T> writeText(String directory) {
        return new TextWriter<>(self(), directory);
    }

    /** Returns a writer that saves the rows to a directory as JSON Lines, one row per line. */
    public JsonWriter<T> writeJson(String directory) {
        return new JsonWriter<>(new FileSave<>(self(), directory));
    }

    /**
     * Writes the rows to a directory in the engine's binary encoding, one file per partition. Reading them with
     * {@link EngineSession#objectFile} requires the same row classes with the same fields.
     */
    public void saveAsObjectFile(String directory) {
        ObjectFiles.write(self(), directory, CallSites.of("saveAsObjectFile"));
    }

    /** Returns a writer that saves the rows to a database. */
    public JdbcWriter<T> writeJdbc(ConnectionFactory connections) {
        return new JdbcWriter<>(self(), connections);
    }

    /**
     * Returns a writer that sends each row as a message to a Kafka topic. Requires the module
     * {@code evenkeel-io-kafka}.
     *
     * @throws EngineException if that module is not on the class path
     */
    public KafkaWriter<T> writeKafka(String topic) {
        return ServiceLoader.load(KafkaWriters.class, KafkaWriters.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new EngineException(
                        ErrorCode.INVALID_CONFIGURATION,
                        "Kafka topics are written by the module evenkeel-io-kafka, which is not on the class path"))
                .of(self(), topic);
    }

    /** Returns a writer that saves the rows to a directory as CSV files. */
    public CsvWriter<T> writeCsv(String directory) {
        return new CsvWriter<>(self(), directory);
    }

    /**
     * Writes the rows in a custom file format; modules use this to add formats. The directory is complete when it
     * contains {@code _SUCCESS}. A failed job leaves no output and does not change existing data.
     *
     * @param overwrite whether to replace an existing directory once the job has succeeded
     */
    public void saveFiles(String directory, RowFormat<T> format, boolean overwrite) {
        saveFiles(directory, format, overwrite, List.of());
    }

    /**
     * Writes the rows in a custom file format, with partition columns in the paths.
     *
     * @param partitionColumns columns of the rows, which must be records or maps; the format omits them from the files
     */
    public void saveFiles(String directory, RowFormat<T> format, boolean overwrite, List<String> partitionColumns) {
        saveFiles(directory, format, partitionColumns, overwrite ? SaveMode.OVERWRITE : SaveMode.ERROR_IF_EXISTS);
    }

    /** Writes the rows in a custom file format, with partition columns and any save mode. */
    public void saveFiles(String directory, RowFormat<T> format, List<String> partitionColumns, SaveMode mode) {
        new FileSave<>(self(), directory)
                .withMode(mode)
                .withPartitionColumns(partitionColumns)
                .run(format, CallSites.of("saveFiles"));
    }

    /**
     * Runs a job that passes each partition to a writer, which commits its own output. Modules use this to add sinks
     * other than files, and are also responsible for advancing the {@link #positions}.
     *
     * @param operation the name of the method that the user called, for plans and messages
     * @param encoder converts rows to the writer's input
     * @param together whether a single task writes all rows, in partition order
     * @return the writer's result for each partition
     */
    public <M, R> List<R> writeParts(
            String operation, Operator<T, M> encoder, boolean together, PartitionAction<M, R> writer) {
        CallSite site = checked(operation, encoder);
        Dataset<M> encoded = new Dataset<>(session, self().pipe(site, encoder));
        Dataset<M> written =
                together && node.partitions() > 1 ? new Dataset<>(session, encoded.dealtOut(site, 1)) : encoded;
        return written.answers(site, writer);
    }

    /**
     * Runs a job that passes each partition to a writer, after a shuffle that makes rows with equal keys adjacent. A hot
     * key may be split over several partitions. Modules use this to write tables.
     *
     * @param key null for no shuffle
     * @param results receives the result of each partition as soon as it is accepted
     */
    public <R> void writeGroups(
            String operation,
            @Nullable SerializableFunction<T, String> key,
            PartitionAction<T, R> writer,
            Consumer<R> results) {
        CallSite site = CallSites.of(operation);
        session.<T, R>run(
                key == null ? node : self().gathered(site, key, GROUP_PARTITIONS),
                writer,
                site,
                (partition, result) -> results.accept(result));
    }

    /** Returns the column types that the decimals in the rows are known to fit. Modules use this to create tables. */
    public DecimalTypes decimalTypes() {
        return DecimalLineage.of(node);
    }

    /** Returns the session that this dataset belongs to. */
    public EngineSession session() {
        return session;
    }

    /**
     * Returns the positions of the incremental sources, such as Kafka offsets, that advance when these rows are
     * written.
     */
    public List<SourcePosition> positions() {
        return MovingPositions.of(node).all();
    }

    /**
     * Returns the optimized plan that {@link #collect} runs: its stages and shuffles, the join strategies, the columns
     * read, the rules applied, and why operators run row by row. If a join strategy depends on the data, this runs the
     * job that fetches the broadcast side or builds the runtime filter; the action reuses its result.
     */
    public String explain() {
        return session.explain(node, PartitionVisibility.NONE);
    }

    /**
     * Returns {@link #explain()} for saving these rows as files, which preserves their partitions.
     *
     * @param partitionColumns the partition columns of the output, which require a shuffle; empty for none
     */
    public String explainSave(List<String> partitionColumns) {
        return new FileSave<>(self(), "").withPartitionColumns(partitionColumns).explain();
    }
}
