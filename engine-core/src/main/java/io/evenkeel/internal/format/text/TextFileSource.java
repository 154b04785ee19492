package io.evenkeel.internal.format.text;

import io.evenkeel.internal.codec.Shareable;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.DriverSplits;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;

/**
 * The lines of text files. The input is fixed when the source is created: files that are added later are not seen, and
 * a file that is changed in between fails the task that reads it. Counts the lines, and their bytes with line ends
 * (after decompression), that a task read.
 *
 * <p>Immutable. The splits stay at the driver: they travel one by one, with the tasks.
 */
public final class TextFileSource implements FileSource<String>, Shareable {

    private static final int BUFFER_BYTES = 1 << 17;

    private final String input;
    private final TextOptions options;
    private final int bufferBytes;
    private final String findings;
    private final DriverSplits<TextSplit> splits;

    private TextFileSource(String input, TextOptions options, int bufferBytes) {
        this.input = input;
        this.options = options;
        this.bufferBytes = bufferBytes;
        TextInput files = TextInput.of(describe(), input, options);
        this.findings = files.findings();
        this.splits = files.splits();
    }

    /**
     * Lists an input, detects the formats of its files, and plans its splits.
     *
     * @param input a file; a directory, which stands for its files except those whose names start with {@code _} or
     *     {@code .}; a pattern with <code>* ? [a-z] {one,two}</code>; or a comma-separated list of these. Compressed
     *     files are decompressed, and split where their format allows it.
     * @throws io.evenkeel.error.EngineException naming the path: {@code INPUT_NOT_FOUND} also for a pattern that
     *     nothing matches and a directory without files, {@code INPUT_UNREADABLE}, or {@code INVALID_ARGUMENT}
     */
    public static TextFileSource of(String input, TextOptions options) {
        return of(input, options, BUFFER_BYTES);
    }

    /** Returns the source with the given read buffer size. */
    static TextFileSource of(String input, TextOptions options, int bufferBytes) {
        return new TextFileSource(input, options, bufferBytes);
    }

    @Override
    public String describe() {
        return "text " + input;
    }

    @Override
    public String findings() {
        return findings;
    }

    @Override
    public Optional<Class<?>> batchedClass() {
        return Optional.of(String.class);
    }

    @Override
    public int partitions() {
        return splits.count();
    }

    @Override
    public long[] boundaries() {
        return TextInput.boundaries(splits);
    }

    @Override
    public Serializable split(int partition) {
        return splits.get(partition);
    }

    @Override
    public Optional<long[]> places() {
        return TextInput.places(splits);
    }

    @Override
    public List<StoredFile> files() {
        return splits.files();
    }

    @Override
    public double shareOf(Serializable split) {
        return splits.shareOf(
                ((TextSplit) split).pieces().stream().map(TextPiece::piece).toList());
    }

    @Override
    public Records<String> open(Serializable split, TaskContext context) {
        return TextRecords.of((TextSplit) split, new LinesOfSplit((TextSplit) split, options, bufferBytes, context));
    }
}
