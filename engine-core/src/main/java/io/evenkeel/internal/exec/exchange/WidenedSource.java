package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.stream.IntStream;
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

    /** The parts are compared too, because a recursive record is split into columns only where it occurs first. */
    private static boolean isSame(RowType one, RowType other) {
        return one.kind() == other.kind()
                && (one.codec() == null // a primitive component
                        || one.ownCodec().descriptor().equals(other.ownCodec().descriptor()))
                && IntStream.range(0, one.parts().size())
                        .allMatch(i -> isSame(one.parts().get(i), other.parts().get(i)));
    }

    private static void widen(Batch rows, Batch into) {
        RowType type = rows.rowType();
        RowType wider = into.rowType();
        boolean haveParts = type.withoutNull().kind() == RowType.Kind.PARTS
                && wider.withoutNull().kind() == RowType.Kind.PARTS;
        if (isSame(type, wider)) {
            into.append(rows);
        } else if (type.kind() == RowType.Kind.NULLABLE) {
            if (haveParts && rows.column(0).isAlwaysSet()) {
                widen(rows.part(0), into);
            } else {
                into.recode(rows);
            }
        } else if (wider.kind() == RowType.Kind.NULLABLE && (haveParts || isSame(type, wider.withoutNull()))) {
            into.column(0).fill(1);
            widen(rows, into.part(0));
        } else if (haveParts) {
            for (int i = 0; i < type.parts().size(); i++) {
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
