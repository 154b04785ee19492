package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.TupleCodec;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Several accumulators over the same groups, for a {@link PartsCombiner}. */
final class GroupedParts<V> extends GroupedAccumulator<V, Object[]> {

    /** An accumulator, and the function that extracts its input from a value. */
    record Part(SerializableFunction<Object, Object> input, GroupedAccumulator<Object, Object> accumulator) {}

    private final Part[] parts;
    private final List<GroupedAccumulator<Object, Object>> accumulators;
    private final LateSums sums = new LateSums();

    GroupedParts(List<Part> parts) {
        this.parts = parts.toArray(Part[]::new);
        this.accumulators = parts.stream().map(Part::accumulator).toList();
        DoubleStates doubles = new DoubleStates();
        for (GroupedAccumulator<?, ?> accumulator : accumulators) {
            if (accumulator instanceof GroupedDoubles<?> slots) {
                slots.share(doubles);
            }
        }
    }

    @Override
    List<GroupedAccumulator<Object, Object>> parts() {
        return accumulators;
    }

    @Override
    @SuppressWarnings("NullAway") // values may be null
    void create(int group, @Nullable V value) throws Exception {
        for (Part part : parts) {
            part.accumulator().create(group, part.input().apply(value));
        }
    }

    @Override
    @SuppressWarnings("NullAway") // values may be null
    void add(int group, @Nullable V value) throws Exception {
        for (Part part : parts) {
            part.accumulator().add(group, part.input().apply(value));
        }
    }

    @Override
    void put(int group, Object @Nullable [] of) throws Exception {
        for (int i = 0; i < parts.length; i++) {
            parts[i].accumulator().put(group, Objects.requireNonNull(of)[i]);
        }
    }

    @Override
    void merge(int group, Object @Nullable [] more) throws Exception {
        for (int i = 0; i < parts.length; i++) {
            parts[i].accumulator().merge(group, Objects.requireNonNull(more)[i]);
        }
    }

    @Override
    @SuppressWarnings("NullAway") // a part may be null
    Object[] get(int group) {
        Object[] combined = new Object[parts.length];
        for (int i = 0; i < parts.length; i++) {
            combined[i] = parts[i].accumulator().get(group);
        }
        return combined;
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) throws Exception {
        int next = input;
        for (Part part : parts) {
            GroupedAccumulator<?, ?> accumulator = part.accumulator();
            next = accumulator.deferTo(sums, groups, rows, next) ? next + 1 : accumulator.addAll(groups, rows, next);
        }
        sums.addAll(groups, rows);
        return next;
    }

    @Override
    void release(SpareArrays arrays) {
        for (Part part : parts) {
            part.accumulator().release(arrays);
        }
    }

    @Override
    void resize(int groups, SpareArrays arrays) {
        for (Part part : parts) {
            part.accumulator().resize(groups, arrays);
        }
    }

    @Override
    long groupBytes() {
        long bytes = 0;
        for (Part part : parts) {
            bytes += part.accumulator().groupBytes();
        }
        return bytes;
    }

    @Override
    Optional<String> stateDescriptor() {
        List<String> all = new ArrayList<>();
        for (Part part : parts) {
            part.accumulator().stateDescriptor().ifPresent(all::add);
        }
        return all.size() == parts.length && parts.length > 0
                ? Optional.of(TupleCodec.descriptor(Object[].class, all))
                : Optional.empty();
    }

    @Override
    int groupsAtATime() {
        return accumulators.stream().mapToInt(GroupedAccumulator::groupsAtATime).reduce(Batch.MAX_ROWS, Math::min);
    }

    @Override
    boolean hasNulls() {
        for (Part part : parts) {
            if (part.accumulator().hasNulls()) {
                return true;
            }
        }
        return false;
    }

    @Override
    void store(int first, Batch into) {
        for (int i = 0; i < parts.length; i++) {
            parts[i].accumulator().store(first, into.part(i));
        }
    }

    @Override
    void mergeAll(int[] groups, Batch rows) throws Exception {
        for (int i = 0; i < parts.length; i++) {
            parts[i].accumulator().mergeAll(groups, rows.part(i));
        }
    }

    @Override
    boolean holdsObjects() {
        for (Part part : parts) {
            if (part.accumulator().holdsObjects()) {
                return true;
            }
        }
        return false;
    }

    @Override
    Object heldObjects(int group) {
        List<@Nullable Object> held = new ArrayList<>();
        for (Part part : parts) {
            if (part.accumulator().holdsObjects()) {
                held.add(part.accumulator().heldObjects(group));
            }
        }
        return held;
    }

    @Override
    long variableBytes() {
        long bytes = 0;
        for (Part part : parts) {
            bytes += part.accumulator().variableBytes();
        }
        return bytes;
    }
}
