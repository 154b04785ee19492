package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.ComponentReads.Reads;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.SameValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The functions that an operator calls for each row: the pending filter and map steps, the key and value functions, and
 * the aggregation inputs that are computed from the value. Immutable.
 */
public record RowWork(
        List<Step> steps,
        SerializableFunction<Object, Object> key,
        SerializableFunction<Object, Object> value,
        List<Input> inputs) {

    /** The number of steps that a generated loop holds. With more, rows are processed one at a time. */
    static final int MAX_STEPS = 4;

    /** The number of inputs that a generated loop holds. Further ones get loops of their own. */
    static final int MAX_INPUTS = 6;

    /** The number of sums that share one generated loop. Further ones are ordinary inputs. */
    public static final int MAX_SUMS = 8;

    /**
     * A map or a filter: exactly one of {@code function} and {@code condition} is null.
     *
     * @param of creates its argument from the columns; null if the argument is the result of the previous step
     * @param mark a column that is 0 where the condition of a first step is known to be false, or {@link #UNMARKED}
     */
    public record Step(
            @Nullable SerializableFunction<Object, Object> function,
            @Nullable SerializablePredicate<Object> condition,
            @Nullable RecordLoops of,
            int mark) {

        static final int UNMARKED = -1;

        /** Creates a step whose argument is the result of the previous one. */
        public Step(
                @Nullable SerializableFunction<Object, Object> function,
                @Nullable SerializablePredicate<Object> condition) {
            this(function, condition, null, UNMARKED);
        }

        private record Always() implements SerializablePredicate<Object> {
            @Override
            public boolean test(Object row) {
                return true;
            }
        }

        /** Returns a first step that stands for filters whose outcome is already in a column: 1 where a row passes, else 0. */
        public static Step selecting(int column, RecordLoops rows) {
            return new Step(null, new Always(), rows, column);
        }

        /** Returns whether the mark alone decides which rows pass. */
        public boolean isSelection() {
            return condition instanceof Always;
        }

        /** Returns the same step on rows of a form. */
        public Step on(@Nullable RecordLoops rows) {
            return new Step(function, condition, rows, mark);
        }

        /** Returns the same filter, which rejects a row without a call where a column is 0. */
        public Step markedBy(int column) {
            return new Step(function, condition, of, column);
        }

        /**
         * Returns the code that creates its argument from the columns that it reads; null if it takes the previous
         * result.
         */
        @Nullable
        RowAssembler assembler() {
            BitSet read = of == null ? null : of.reads().components(code());
            return of == null ? null : read == null ? of.assembler() : of.assembler(read);
        }

        public boolean isPure() {
            return LambdaAnalyzer.analyze(code(), of == null ? null : of.form()).isPure();
        }

        /** Returns the function or the condition. */
        public Object code() {
            return Objects.requireNonNull(function != null ? function : condition);
        }

        /** Applies the function. */
        public Object apply(Object row) throws Exception {
            return Objects.requireNonNull(function).apply(row);
        }
    }

    /** The storage type of an input. */
    public enum Kind {
        /** As a long; other values are stored as objects. */
        LONG,
        DOUBLE,
        /** As the {@link #summand} of a {@code Double} that may be null. */
        SUMMAND,
        /** As an object. */
        OBJECT,
        /** As an object, or as {@link LateValues} where possible. */
        LATE,
        /** Not at all: the function is only called. */
        CALLED
    }

    /**
     * An aggregation input.
     *
     * @param function computes it from the value; null if it is the value
     */
    public record Input(@Nullable SerializableFunction<Object, Object> function, Kind kind) {

        /** Returns the parts of the value that it reads. */
        public PartsRead partsRead() {
            return function != null
                    ? FunctionReads.of(function).read(PartsRead.ALL)
                    : kind == Kind.CALLED ? PartsRead.NOTHING : PartsRead.ALL;
        }

        /**
         * Returns the parts of a row that it reads.
         *
         * @param values the parts that the value function reads
         */
        Reads reads(ComponentReads reads, Reads values) {
            if (function == null) {
                return kind == Kind.CALLED && values.isPart() ? Reads.of(new BitSet(), true) : values;
            }
            RowForm part = values.part();
            return part == null ? Reads.of(values.components(), false) : reads.of(function, part);
        }
    }

    /** Returns -0.0, the identity of addition, for null and only for null. */
    public static double summand(@Nullable Double number) {
        return number == null ? -0.0 : number + 0.0;
    }

    /** Copies the lists. */
    public RowWork {
        steps = List.copyOf(steps);
        inputs = List.copyOf(inputs);
    }

    /** Returns the work that consists of steps alone. */
    public static RowWork ofSteps(List<Step> steps) {
        return new RowWork(steps, new SameValue(), new SameValue(), List.of());
    }

    /** Returns the same work after other steps. */
    public RowWork afterSteps(List<Step> others) {
        return new RowWork(others, key, value, inputs);
    }

    /** Returns the columns that the value function and the inputs read, or null for all. */
    public static @Nullable BitSet componentsRead(ComponentReads reads, Object value, List<Input> inputs) {
        BitSet all = new BitSet();
        Reads values = reads.of(value);
        boolean isKnown = !inputs.isEmpty() || add(values, all);
        for (Input input : inputs) {
            isKnown &= add(input.reads(reads, values), all);
        }
        return isKnown ? all : null;
    }

    static boolean add(Reads some, BitSet all) {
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

    /** Returns the cache key of its loops; empty if a function captures mutable state, or there are too many steps. */
    public Optional<List<Object>> identity() {
        List<Object> functions = new ArrayList<>(List.of(key, value));
        List<Object> identity = new ArrayList<>();
        for (Step step : steps) {
            functions.add(step.code());
            identity.add(step.function() != null);
            identity.add(Optional.ofNullable(step.of()));
            identity.add(step.mark());
        }
        for (Input input : inputs) {
            functions.add(input.function() == null ? new SameValue() : input.function());
            identity.add(input.kind());
            identity.add(input.function() != null);
        }
        for (Object function : functions) {
            Optional<FunctionKey> known = FunctionKey.of(function);
            if (known.isEmpty()) {
                return Optional.empty();
            }
            identity.add(known.get());
        }
        return steps.size() > MAX_STEPS ? Optional.empty() : Optional.of(identity);
    }
}
