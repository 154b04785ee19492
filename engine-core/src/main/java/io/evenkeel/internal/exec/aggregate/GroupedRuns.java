package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.record.PulledRows;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The states of a user's functions in a reducer that gets both partial states and {@link RawInputs}.
 *
 * <p>A map task never adds a value to a state that was merged or deserialised, and programs rely on that: {@code merge} may
 * return an immutable list, and a transient field may be lost. So each run of consecutive values of a group starts a new state,
 * which is merged into the earlier ones when the run ends. The values of a group keep their order.
 */
@SuppressWarnings("NullAway") // values and states may be null
final class GroupedRuns extends GroupedAccumulator<Object, Object> {

    /** Marks an empty slot. */
    private static final Object NONE = new Object();

    private static final int MIN_RUN_LENGTH = 256;

    private final Combiner<Object, Object> combiner;

    /** The state of the current run of each group. */
    private Object[] open = {};

    /** The state of all that came before that run. */
    private Object[] merged = {};

    /** How often adding a value has returned another object. */
    private int[] copies = {};

    GroupedRuns(Combiner<Object, Object> combiner) {
        this.combiner = combiner;
    }

    @Override
    void create(int group, @Nullable Object value) throws Exception {
        open[group] = combiner.create(value);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // tells whether the function has modified its argument
    void add(int group, @Nullable Object value) throws Exception {
        Object state = open[group];
        Object next = state == NONE ? combiner.create(value) : combiner.add(state, value);
        if (next != state) {
            open[group] = next;
            if (endsRun(++copies[group])) {
                close(group);
            }
        }
    }

    /** A function that copies a growing state would take quadratic time for one long run, so runs end at square numbers. */
    private static boolean endsRun(int copies) {
        if (copies < MIN_RUN_LENGTH) {
            return false;
        }
        int root = (int) Math.sqrt(copies);
        return root * root == copies;
    }

    private void close(int group) throws Exception {
        Object state = open[group];
        if (state != NONE) {
            open[group] = NONE;
            append(group, state);
        }
    }

    private void append(int group, @Nullable Object state) throws Exception {
        merged[group] = merged[group] == NONE ? state : combiner.merge(merged[group], state);
    }

    @Override
    void put(int group, @Nullable Object state) {
        merged[group] = state;
    }

    @Override
    void merge(int group, @Nullable Object state) throws Exception {
        close(group);
        append(group, state);
    }

    /** Ends the current run. Throws what the combiner throws. */
    @Override
    @Nullable
    Object get(int group) {
        try {
            close(group);
        } catch (Exception e) {
            throw PulledRows.<RuntimeException>unchecked(e);
        }
        return merged[group];
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) throws Exception {
        for (int row = 0; row < rows.size(); row++) {
            rows.combining(row);
            add(id(groups[row]), rows.value(input, row));
        }
        return input + 1;
    }

    @Override
    void resize(int groups, SpareArrays arrays) {
        int before = open.length;
        open = Arrays.copyOf(open, groups);
        merged = Arrays.copyOf(merged, groups);
        copies = Arrays.copyOf(copies, groups);
        Arrays.fill(open, before, groups, NONE);
        Arrays.fill(merged, before, groups, NONE);
    }

    @Override
    long groupBytes() {
        return 3 * Integer.BYTES;
    }

    @Override
    boolean holdsObjects() {
        return true;
    }

    @Override
    @Nullable
    Object heldObjects(int group) {
        if (open[group] == NONE || merged[group] == NONE) {
            return open[group] == NONE ? merged[group] : open[group];
        }
        return new Object[] {merged[group], open[group]};
    }
}
