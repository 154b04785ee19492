package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.ComponentReads.Reads;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The functions that are called for each row before rows are combined by key: steps on the way, key and value, and what is
 * taken from the value. Immutable.
 *
 * @param keyComponent the component of the record whose value most keys are, if that is known: such a key is its value's number
 *     in the dictionary of the column
 */
public record RowWork(
        List<Step> steps,
        SerializableFunction<Object, Object> key,
        SerializableFunction<Object, Object> value,
        List<Input> inputs,
        int keyComponent) {

    /** Says that keys are not looked for among the components. */
    public static final int NO_COMPONENT = -1;

    /** So many steps are constants of the loops; with more, rows go one by one. */
    static final int MOST_STEPS = 4;

    /** So many inputs are; others have loops of their own. */
    static final int MOST_INPUTS = 6;

    /**
     * A function that makes another row of a row, or a condition that some rows meet: one of the two is null.
     *
     * @param of makes the row that it takes of the columns; null if it takes what the step before it gave
     */
    public record Step(
            @Nullable SerializableFunction<Object, Object> function,
            @Nullable SerializablePredicate<Object> condition,
            @Nullable RecordLoops of) {

        /** A step with rows that are not in columns. */
        public Step(
                @Nullable SerializableFunction<Object, Object> function,
                @Nullable SerializablePredicate<Object> condition) {
            this(function, condition, null);
        }

        /** The same for rows that lie in columns. */
        public Step on(@Nullable RecordLoops rows) {
            return new Step(function, condition, rows);
        }

        /** What makes the rows that it takes, of which only what it reads; null if it takes what the step before it gave. */
        @Nullable
        ColumnCode maker() {
            BitSet read = of == null ? null : of.reads().components(code());
            return of == null ? null : read == null ? of.maker() : of.maker(read);
        }

        public boolean isPure() {
            return LambdaAnalyzer.analyze(code(), of == null ? null : of.form()).isPure();
        }

        /** The one of the two that there is. */
        public Object code() {
            return Objects.requireNonNull(function != null ? function : condition);
        }

        /** What the function makes of a row. */
        public Object apply(Object row) throws Exception {
            return Objects.requireNonNull(function).apply(row);
        }
    }

    /** What a number is taken as. */
    public enum Kind {
        /** As a Long; other values are put aside. */
        LONG,
        DOUBLE,
        /** As it is. */
        OBJECT,
        /** As it is, and as {@link LateValues} where it can be. */
        LATE,
        /** Nobody wants to know it. */
        CALLED
    }

    /**
     * What is taken from a value.
     *
     * @param function null for the value itself
     */
    public record Input(@Nullable SerializableFunction<Object, Object> function, Kind kind) {

        /** What it looks at of the value. */
        public PartsRead partsRead() {
            return function != null
                    ? FunctionReads.of(function).read(PartsRead.ALL)
                    : kind == Kind.CALLED ? PartsRead.NOTHING : PartsRead.ALL;
        }

        /**
         * What it reads of a record; nothing where the value is not looked at.
         *
         * @param values what the function reads that gives the value
         */
        Reads reads(ComponentReads reads, Reads values) {
            if (function == null) {
                return kind == Kind.CALLED && values.isPart() ? Reads.of(new BitSet(), true) : values;
            }
            RowForm part = values.part();
            return part == null ? Reads.ALL : reads.of(function, part);
        }
    }

    /** Copies the lists. */
    public RowWork {
        steps = List.copyOf(steps);
        inputs = List.copyOf(inputs);
    }

    /** The same behind other steps. */
    public RowWork behind(List<Step> others) {
        return new RowWork(others, key, value, inputs, keyComponent);
    }

    /** The same with a component that most keys are. */
    public RowWork withKeyComponent(int component) {
        return new RowWork(steps, key, value, inputs, component);
    }

    /** The components that are read for values, and for what is taken from these; null if it may be all. */
    public static @Nullable BitSet componentsRead(ComponentReads reads, Object value, List<Input> inputs) {
        BitSet all = new BitSet();
        Reads values = reads.of(value);
        boolean isKnown = !inputs.isEmpty() || add(values, all);
        for (Input input : inputs) {
            isKnown &= add(values.isPart() ? input.reads(reads, values) : values, all);
        }
        return isKnown ? all : null;
    }

    public static boolean add(Reads some, BitSet all) {
        if (some.components() == null) {
            return false;
        }
        all.or(some.components());
        return true;
    }

    /**
     * Returns whether all functions are pure. An impure one must see each row pass through the whole pipeline before the
     * next starts: it may reuse the object that it returns, or share state with a later function.
     *
     * @param rows the layout of the rows after the steps; null if it is unknown
     */
    public boolean isPure(@Nullable RowForm rows) {
        Analysis values = LambdaAnalyzer.analyze(value, rows);
        RowForm ofValues = rows == null ? null : Projection.of(values, rows).orElse(null);
        return values.isPure()
                && LambdaAnalyzer.analyze(key, rows).isPure()
                && steps.stream().allMatch(Step::isPure)
                && inputs.stream()
                        .map(Input::function)
                        .allMatch(input -> input == null
                                || LambdaAnalyzer.analyze(input, ofValues).isPure());
    }

    /** What tells it from others; nothing where a function holds something that may change, or where there are too many. */
    public Optional<List<Object>> identity() {
        if (steps.size() > MOST_STEPS) {
            return Optional.empty();
        }
        List<Object> functions = new ArrayList<>();
        List<Object> identity = new ArrayList<>(List.of(keyComponent));
        describe(steps, functions, identity);
        functions.add(key);
        functions.add(value);
        for (Input input : inputs) {
            identity.add(input.kind());
            identity.add(input.function() != null);
            if (input.function() != null) {
                functions.add(input.function());
            }
        }
        return identity(functions, identity);
    }

    /** What tells steps from others, likewise. */
    public static Optional<List<Object>> identity(List<Step> steps) {
        if (steps.size() > MOST_STEPS) {
            return Optional.empty();
        }
        List<Object> functions = new ArrayList<>();
        List<Object> identity = new ArrayList<>();
        describe(steps, functions, identity);
        return identity(functions, identity);
    }

    private static void describe(List<Step> steps, List<Object> functions, List<Object> identity) {
        for (Step step : steps) {
            functions.add(step.code());
            identity.add(step.function() != null);
            identity.add(Optional.ofNullable(step.of()));
        }
    }

    private static Optional<List<Object>> identity(List<Object> functions, List<Object> identity) {
        for (Object function : functions) {
            Optional<FunctionKey> known = FunctionKey.of(function);
            if (known.isEmpty()) {
                return Optional.empty();
            }
            identity.add(known.get());
        }
        return Optional.of(identity);
    }
}
