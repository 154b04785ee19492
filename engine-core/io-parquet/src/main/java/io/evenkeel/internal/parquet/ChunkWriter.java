package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.ByteWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.statistics.Statistics;

/** Collects the compressed pages of one column until its row group is complete. Confined to one thread. */
final class ChunkWriter {
    /** The limits of a page, which are those of Parquet's own writer. */
    static final int PAGE_ROWS = 20_000;

    static final int PAGE_BYTES = 1 << 20;

    private final ValueEncoder values;
    private final List<CompressedPage> pages = new ArrayList<>();
    private long finishedBytes;

    /** The {@link Levels#entry} of each value or null of the open page. */
    private int[] levels = {};

    private int count;

    ChunkWriter(ValueEncoder values) {
        this.values = values;
    }

    /** Adds a null, or the levels of the value that the encoder got last. */
    void addLevels(int repetition, int definition) {
        if (count == levels.length) {
            levels = Arrays.copyOf(levels, Math.max(Short.SIZE, 2 * count));
        }
        levels[count++] = Levels.entry(repetition, definition);
    }

    /** Adds the levels of many values, of which the encoder has got those that are not null. */
    void addLevels(Levels added) {
        int length = added.entries().length;
        if (levels.length - count < length) {
            levels = Arrays.copyOf(levels, Math.max(count + length, 2 * count));
        }
        System.arraycopy(added.entries(), 0, levels, count, length);
        count += length;
    }

    /** Returns the estimated length of the open page. */
    long pageBytes() {
        return values.plainBytes() + count - values.count();
    }

    /** Returns the estimated length of the chunk before compression. */
    long bytes() {
        return finishedBytes + values.dictionaryBytes() + pageBytes();
    }

    /** Ends the open page, unless it is empty. Pages end only between rows. */
    void finishPage(ColumnDescriptor column, PageCompressor compressor) throws IOException {
        if (count == 0) {
            return;
        }
        ByteWriter out = compressor.startPage();
        int rows = count;
        if (column.getMaxRepetitionLevel() > 0) {
            int[] repetitions = new int[count];
            for (int i = 0; i < count; i++) {
                repetitions[i] = Levels.repetitionOf(levels[i]);
                levels[i] = Levels.definitionOf(levels[i]);
                rows -= Integer.signum(repetitions[i]);
            }
            RleEncoder.encodeLevels(repetitions, count, column.getMaxRepetitionLevel(), out);
        }
        if (column.getMaxDefinitionLevel() > 0) {
            RleEncoder.encodeLevels(levels, count, column.getMaxDefinitionLevel(), out);
        }
        Statistics<?> statistics = Statistics.createStats(column.getPrimitiveType());
        statistics.incrementNumNulls((long) count - values.count());
        boolean usesDictionary = values.finishPage(out, statistics);
        pages.add(new CompressedPage(
                compressor.compress(out.array(), out.position()),
                out.position(),
                count,
                rows,
                statistics,
                usesDictionary));
        finishedBytes += out.position();
        count = 0;
    }

    /** Writes the chunk, and starts the next one. */
    void writeTo(FileAssembler file, ColumnDescriptor column, PageCompressor compressor) throws IOException {
        finishPage(column, compressor);
        if (values.dictionaryEntries() > 0) {
            ByteBuffer entries = compressor.compress(values.dictionary.array(), values.dictionaryBytes());
            pages.add(0, CompressedPage.dictionary(entries, values.dictionaryBytes(), values.dictionaryEntries()));
        }
        file.writeChunk(column, pages);
        pages.clear();
        finishedBytes = 0;
        values.reset();
    }
}
