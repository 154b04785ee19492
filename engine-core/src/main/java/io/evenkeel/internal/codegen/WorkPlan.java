package io.evenkeel.internal.codegen;

import io.evenkeel.internal.codegen.ComponentReads.Reads;
import io.evenkeel.internal.codegen.RowWork.Input;
import io.evenkeel.internal.codegen.RowWork.Kind;
import io.evenkeel.internal.lambda.PrunedParts;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The plan for evaluating a {@link RowWork} on rows of one form. Plain columns are copied, and a generated loop calls
 * the remaining functions. Immutable.
 *
 * @param loops null if no function has to be called
 * @param further the inputs that this loop cannot hold, or for which it would create strings or lists
 * @param late the inputs that are left to their accumulators, by index
 */
public record WorkPlan(
        @Nullable WorkLoops loops, CopiedParts copied, List<Further> further, Map<Integer, LateValues> late) {

    /**
     * An input with a loop of its own.
     *
     * @param arguments the layout of the arguments of its function if that is worth vectorising; otherwise null
     */
    public record Further(
            int input,
            Kind kind,
            InputLoops loops,
            @Nullable RecordLoops arguments) {}

    /**
     * The functions that the loop calls after the steps.
     *
     * @param inputs by index
     * @param pushes whether the remaining rows go to a sink instead
     */
    record Called(boolean key, boolean value, List<Boolean> inputs, boolean pushes) {}

    /**
     * Returns the plan; empty if a function is impure, or there are more than the loops can hold.
     *
     * @param isMapped whether the rows are the results of the last step, and are not stored in the columns
     * @param areKeysNumbered whether the loop need not compute the keys
     */
    public static Optional<WorkPlan> of(RecordLoops records, RowWork work, boolean isMapped, boolean areKeysNumbered) {
        if (!work.isPure(isMapped ? null : records.form())) {
            return Optional.empty();
        }
        ComponentReads reads = records.reads();
        Reads key = isMapped ? Reads.ALL : reads.of(work.key());
        Reads values = isMapped ? Reads.ALL : reads.of(work.value());
        boolean isKeyCopied = !areKeysNumbered
                && key.copied() >= 0
                && (key.given() == Integer.class || key.given() == Long.class || key.given() == Object.class);
        int[] copied = new int[work.inputs().size()];
        List<Boolean> called = new ArrayList<>();
        List<Further> further = new ArrayList<>();
        Map<Integer, LateValues> late = lateSums(records, work, values);
        for (int i = 0; i < copied.length; i++) {
            Input input = work.inputs().get(i);
            Reads read = input.reads(reads, values);
            copied[i] = late.containsKey(i) ? CopiedParts.NONE : copied(input, read);
            boolean isUnused = input.kind() == Kind.CALLED && input.function() == null && values.isPart();
            if (input.kind() == Kind.LATE && isPure(input, values, read)) {
                RowAssembler assembler =
                        read.components() == null ? records.assembler() : records.assembler(read.components());
                RowForm part = input.function() instanceof PrunedParts some && values.part() != null
                        ? values.part().only(some.read())
                        : read.part();
                late.put(i, new LateValues(records.form(), assembler, work.value(), input.function(), part));
            }
            boolean isCalled = copied[i] == CopiedParts.NONE && !isUnused && !late.containsKey(i);
            boolean isVectorized = isCalled && isNumberOfObjects(records, input, values, read);
            boolean isSeparate = isVectorized || i >= RowWork.MAX_INPUTS;
            called.add(isCalled && !isSeparate);
            if (isCalled && isSeparate) {
                RowForm value = values.part();
                if (value == null || !read.isPure() || read.components() == null || input.function() == null) {
                    return Optional.empty();
                }
                RowAssembler assembler = records.on(value).assembler(read.components());
                further.add(new Further(
                        i,
                        input.kind(),
                        InputLoops.of(assembler, input.function()),
                        isVectorized ? records.on(value) : null));
            }
        }
        Called rest = new Called(!areKeysNumbered && !isKeyCopied, called.contains(true), called, false);
        boolean hasLoops = !work.steps().stream().allMatch(RowWork.Step::isSelection) || rest.key() || rest.value();
        return Optional.of(new WorkPlan(
                hasLoops ? WorkLoops.of(work, rest, isMapped ? null : assembler(records, work, rest, values)) : null,
                new CopiedParts(
                        isKeyCopied ? key.copied() : CopiedParts.NONE,
                        key.given(),
                        copied,
                        work.inputs().stream().map(Input::kind).toList(),
                        records.form().types()),
                further,
                Map.copyOf(late)));
    }

    /**
     * Returns whether an input is a number that a pure function computes from strings, scanned lists or a {@code Row}. The
     * JIT eliminates most other objects.
     */
    private static boolean isNumberOfObjects(RecordLoops records, Input input, Reads values, Reads read) {
        BitSet columns = read.components();
        return records.reads().rules().eliminatesCalls()
                && (input.kind() == Kind.LONG || input.kind() == Kind.DOUBLE || input.kind() == Kind.SUMMAND)
                && input.function() != null
                && values.part() != null
                && read.isPure()
                && columns != null
                && (records.form().hasType(columns, String.class)
                        || records.form().hasScannedCollection(columns)
                        || isRow(values));
    }

    private static boolean isRow(Reads values) {
        return values.part() != null && values.part().schema() != null;
    }

    /** Returns the sums that share one loop, by index. One or two take less time in the loops that all programs share. */
    private static Map<Integer, LateValues> lateSums(RecordLoops records, RowWork work, Reads values) {
        Map<Integer, Input> sums = new HashMap<>();
        for (int i = 0; i < work.inputs().size() && sums.size() < RowWork.MAX_SUMS; i++) {
            Input input = work.inputs().get(i);
            Reads read = input.reads(records.reads(), values);
            if (input.kind() == Kind.SUMMAND && input.function() != null && isPure(input, values, read)) {
                sums.put(i, input);
            }
        }
        Map<Integer, LateValues> late = new HashMap<>();
        if (sums.size() > 2 && !isRow(values)) {
            BitSet read = RowWork.componentsRead(records.reads(), work.value(), List.copyOf(sums.values()));
            RowAssembler assembler = read == null ? records.assembler() : records.assembler(read);
            sums.forEach((i, sum) ->
                    late.put(i, new LateValues(records.form(), assembler, work.value(), sum.function(), null)));
        }
        return late;
    }

    /** Returns whether all functions from a row to an input are pure. */
    private static boolean isPure(Input input, Reads values, Reads read) {
        if (input.function() == null || input.function() instanceof PrunedParts) {
            return values.isPure() || values.isPart();
        }
        return values.isPart() && (read.isPure() || read.isPart());
    }

    private static int copied(Input input, Reads reads) {
        boolean isNumber = (input.kind() == Kind.LONG && reads.given() == Long.class)
                || ((input.kind() == Kind.DOUBLE || input.kind() == Kind.SUMMAND) && reads.given() == Double.class);
        return isNumber && reads.copied() >= 0 ? reads.copied() : CopiedParts.NONE;
    }

    /** Returns the code that creates rows from the columns that the called functions read. */
    private static RowAssembler assembler(RecordLoops records, RowWork work, Called called, Reads values) {
        ComponentReads reads = records.reads();
        BitSet all = new BitSet();
        boolean isKnown = !called.key() || RowWork.add(reads.of(work.key()), all);
        for (int i = 0; i < called.inputs().size(); i++) {
            isKnown &=
                    !called.inputs().get(i) || RowWork.add(work.inputs().get(i).reads(reads, values), all);
        }
        return isKnown ? records.assembler(all) : records.assembler();
    }
}
