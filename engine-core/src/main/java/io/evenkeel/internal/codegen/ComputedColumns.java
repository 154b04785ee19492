package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.TemplateClass;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.codegen.RowForm.Unread;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Placeholders;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Calls a pure function for the rows of a batch, and stores the values that it computes in additional columns, so that
 * its results are columnar too. Immutable.
 *
 * @param rows creates the results from the old and new columns
 * @param firstColumn the number of the first new column
 * @param types the types of the new columns
 * @param used the old columns that determine the new ones; must not be modified
 * @param placeholders stand for the strings that the function only passes on
 */
public record ComputedColumns(
        RecordLoops rows, int firstColumn, List<Class<?>> types, BitSet used, Placeholders placeholders, Loops loops) {

    /** The limit for the new values of a batch. A function can return far more than it reads. */
    private static final long MAX_BYTES = 2L * Batch.MAX_BYTES;

    private static final int ROWS_PER_SIZE_CHECK = 16;

    /**
     * Returns the computation for rows with this many columns; empty if the function is impure or returns mutable
     * values, except lists that it derives from those of a scan.
     */
    public static Optional<ComputedColumns> of(
            RecordLoops records, SerializableFunction<Object, Object> function, int columns) {
        BitSet used = new BitSet();
        BitSet passedOn = new BitSet();
        return Projection.computing(function, records.form(), used, passedOn).flatMap(given -> {
            List<Class<?>> types = new ArrayList<>();
            RowForm form = numbered(given, columns, types);
            // Each row has its own list objects, as long as the function is not memoised. They must not hold its beans.
            boolean mayReturnLists = records.form().hasScannedCollection(used)
                    && given.beans().findAny().isEmpty()
                    && records.form().beans().findAny().isEmpty();
            if (!types.stream().allMatch(type -> canHold(type) || (type == List.class && mayReturnLists))) {
                return Optional.empty();
            }
            addUnboxed(records.form(), used);
            Loops loops = TemplateClass.instance(
                    MethodHandles.lookup(),
                    Template.class,
                    List.of(
                            records.assembler(used),
                            FunctionKey.of(function).map(key -> function),
                            RowShredder.of(onlyNew(form, columns))));
            Placeholders placeholders = passedOn.isEmpty() ? Placeholders.NONE : new Placeholders(passedOn);
            return Optional.of(
                    new ComputedColumns(records.on(form), columns, List.copyOf(types), used, placeholders, loops));
        });
    }

    /** Returns whether a new column can hold the values of a type, because they are immutable. */
    public static boolean canHold(Class<?> type) {
        return type.isPrimitive() || ConstantClasses.isValueOrEnum(type);
    }

    /** Returns only the layout of a pure function's results, whose new columns follow those of its input. */
    public static Optional<RowForm> formOf(Object function, RowForm rows) {
        return Projection.computing(function, rows, new BitSet(), new BitSet())
                .map(given -> numbered(given, rows.columns().length(), new ArrayList<>()));
    }

    /** Adds the columns that a function may unbox although it only passes them on. An unread primitive field is just 0. */
    private static void addUnboxed(RowForm form, BitSet columns) {
        for (int i = 0; form instanceof Struct row && i < row.parts().size(); i++) {
            if (!row.shape().fields().get(i).getType().isPrimitive()) {
                addPrimitives(row.parts().get(i), columns);
            }
        }
        if (!(form instanceof Struct)) {
            addPrimitives(form, columns);
        }
    }

    private static void addPrimitives(RowForm form, BitSet columns) {
        if (form instanceof Column column && column.type().isPrimitive()) {
            columns.set(column.number());
        } else if (!(form instanceof RowForm.Logical)) {
            form.parts().forEach(part -> addPrimitives(part, columns));
        }
    }

    private static RowForm numbered(RowForm form, int first, List<Class<?>> types) {
        if (form instanceof Column column && column.number() == Projection.COMPUTED) {
            int[] next = {first + types.size()};
            RowForm stored = RowForm.ofDeclared(column.type(), () -> next[0]++);
            Class<?>[] all = stored.types();
            types.addAll(Arrays.asList(all).subList(first + types.size(), all.length));
            return stored;
        } else if (form instanceof RowForm.OrNull nullable && nullable.number() == Projection.COMPUTED) {
            int flag = first + types.size();
            types.add(boolean.class);
            return new RowForm.OrNull(flag, numbered(nullable.form(), first, types));
        }
        return mapParts(form, part -> numbered(part, first, types)).orElse(form);
    }

    private static RowForm onlyNew(RowForm form, int first) {
        if (form.columns().length() <= first) {
            return new Unread();
        }
        return mapParts(form, part -> onlyNew(part, first)).orElse(form);
    }

    /** Returns a record, a {@code Row}, an {@code Optional} or a nullable value with other parts; empty for any other form. */
    private static Optional<RowForm> mapParts(RowForm form, UnaryOperator<RowForm> change) {
        if (form instanceof RowForm.OrNull nullable) {
            return Optional.of(new RowForm.OrNull(nullable.number(), change.apply(nullable.form())));
        } else if (form instanceof RowForm.OptionalOf optional) {
            return Optional.of(new RowForm.OptionalOf(change.apply(optional.content())));
        } else if (form instanceof RowForm.Elements row) {
            return Optional.of(new RowForm.Elements(
                    row.type(), row.parts().stream().map(change).toList(), row.schema()));
        }
        return form instanceof Struct made
                ? Optional.of(new Struct(
                        made.shape(), made.parts().stream().map(change).toList()))
                : Optional.empty();
    }

    /** Returns whether all new values are stored as words. */
    public boolean areNumbers() {
        return types.stream()
                .allMatch(type -> type.isPrimitive() || LogicalType.of(type).isPresent());
    }

    /** Returns the writers that {@link #compute} fills, which the caller reuses for all batches. */
    public VectorWriter[] newWriters() {
        VectorWriter[] writers = new VectorWriter[firstColumn + types.size()];
        for (int i = 0; i < types.size(); i++) {
            writers[firstColumn + i] = new VectorWriter(types.get(i), VectorWriter.Usage.FLAT, new ObjectSizes());
            if (types.get(i) == String.class) {
                writers[firstColumn + i].accept(placeholders);
            }
        }
        return writers;
    }

    /**
     * Returns the new columns, which are filled at the given positions.
     *
     * @param function the task's copy
     * @return null if the values are too large, or the function failed: it does so again row by row, which reports the row
     */
    public Vector @Nullable [] compute(
            SerializableFunction<Object, Object> function,
            Vector[] columns,
            int rows,
            int[] positions,
            int count,
            VectorWriter[] writers) {
        Vector[] all = Arrays.copyOf(columns, writers.length);
        for (int i = columns.length; i < all.length; i++) {
            writers[i].nextBatch(rows);
            all[i] = writers[i].vector();
            if (count < rows) {
                Arrays.fill(all[i].open(rows), 0, rows, 0);
            }
        }
        try {
            Vector[] inputs = placeholders.substitute(columns, rows);
            int step = areNumbers() ? count : ROWS_PER_SIZE_CHECK;
            for (int from = 0; from < count; from += step) {
                if (from > 0 && bytes(writers, columns.length) > MAX_BYTES) {
                    return null;
                }
                loops.run(function, inputs, positions, from, Math.min(count, from + step), writers);
            }
            for (int i = columns.length; i < writers.length; i++) {
                if (!writers[i].resolve(columns, positions, count)) {
                    return null;
                }
                all[i].settle(rows); // null flags and scales are usually constant
            }
            return Arrays.copyOfRange(all, firstColumn, all.length);
        } catch (Exception e) {
            return null;
        }
    }

    private static long bytes(VectorWriter[] writers, int first) {
        long bytes = 0;
        for (int i = first; i < writers.length; i++) {
            bytes += writers[i].bytes();
        }
        return bytes;
    }

    /** The loop. Each function gets a class of its own, as for {@link WorkLoops}. */
    abstract static class Loops {
        abstract void run(
                SerializableFunction<Object, Object> function,
                Vector[] columns,
                int[] positions,
                int from,
                int to,
                VectorWriter[] writers)
                throws Exception;
    }

    /** The template of which each loop class is a copy. */
    static final class Template extends Loops {
        private static final RowAssembler MAKE = TemplateClass.constant(MethodHandles.lookup(), 0, RowAssembler.class);

        /** Null if it captures a broadcast variable, whose value this class must not retain. */
        @SuppressWarnings("unchecked") // as it was given
        private static final @Nullable SerializableFunction<Object, Object> FUNCTION =
                (SerializableFunction<Object, Object>) TemplateClass.constant(MethodHandles.lookup(), 1, Optional.class)
                        .orElse(null);

        private static final RowShredder STORE = TemplateClass.constant(MethodHandles.lookup(), 2, RowShredder.class);

        @Override
        void run(
                SerializableFunction<Object, Object> function,
                Vector[] columns,
                int[] positions,
                int from,
                int to,
                VectorWriter[] writers)
                throws Exception {
            SerializableFunction<Object, Object> called = FUNCTION == null ? function : FUNCTION;
            MAKE.preload(columns);
            for (int row = from; row < to; row++) {
                STORE.store(called.apply(MAKE.make(columns, positions[row])), writers, positions[row]);
            }
        }
    }
}
