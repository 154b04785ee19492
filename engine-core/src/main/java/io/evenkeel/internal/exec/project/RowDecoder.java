package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.RowLengths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Creates the objects of batches by position. A row may be requested any number of times, and mutable parts are never shared between
 * the results. Confined to the task's thread.
 */
public final class RowDecoder {

    private final RowType rowType;
    private final boolean isImmutable;
    private @Nullable BatchView view;
    private long rows;

    public RowDecoder(RowType rowType) {
        this.rowType = rowType;
        this.isImmutable = isImmutable(rowType);
    }

    /** Returns whether all values of a type are deeply immutable. */
    public static boolean isImmutable(RowType part) {
        if (part.kind() == RowType.Kind.ENCODED) {
            return part.isImmutable();
        }
        return !part.isBean() && !part.isTuple() && part.parts().stream().allMatch(RowDecoder::isImmutable);
    }

    /** Returns whether the rows are immutable, so that functions may share them. */
    public boolean isImmutable() {
        return isImmutable;
    }

    public RowType rowType() {
        return rowType;
    }

    /** Returns a function from positions to rows, which stays valid when the batch is reused. */
    public IntFunction<@Nullable Object> of(Batch batch) {
        rows += batch.size();
        if (rows < ColumnRows.FEWEST_ROWS) {
            return byCodec(batch);
        }
        Batch copy = new Batch(rowType);
        copy.append(batch);
        return generated(copy);
    }

    /** Works like {@link #of} for a batch that does not change while the function is used, and avoids the copy. */
    public IntFunction<@Nullable Object> ofUnchanging(Batch batch) {
        rows += batch.size();
        return rows < ColumnRows.FEWEST_ROWS ? batch::value : generated(batch);
    }

    /** Works like {@link #ofUnchanging} for a caller that reads only some parts of the rows. The others may be null or 0. */
    public IntFunction<@Nullable Object> ofParts(Batch batch, PartsRead read) {
        ColumnRows all = columnsOf(batch);
        return all.of(all.reads().both(null, read)).byPosition();
    }

    /** Returns the rows of a batch as functions read them, which are valid as long as it does not change. */
    public ColumnRows columnsOf(Batch batch) {
        view = view == null ? new BatchView(rowType) : view;
        return view.unshared(batch);
    }

    private IntFunction<@Nullable Object> generated(Batch batch) {
        return columnsOf(batch).byPosition();
    }

    /** Returns an iterator over a source that has {@code count} rows. It throws read errors as {@link UncheckedIOException}. */
    public Iterator<@Nullable Object> iterator(BatchSource source, long count) {
        return new Iterator<>() {
            private IntFunction<@Nullable Object> decoded = row -> null;
            private int position;
            private int size;
            private long remaining = count;

            @Override
            public boolean hasNext() {
                return remaining > 0;
            }

            @Override
            public @Nullable Object next() {
                if (remaining == 0) {
                    throw new NoSuchElementException("there are no more values");
                } else if (position == size) {
                    Batch batch = nextBatch(source);
                    decoded = of(batch);
                    size = batch.size();
                    position = 0;
                }
                remaining--;
                return decoded.apply(position++);
            }
        };
    }

    private static Batch nextBatch(BatchSource source) {
        try {
            return Objects.requireNonNull(source.next());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private IntFunction<@Nullable Object> byCodec(Batch batch) {
        int[] offsets = new int[batch.size() + 1];
        RowLengths.of(batch, offsets);
        ByteWriter encoded = new ByteWriter(Arrays.stream(offsets).sum());
        offsets[0] = 0;
        for (int row = 0; row < batch.size(); row++) {
            batch.write(row, encoded);
            offsets[row + 1] = encoded.position();
        }
        Codec<Object> codec = rowType.ownCodec();
        ByteReader reader = new ByteReader();
        return row -> {
            reader.reset(encoded.array(), offsets[row], offsets[row + 1] - offsets[row]);
            return codec.read(reader);
        };
    }
}
