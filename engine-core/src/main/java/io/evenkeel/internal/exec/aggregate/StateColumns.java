package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Turns states into batches for a shuffle, a spill or the next operator, and merges such batches. Primitive states are copied column by
 * column, and objects are encoded. Each of several aggregates has columns of its own, so that an object among them does not slow
 * down the others. Acquires no memory, so that it can run during a spill. Confined to the task's thread.
 */
final class StateColumns {

    private final @Nullable RowType primitiveType;
    private final BatchBuilder objects;
    private final BatchDecoder decoder = new BatchDecoder();
    private final RowTypeMatcher matcher = new RowTypeMatcher();

    /** Those of several aggregates; empty if there is one, or if all are primitive. */
    private final List<StateColumns> parts;

    private @Nullable Batch reused;

    /** Creates the columns for all accumulators of the same combiner as the given one. */
    StateColumns(CodecRegistry codecs, GroupedAccumulator<Object, Object> like) {
        this.primitiveType = like.stateDescriptor()
                .map(codecs::fromDescriptor)
                .map(RowType::of)
                .orElse(null);
        this.objects = primitiveType == null ? BatchBuilder.ofValues(codecs) : BatchBuilder.of(codecs, primitiveType);
        this.parts = primitiveType == null
                ? like.parts().stream()
                        .map(part -> new StateColumns(codecs, part))
                        .toList()
                : List.of();
    }

    /** Returns the type of states that consist of a fixed number of primitives; null for other combiners. */
    @Nullable
    RowType primitiveType() {
        return primitiveType;
    }

    /** Returns whether a state is an array whose elements have columns of their own. */
    boolean hasParts() {
        return !parts.isEmpty() || (primitiveType != null && primitiveType.kind() == RowType.Kind.PARTS);
    }

    /** Returns whether all current states are stored in columns, or are small values such as numbers and dates. */
    boolean isColumnar(GroupedAccumulator<Object, Object> states) {
        for (int i = 0; i < parts.size(); i++) {
            if (!parts.get(i).isColumnar(states.parts().get(i))) {
                return false;
            }
        }
        return !parts.isEmpty()
                || states.holdsSmallValues()
                || states.storesRows()
                || (primitiveType != null && !states.hasNulls());
    }

    /** Returns whether states of a type are merged without creating their objects. */
    boolean mergesColumns(GroupedAccumulator<Object, Object> states, RowType type) {
        if (!isSplit(type)) {
            return states.storesRows()
                    || (primitiveType != null && !states.hasNulls() && matcher.matches(primitiveType, type));
        }
        for (int i = 0; i < parts.size(); i++) {
            if (!parts.get(i).mergesColumns(states.parts().get(i), type.parts().get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether states of a type are merged element by element. */
    boolean isSplit(RowType type) {
        return !parts.isEmpty() && type.isTuple();
    }

    /**
     * Returns a new batch of the states of consecutive groups: {@code count} of them, or fewer if they are large. No memory is
     * reused, because a spill encodes the later groups while the next operator still reads this batch.
     */
    Batch encode(GroupedAccumulator<Object, Object> states, int first, int count) {
        if (!parts.isEmpty()) {
            return encodeParts(states.parts(), first, count);
        } else if (states.storesRows()) {
            return states.storedRows(first, count);
        } else if (primitiveType != null && !states.hasNulls()) {
            return store(states, first, count, new Batch(primitiveType));
        }
        Batch words = states.tryStore(first, count, objects);
        if (words != null) {
            return words;
        }
        while (objects.size() < count && !objects.isFull()) {
            objects.add(states.get(first + objects.size()));
        }
        return objects.detach();
    }

    /** Works like {@link #encode}, but may reuse the vectors of its previous result. */
    Batch encodeTransient(GroupedAccumulator<Object, Object> states, int first, int count) {
        if (states.storesRows()) {
            return states.transientRows(first, count);
        } else if (primitiveType == null || states.hasNulls()) {
            return encode(states, first, count);
        }
        reused = reused == null ? new Batch(primitiveType) : reused;
        return store(states, first, count, reused);
    }

    private static Batch store(GroupedAccumulator<Object, Object> states, int first, int count, Batch into) {
        into.size(count);
        states.store(first, into);
        into.settle();
        return into;
    }

    private Batch encodeParts(List<GroupedAccumulator<Object, Object>> states, int first, int count) {
        List<Batch> encoded = new ArrayList<>();
        int size = count;
        for (int i = 0; i < parts.size(); i++) {
            encoded.add(parts.get(i).encode(states.get(i), first, size));
            size = encoded.get(i).size();
        }
        for (int i = 0; i < parts.size(); i++) {
            encoded.set(i, encoded.get(i).slice(0, size));
        }
        return Batch.tuples(encoded);
    }

    /** Merges partial states of any row type, each into its group. Throws what the combiner throws. */
    void merge(GroupedAccumulator<Object, Object> states, int[] groups, Batch partial) throws Exception {
        if (isSplit(partial.rowType())) {
            for (int i = 0; i < parts.size(); i++) {
                parts.get(i).merge(states.parts().get(i), groups, partial.part(i));
            }
        } else if (mergesColumns(states, partial.rowType())) {
            states.mergeAll(groups, partial);
        } else if (!states.tryMerge(groups, partial)) {
            mergeObjects(states, groups, partial.size(), decoder.of(partial)::apply);
        }
    }

    /** Returns the state of a row. */
    @FunctionalInterface
    interface States {
        @Nullable
        Object apply(int row) throws Exception;
    }

    /** Merges partial states that are objects, which it may retain and modify. */
    static void mergeObjects(GroupedAccumulator<Object, Object> states, int[] groups, int count, States partial)
            throws Exception {
        states.prefetch(groups, count);
        for (int row = 0; row < count; row++) {
            if (groups[row] < 0) {
                states.put(~groups[row], partial.apply(row));
            } else {
                states.merge(groups[row], partial.apply(row));
            }
        }
    }

    /** Returns the states of consecutive groups as objects. */
    @Nullable
    Object[] objects(GroupedAccumulator<Object, Object> states, int first, int count) {
        @Nullable Object[] all = new Object[count];
        if (!parts.isEmpty()) {
            List<@Nullable Object[]> elements = new ArrayList<>();
            for (int i = 0; i < parts.size(); i++) {
                elements.add(parts.get(i).objects(states.parts().get(i), first, count));
            }
            for (int row = 0; row < count; row++) {
                @Nullable Object[] state = new Object[parts.size()];
                for (int i = 0; i < state.length; i++) {
                    state[i] = elements.get(i)[row];
                }
                all[row] = state;
            }
            return all;
        }
        for (int done = 0; done < count; ) {
            Batch stored = states.storesRows() ? states.storedRows(first + done, count - done) : null;
            IntFunction<@Nullable Object> state = stored == null ? row -> states.get(first + row) : decoder.of(stored);
            for (int row = 0, size = stored == null ? count : stored.size(); row < size; row++) {
                all[done++] = state.apply(row);
            }
        }
        return all;
    }
}
