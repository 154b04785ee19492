package io.evenkeel.parquet;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.column.OpenRecords;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import java.io.Closeable;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.parquet.crypto.ParquetCryptoRuntimeException;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.io.SeekableInputStream;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * The rows of neighbouring row groups of one file as columns of records, each of whose components is a column of single values,
 * or one of the file's path. Columns that nobody looks at are not read. Confined to one thread; whoever opened it closes it.
 */
final class GroupColumns implements Closeable {

    /** So much of a column is read ahead: little stays near the processor, but each request to another machine takes long. */
    private static final int AHEAD_BYTES = 1 << 15;

    private static final int REMOTE_AHEAD_BYTES = 1 << 24;

    private final RowGroups part;
    private final PieceInput input;
    private final SeekableInputStream file;
    private final Footer footer;
    private final List<ColumnReading> components;
    private final Property[] types;

    private int group;

    /** How many rows there are before the row group at hand, and how many of it were read. */
    private long before;

    private long done;
    private long left;

    /** By component; null for those that are not read. */
    private final @Nullable ColumnFiller[] fillers;

    /** The components that the row group at hand may have no value for, though they need one: that refuses the row. */
    private final BitSet mayBeRefused = new BitSet();

    /** What was met behind the rows that were read; it is thrown next. */
    private @Nullable RuntimeException failure;

    private GroupColumns(RowGroups part, PieceInput input, SeekableInputStream file, RowShape.OfRecords<?> shape) {
        this.part = part;
        this.input = input;
        this.file = file;
        this.footer = Footer.read(part.file(), file);
        this.components = ParquetSource.reading(part.file(), footer.columns(), footer.metadata(), shape)
                .parts();
        this.types = RowClass.of(shape.type()).properties().toArray(Property[]::new);
        this.group = part.first() - 1;
        this.fillers = new ColumnFiller[types.length];
        for (BlockMetaData block : footer.rowGroups().subList(0, part.first())) {
            before += block.getRowCount();
        }
    }

    /** Opens a part; there is none of it where components are of other kinds. */
    static Optional<GroupColumns> open(RowGroups part, RowShape.OfRecords<?> shape) {
        part.file().requireUnchanged();
        PieceInput input = new PieceInput(part.file());
        try {
            SeekableInputStream file = input.newStream();
            try {
                GroupColumns columns = new GroupColumns(part, input, file, shape);
                if (columns.components.stream()
                        .allMatch(column -> column instanceof ScalarReading || column instanceof FixedReading)) {
                    return Optional.of(columns);
                }
            } catch (RuntimeException | Error e) {
                Closing.after(e, file);
                throw e;
            }
            file.close();
            return Optional.empty();
        } catch (IOException e) {
            throw OpenFile.failed(part.file(), "row group " + part.first(), e);
        }
    }

    /** Reads as many rows as there is room for; false if these were the last ones. */
    boolean fill(OpenRecords into) {
        while (into.room() > 0) {
            if (failure != null) {
                throw failure;
            }
            while (left == 0) {
                if (++group >= part.end()) {
                    return false;
                }
                begin(into);
            }
            int count = (int) Math.min(left, into.room());
            for (int component = 0; component < types.length; component++) {
                if (isRead(component, into)) {
                    count = fill(component, into.column(component), into.size(), count);
                }
            }
            into.added(count);
            done += count;
            left -= count;
        }
        return true;
    }

    /** Whether a component is looked at, or may lack a value where it needs one, for which the row is refused. */
    private boolean isRead(int component, OpenRecords into) {
        return into.isWanted(component) || mayBeRefused.get(component);
    }

    /** Reads one component of so many rows; gives of how many it could. */
    private int fill(int component, Object column, int from, int count) {
        ColumnFiller filler = fillers[component];
        if (filler == null) {
            return repeat(((FixedReading) components.get(component)).value(), component, column, from, count);
        }
        try {
            filler.fill(column, from, count);
            return count;
        } catch (IOException | RuntimeException e) {
            int read = filler.reached() - from;
            failure = OpenFile.failed(
                    part.file(), e instanceof IOException ? "row group " + group : "row " + (before + done + read), e);
            return read;
        }
    }

    /** The same value for all rows: it stands in the file's path. */
    private int repeat(@Nullable Object value, int component, Object column, int from, int count) {
        if (value == null && types[component].type().javaClass().isPrimitive()) {
            failure = OpenFile.failed(
                    part.file(),
                    "row " + (before + done),
                    RecordReading.nullIn(types[component].name(), types[component]));
            return 0;
        }
        OpenRecords.repeat(value, column, from, count);
        return count;
    }

    /** Opens the row group at hand, with the columns that are wanted. */
    private void begin(OpenRecords into) {
        before += group == part.first() ? 0 : footer.rowGroups().get(group - 1).getRowCount();
        done = 0;
        left = footer.rowGroups().get(group).getRowCount();
        Map<String, ColumnChunkMetaData> chunks = new HashMap<>();
        for (ColumnChunkMetaData chunk : footer.rowGroups().get(group).getColumns()) {
            chunks.put(chunk.getPath().toArray()[0], chunk);
        }
        try {
            for (int component = 0; component < types.length && left != 0; component++) {
                if (components.get(component) instanceof ScalarReading column) {
                    begin(component, column, chunks.get(column.projection().getName()), into);
                }
            }
        } catch (RuntimeException e) {
            throw OpenFile.failed(part.file(), "row group " + group, e);
        }
    }

    private void begin(int component, ScalarReading column, @Nullable ColumnChunkMetaData chunk, OpenRecords into) {
        if (chunk == null || left < 0) {
            throw new IllegalArgumentException("it has no rows of column " + column.place());
        }
        mayBeRefused.set(
                component,
                types[component].type().javaClass().isPrimitive()
                        && !column.projection().isRepetition(Type.Repetition.REQUIRED)
                        && !footer.withoutNulls().contains(chunk));
        if (!isRead(component, into)) {
            fillers[component] = null;
            return;
        }
        if (chunk.isEncrypted()) {
            throw new ParquetCryptoRuntimeException("column " + column.place());
        }
        ColumnFiller filler = fillers[component];
        if (filler == null) {
            boolean isLocal = "file".equals(part.file().file().stored().place().getScheme());
            ChunkPages pages = new ChunkPages(file, isLocal ? AHEAD_BYTES : REMOTE_AHEAD_BYTES);
            filler = new ColumnFiller(column, types[component], pages, types.length);
            fillers[component] = filler;
        }
        filler.begin(chunk);
    }

    /** How many bytes were read since this was last asked. */
    long takeBytesRead() {
        return input.takeBytesRead();
    }

    /** Where it stands, for messages. */
    String where() {
        return "row group " + group + " of " + part.file().path();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
