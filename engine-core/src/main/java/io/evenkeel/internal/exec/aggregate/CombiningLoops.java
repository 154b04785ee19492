package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.TemplateClass;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.vector.Vector;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Loops that compute the {@link LateValues} of rows and pass them to a user's combiner. Each combiner gets its own
 * class, in which all functions are constants. If the states are unboxed in their {@link ObjectSlots}, the JIT then
 * allocates neither rows nor values nor states. Stateless.
 *
 * <p>A loop stops when the slots switch from unboxed to boxed states, and returns the row at which another loop
 * continues.
 */
abstract class CombiningLoops {

    CombiningLoops() {}

    /** Returns whether a combiner can be a constant of a loop, because it captures nothing mutable. */
    static boolean takes(Combiner<?, ?> combiner) {
        return FunctionKey.of(combiner).isPresent();
    }

    /** Finds the loops for one combiner, and caches the last result. Confined to the task's thread. */
    static final class Finder {
        private final Combiner<?, ?> combiner;
        private @Nullable CombiningLoops last;
        private @Nullable LateValues values;
        private @Nullable WordLayout layout;

        /** @param combiner one that {@link #takes} accepts */
        Finder(Combiner<?, ?> combiner) {
            this.combiner = combiner;
        }

        /** Returns the loops for these values and the current representation of the slots. */
        @SuppressWarnings("ReferenceEquality") // a shortcut, since it runs for every batch
        CombiningLoops of(LateValues late, ObjectSlots slots) {
            if (last == null || late != values || slots.layout() != layout) {
                values = late;
                layout = slots.layout();
                Optional<WordLayout> words = Optional.ofNullable(layout);
                last = late.loops(
                        List.of(FunctionKey.of(combiner).orElseThrow(), words),
                        CombiningLoops.class,
                        () -> TemplateClass.instance(
                                MethodHandles.lookup(), Template.class, List.of(late, combiner, words)));
            }
            return last;
        }
    }

    /** Computes the value of one row without a generated loop. */
    static Object value(LateValues late, RowValues rows, int row) throws Exception {
        rows.combining(row);
        Object value = late.value().apply(late.assembler().make(rows.columns(), rows.positions()[row]));
        SerializableFunction<Object, Object> input = late.input();
        return input == null ? value : input.apply(value);
    }

    /** Adds the rows from {@code from} on to their groups, as {@link GroupedAccumulator#addAll} does. */
    abstract int combine(RowValues rows, int from, int[] groups, ObjectSlots slots) throws Exception;

    /**
     * Does the same for a {@link TopCombiner}, whose groups have one slot per retained value.
     *
     * @param sizes the number of filled slots of each group
     */
    abstract int keepTop(RowValues rows, int from, int[] groups, ObjectSlots slots, byte[] sizes) throws Exception;

    /** The class that is copied for each combiner. */
    @SuppressWarnings({"NullAway", "unchecked"}) // values may be null; constants keep their types
    static final class Template extends CombiningLoops {
        private static final LateValues LATE = TemplateClass.constant(MethodHandles.lookup(), 0, LateValues.class);
        private static final RowAssembler MAKE = LATE.assembler();
        private static final SerializableFunction<Object, Object> VALUE = LATE.value();
        private static final @Nullable SerializableFunction<Object, Object> INPUT = LATE.input();
        private static final Combiner<Object, Object> COMBINER =
                TemplateClass.constant(MethodHandles.lookup(), 1, Combiner.class);
        private static final @Nullable TopCombiner<Object> TOP =
                (Combiner<?, ?>) COMBINER instanceof TopCombiner<?> top ? (TopCombiner<Object>) top : null;
        private static final @Nullable WordLayout LAYOUT =
                ((Optional<WordLayout>) TemplateClass.constant(MethodHandles.lookup(), 2, Optional.class)).orElse(null);
        private static final @Nullable WordCode CODE = LAYOUT == null ? null : WordCode.of(LAYOUT);
        private static final int WIDTH = LAYOUT == null ? 0 : LAYOUT.width();

        private static Object value(Vector[] columns, int place) throws Exception {
            Object value = VALUE.apply(MAKE.make(columns, place));
            return INPUT == null ? value : INPUT.apply(value);
        }

        private static Object get(ObjectSlots slots, long[] words, int at) {
            return CODE == null ? slots.get(at) : CODE.make(words, at * WIDTH, slots.strings());
        }

        /** Stores a state, and returns false if that has made the slots boxed. */
        private static boolean set(ObjectSlots slots, long[] words, int at, Object value) {
            if (CODE != null && value != null && CODE.fits(value)) {
                CODE.store(value, words, at * WIDTH, slots.strings());
                return true;
            }
            slots.set(at, value);
            return CODE == null;
        }

        @Override
        int combine(RowValues rows, int from, int[] groups, ObjectSlots slots) throws Exception {
            Vector[] columns = rows.columns();
            int[] places = rows.positions();
            long[] words = slots.words();
            int row = from;
            try {
                for (int end = rows.size(); row < end; row++) {
                    int group = groups[row];
                    // each branch computes its own value, so that one that escapes does not force the other onto the
                    // heap
                    if (group < 0
                            ? !set(slots, words, ~group, COMBINER.create(value(columns, places[row])))
                            : !set(
                                    slots,
                                    words,
                                    group,
                                    COMBINER.add(get(slots, words, group), value(columns, places[row])))) {
                        return row + 1;
                    }
                }
            } catch (Exception e) {
                rows.combining(row);
                throw e;
            }
            return row;
        }

        @Override
        int keepTop(RowValues rows, int from, int[] groups, ObjectSlots slots, byte[] sizes) throws Exception {
            Vector[] columns = rows.columns();
            int[] places = rows.positions();
            long[] words = slots.words();
            int row = from;
            try {
                for (int end = rows.size(); row < end; row++) {
                    int group = GroupedAccumulator.id(groups[row]);
                    int first = group * TOP.count();
                    int size = sizes[group];
                    int rank = size;
                    while (rank > 0
                            && TOP.order().compare(get(slots, words, first + rank - 1), value(columns, places[row]))
                                    < 0) {
                        rank--;
                    }
                    if (rank < TOP.count()) {
                        GroupedTop.makeRoom(slots, first + rank, first + Math.min(size, TOP.count() - 1));
                        sizes[group] = (byte) Math.min(size + 1, TOP.count());
                        if (!set(slots, words, first + rank, value(columns, places[row]))) {
                            return row + 1;
                        }
                    }
                }
            } catch (Exception e) {
                rows.combining(row);
                throw e;
            }
            return row;
        }
    }
}
