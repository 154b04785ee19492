package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts batches of pairs to one row type that accepts them all, or only their keys if they have a {@link RawTag}. Confined to the
 * task's thread.
 */
public final class WidenedSource implements BatchSource {

    private final BatchSource input;
    private final Batch ofPairs;
    private Batch widened;

    private @Nullable RowType lastType;

    /** Converts pairs of that type; null if they need no conversion. */
    private @Nullable BiConsumer<Batch, Batch> widening;

    /** Takes over the input. */
    public WidenedSource(BatchSource input, RowType pairs) {
        this.input = input;
        this.ofPairs = new Batch(pairs);
        this.widened = ofPairs;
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
            widened = RawTag.marks(lastType)
                    ? new Batch(RowType.pair(
                            ofPairs.keys().rowType(), pairs.values().rowType()))
                    : ofPairs;
            widening = isSame(pairs.rowType(), widened.rowType()) ? null : byParts(pairs.rowType(), widened.rowType());
        }
        if (widening == null) {
            return pairs;
        }
        widened.size(0);
        widening.accept(pairs, widened);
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

    /** Returns the function that replaces the rows of a batch of a wider type with those of a narrower one. */
    private static BiConsumer<Batch, Batch> widening(RowType type, RowType wider) {
        boolean haveParts = type.withoutNull().kind() == RowType.Kind.PARTS
                && wider.withoutNull().kind() == RowType.Kind.PARTS;
        if (isSame(type, wider)) {
            return (rows, into) -> into.append(rows);
        } else if (type.kind() == RowType.Kind.NULLABLE && haveParts) {
            BiConsumer<Batch, Batch> ofValues = widening(type.withoutNull(), wider);
            return (rows, into) -> {
                if (rows.column(0).isAlwaysSet()) {
                    ofValues.accept(rows.part(0), into);
                } else {
                    into.recode(rows);
                }
            };
        } else if (wider.kind() == RowType.Kind.NULLABLE && (haveParts || isSame(type, wider.withoutNull()))) {
            BiConsumer<Batch, Batch> ofValues = widening(type, wider.withoutNull());
            return (rows, into) -> {
                into.column(0).fill(1);
                ofValues.accept(rows, into.part(0));
            };
        }
        return haveParts ? byParts(type, wider) : (rows, into) -> into.recode(rows);
    }

    private static BiConsumer<Batch, Batch> byParts(RowType type, RowType wider) {
        List<BiConsumer<Batch, Batch>> parts = IntStream.range(0, type.parts().size())
                .mapToObj(i -> widening(type.parts().get(i), wider.parts().get(i)))
                .toList();
        return (rows, into) -> {
            for (int i = 0; i < parts.size(); i++) {
                parts.get(i).accept(rows.part(i), into.part(i));
            }
        };
    }

    @Override
    public void recycle() {
        input.recycle();
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}
