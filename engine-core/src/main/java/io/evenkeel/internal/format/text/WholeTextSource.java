package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.compression.BytesFeed;
import io.evenkeel.internal.format.compression.FeedStream;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.CompressionDetector;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.format.file.WholeFileSource;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import io.evenkeel.text.LineEnding;
import io.evenkeel.text.Malformed;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;

/**
 * Files as rows: a file's name and its whole text, whose charset is detected as for lines. Immutable; the splits stay
 * at the driver.
 */
public final class WholeTextSource implements FileSource<Pair<String, String>> {

    private final WholeFileSource bytes;
    private final Malformed malformed;

    /**
     * Creates a source of whole text files.
     *
     * @param bytes the source of their decompressed bytes
     * @param malformed the handling of malformed bytes
     */
    public WholeTextSource(WholeFileSource bytes, Malformed malformed) {
        this.bytes = bytes;
        this.malformed = malformed;
    }

    @Override
    public String describe() {
        return bytes.describe();
    }

    @Override
    public String findings() {
        return bytes.findings();
    }

    @Override
    public int partitions() {
        return bytes.partitions();
    }

    @Override
    public List<StoredFile> files() {
        return bytes.files();
    }

    @Override
    public long[] boundaries() {
        return bytes.boundaries();
    }

    @Override
    public Serializable split(int partition) {
        return bytes.split(partition);
    }

    @Override
    public Records<Pair<String, String>> open(Serializable split, TaskContext context) {
        return new Texts(bytes.open(split, context), malformed, context);
    }

    /** Confined to the task's thread; closes the files. */
    private record Texts(Records<Pair<String, byte[]>> files, Malformed malformed, TaskContext context)
            implements Records<Pair<String, String>> {

        @Override
        public boolean tryAdvance(Sink<? super Pair<String, String>> sink) throws Exception {
            return files.tryAdvance(file -> sink.accept(new Pair<>(file.key(), text(file.key(), file.value()))));
        }

        @Override
        public boolean forEachRemaining(Sink<? super Pair<String, String>> sink) throws Exception {
            return files.forEachRemaining(file -> sink.accept(new Pair<>(file.key(), text(file.key(), file.value()))));
        }

        private String text(String name, byte[] stored) throws IOException {
            byte[] head = Arrays.copyOf(stored, Math.min(stored.length, CompressionDetector.HEAD_BYTES));
            CharsetDetector.Found found = CharsetDetector.find(head);
            TextDialect dialect = TextDialect.of(found.charset(), found.markBytes(), LineEnding.LF_OR_CRLF);
            byte[] text = Arrays.copyOfRange(stored, found.markBytes(), stored.length);
            if (dialect.isConverted()) {
                try (InputStream converted = new FeedStream(new ConvertedFeed(
                        new BytesFeed(text), dialect.charset(), Long.MAX_VALUE, CompressionDetector.HEAD_BYTES))) {
                    text = converted.readAllBytes();
                }
            }
            LineDecoder decoder = TextCharsets.decoder(dialect, malformed);
            try {
                String decoded = decoder.decode(text, 0, text.length);
                context.counters().addMalformedInputs(decoder.repairedLines());
                return decoded;
            } catch (MalformedLineException e) {
                throw CharsetProblem.of(
                        name, "line " + line(text, e.index()), dialect, false, text, 0, text.length, e.index());
            }
        }

        private static long line(byte[] text, int index) {
            long line = 1;
            for (int i = 0; i < index; i++) {
                line += text[i] == '\n' ? 1 : 0;
            }
            return line;
        }

        @Override
        public void close() throws IOException {
            files.close();
        }
    }
}
