package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Converts batches of pairs to one row type that accepts them all. Confined to the task's thread. */
public final class WidenedSource implements BatchSource {

    private final BatchSource input;
    private final Batch widened;

    private @Nullable RowType lastType;
    private boolean needsWidening;

    /** Takes over the input. */
    public WidenedSource(BatchSource input, RowType pairs) {
        this.input = input;
        this.widened = new Batch(pairs);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a shortcut for comparing descriptors
    public @Nullable Batch next() throws IOException {
        Batch pairs = input.next();
        if (pairs == null) {
            return null;
        }
        if (pairs.rowType() != lastType) {
            lastType = pairs.rowType();
            needsWidening = !isSame(pairs.rowType(), widened.rowType());
        }
        if (!needsWidening) {
            return pairs;
        }
        widened.size(0);
        widen(pairs.keys(), widened.keys());
        widen(pairs.values(), widened.values());
        widened.size(pairs.size());
        return widened;
    }

    private static boolean isSame(RowType one, RowType other) {
        return one.codec() == null // a primitive component
                || one.ownCodec().descriptor().equals(other.ownCodec().descriptor());
    }

    private static void widen(Batch rows, Batch into) {
        if (isSame(rows.rowType(), into.rowType())) {
            into.append(rows);
        } else if (isSame(rows.rowType(), into.rowType().withoutNull())) {
            into.column(0).fill(1);
            into.part(0).append(rows);
        } else if (rows.rowType().kind() == RowType.Kind.PARTS && into.rowType().kind() == RowType.Kind.PARTS) {
            for (int i = 0; i < rows.rowType().parts().size(); i++) {
                widen(rows.part(i), into.part(i));
            }
        } else {
            into.recode(rows);
        }
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
