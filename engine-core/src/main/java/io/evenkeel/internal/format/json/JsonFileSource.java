package io.evenkeel.internal.format.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.codec.Shareable;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.file.DriverSplits;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.scan.ScanLayout;
import io.evenkeel.internal.format.text.ConditionRewrites;
import io.evenkeel.internal.format.text.LinesOfSplit;
import io.evenkeel.internal.format.text.PrunedFiles;
import io.evenkeel.internal.format.text.TextInput;
import io.evenkeel.internal.format.text.TextOptions;
import io.evenkeel.internal.format.text.TextSplit;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The objects of JSON Lines files or JSON documents; blank lines are skipped. As for text, the input is fixed when the
 * source is created. Immutable; the splits stay on the driver.
 */
public final class JsonFileSource<R> implements FileSource<R>, Shareable {

    private static final int BUFFER_BYTES = 1 << 17;

    private final String input;
    private final TextOptions options;
    private final TimeFormats times;

    /** Null for maps. */
    private final @Nullable RowClass type;

    private final @Nullable ConditionNode where;
    private final BadRows badRows;
    private final int bufferBytes;
    private final String findings;
    private final boolean isPrunable;
    private final DriverSplits<TextSplit> splits;
    private final transient @Nullable List<StoredFile> protectedPaths;
    private final transient @Nullable List<String> selected;

    private JsonFileSource(
            String input,
            TextOptions options,
            TimeFormats times,
            @Nullable RowClass type,
            Optional<ConditionNode> where,
            BadRows badRows,
            boolean checksNesting,
            int bufferBytes) {
        this.input = input;
        this.options = options;
        this.times = times;
        this.type = type;
        this.where = where.orElse(null);
        this.badRows = badRows;
        this.bufferBytes = bufferBytes;
        PrunedFiles wanted = PrunedFiles.of(input, where);
        TextInput files = TextInput.ofObjects(describe(), wanted, options);
        if (checksNesting && type != null && type.schema().isEmpty()) {
            WrappedRows.reject(describe(), wanted, options, type.type());
        }
        FieldChecks.requireConditionColumns(describe(), wanted, options, type);
        this.findings = files.findings();
        this.isPrunable = wanted.isPrunable();
        this.splits = files.splits();
        this.protectedPaths = wanted.protectedPaths();
        this.selected = wanted.selected();
    }

    /**
     * Returns a source that reads objects as records of a class.
     *
     * @param where the predicate; empty for all rows
     * @throws EngineException naming the path, or the component that can't be read
     */
    public static <R> JsonFileSource<R> ofRecords(
            String input, TextOptions options, Class<R> type, Optional<ConditionNode> where, BadRows badRows) {
        return ofRecords(input, options, TimeFormats.NONE, RowClass.of(type), where, badRows, true);
    }

    /** Returns a source of records with time formats, which optionally rejects rows that appear to be nested. */
    public static <R> JsonFileSource<R> ofRecords(
            String input,
            TextOptions options,
            TimeFormats times,
            RowClass type,
            Optional<ConditionNode> where,
            BadRows badRows,
            boolean checksNesting) {
        DataFormat.JSON.requireReadable(type);
        return new JsonFileSource<>(
                input,
                options,
                times,
                type,
                where.map(condition -> ConditionRewrites.forRecords(condition, type, times)),
                badRows,
                checksNesting,
                BUFFER_BYTES);
    }

    /** Returns a source that reads objects as maps. */
    public static JsonFileSource<Map<String, Object>> ofMaps(
            String input, TextOptions options, Optional<ConditionNode> where, BadRows badRows) {
        return new JsonFileSource<>(input, options, TimeFormats.NONE, null, where, badRows, false, BUFFER_BYTES);
    }

    /** Returns a source with the given read buffer size. */
    static <R> JsonFileSource<R> of(
            String input, TextOptions options, Class<?> type, BadRows badRows, int bufferBytes) {
        return new JsonFileSource<>(
                input,
                options,
                TimeFormats.NONE,
                type == Map.class ? null : RowClass.of(type),
                Optional.empty(),
                badRows,
                type != Map.class,
                bufferBytes);
    }

    @Override
    public String describe() {
        return "json " + input;
    }

    @Override
    public String findings() {
        return findings;
    }

    @Override
    public Optional<Class<?>> batchedClass() {
        return type != null && ScanLayout.canCheckDecimals(type) ? Optional.of(type.type()) : Optional.empty();
    }

    @Override
    public Optional<Class<?>> recordClass() {
        return type != null && type.type().isRecord() ? Optional.of(type.type()) : Optional.empty();
    }

    @Override
    public boolean updatesAccumulators() {
        return badRows.isCollected();
    }

    @Override
    public Optional<RowClass> rowClass() {
        return Optional.ofNullable(type);
    }

    @Override
    public int partitions() {
        return splits.count();
    }

    @Override
    public Optional<long[]> places() {
        return TextInput.places(splits);
    }

    @Override
    public List<StoredFile> protectedPaths() {
        return Objects.requireNonNull(protectedPaths, "only available on the driver");
    }

    @Override
    public List<StoredFile> files() {
        return splits.files();
    }

    @Override
    public long[] boundaries() {
        return TextInput.boundaries(splits);
    }

    @Override
    public List<String> selectedParts() {
        return Objects.requireNonNull(selected, "only available on the driver");
    }

    /** Earlier releases assigned the first line after a split boundary to the later partition. */
    @Override
    public boolean hasStableSplits() {
        return !isPrunable
                && splits.all().stream()
                        .flatMap(split -> split.pieces().stream())
                        .allMatch(piece -> piece.piece().start() == 0);
    }

    @Override
    public Serializable split(int partition) {
        return splits.get(partition);
    }

    @Override
    public Records<R> open(Serializable split, TaskContext context) {
        LinesOfSplit lines = LinesOfSplit.ofJson((TextSplit) split, options, bufferBytes, context);
        NumberStrings numbers = new DecimalMarks(
                type,
                options,
                lines::piece,
                () -> PrunedFiles.of(input, Optional.ofNullable(where)).read());
        return new JsonRecords<>(
                lines,
                new JsonObjects<>(
                        RowReader.of(type, times, numbers),
                        where == null ? null : new LineFilter(where, type, times, numbers)),
                badRows,
                context);
    }
}
