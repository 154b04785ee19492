package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.vector.Batch;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Copies consecutive objects of a {@link WordLayout} into a batch, without creating them. Confined to the task's thread. */
final class WordColumns {
    private final long[] words;
    private final int width;
    private final int count;

    private WordColumns(long[] words, int width, int count) {
        this.words = words;
        this.width = width;
        this.count = count;
    }

    /** Returns a new batch of some slots; null if they have strings or nulls, or the type has other columns than their layout. */
    static @Nullable Batch toBatch(ObjectSlots slots, WordLayout layout, int first, int count, RowType type) {
        Batch batch = new Batch(type);
        batch.size(count);
        if (!new WordColumns(slots.words(), layout.width(), count).copy(layout, first * layout.width(), batch)) {
            return null;
        }
        batch.settle();
        return batch;
    }

    private boolean copy(WordLayout layout, int at, Batch into) {
        RowType type = into.rowType();
        if (type.kind() == RowType.Kind.NULLABLE) {
            into.column(0).fill(1);
            return copy(layout, at, into.part(0));
        } else if (type.type() != Primitives.unbox(layout.type())
                || type.kind() == RowType.Kind.ENCODED
                || type.type().isArray()
                || type.checksWholeValues()) {
            return false;
        } else if (type.kind() == RowType.Kind.PARTS) {
            return IntStream.range(0, type.parts().size())
                    .allMatch(part -> copy(layout.parts().get(part), at + layout.offset(part), into.part(part)));
        }
        for (int word = 0; word < Math.min(2, into.columns()); word++) {
            copy(at + word, into.column(word).open(count));
        }
        return type.kind() == RowType.Kind.NUMBER || !hasNull(at + 1);
    }

    private void copy(int at, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = words[at + row * width];
        }
    }

    private boolean hasNull(int at) {
        for (int row = 0; row < count; row++) {
            if (words[at + row * width] == WordCode.NULL) {
                return true;
            }
        }
        return false;
    }
}
