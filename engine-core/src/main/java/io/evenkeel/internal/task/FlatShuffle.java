package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import org.jspecify.annotations.Nullable;

/**
 * What a reducer gets of one shuffle as flat pairs of one form, however map tasks wrote it: in blocks or row by row, and by
 * narrower codecs. Confined to the task's thread.
 */
final class FlatShuffle implements BatchSource {
    private final ShuffleCursor cursor;
    private final @Nullable ChosenKeys chosen;
    private final Batch widened;
    private final Batch taken;
    private final ByteWriter key = new ByteWriter(0);

    /** The rows that came last, and whether they have the form that is wanted. */
    private @Nullable Batch last;

    private boolean fits;
    private boolean hasEnded;

    /** @param chosen which keys are taken; null for all */
    FlatShuffle(ShuffleCursor cursor, RowType pairs, @Nullable ChosenKeys chosen) {
        this.cursor = cursor;
        this.chosen = chosen;
        this.widened = new Batch(pairs);
        this.taken = new Batch(pairs);
    }

    @Override
    public @Nullable Batch next() {
        for (Batch read = hasEnded ? null : cursor.nextFlat(); read != null; read = cursor.nextFlat()) {
            Batch pairs = chosen == null ? widened(read) : chosen(widened(read), chosen);
            if (pairs.size() > 0) {
                return pairs;
            }
        }
        close();
        return null;
    }

    private Batch widened(Batch pairs) {
        if (pairs != last) {
            last = pairs;
            fits = isSame(pairs.rowType(), widened.rowType());
        }
        if (fits) {
            return pairs;
        }
        widened.size(0);
        widen(pairs.keys(), widened.keys());
        widen(pairs.values(), widened.values());
        widened.size(pairs.size());
        return widened;
    }

    private static boolean isSame(RowType one, RowType other) {
        return one.ownCodec().descriptor().equals(other.ownCodec().descriptor());
    }

    private static void widen(Batch rows, Batch into) {
        if (isSame(rows.rowType(), into.rowType())) {
            into.append(rows);
        } else if (isSame(rows.rowType(), into.rowType().withoutNull())) {
            into.column(0).fill(1);
            into.part(0).append(rows);
        } else {
            into.recode(rows);
        }
    }

    private Batch chosen(Batch pairs, ChosenKeys wanted) {
        Batch keys = pairs.keys();
        int[] places = new int[pairs.size()];
        int count = 0;
        for (int row = 0; row < places.length; row++) {
            key.reset();
            keys.write(row, key);
            places[count] = row;
            count += wanted.takes(key.array(), 0, key.position()) ? 1 : 0;
        }
        taken.pick(pairs, places, 0, count);
        return taken;
    }

    @Override
    public void close() {
        hasEnded = true;
        cursor.close();
    }
}
