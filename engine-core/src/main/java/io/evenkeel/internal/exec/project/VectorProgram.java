package io.evenkeel.internal.exec.project;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongBinaryOperator;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of steps on selected rows of a batch. Each step fills a numbered register, which is a vector of only these
 * rows. A step on constant vectors runs once per batch, so null flags and decimal scales usually cost nothing. Confined
 * to the task's thread.
 */
final class VectorProgram {

    /** Computes one register from earlier ones. It may return one of them. */
    @FunctionalInterface
    interface Step {
        Vector run(Vector[] registers, int count);
    }

    /** What a step computes for one row, if that depends on nothing but words. */
    sealed interface Instruction {}

    record Load(int column) implements Instruction {}

    record Constant(long word) implements Instruction {}

    record Require(int register, long min, long max) implements Instruction {}

    record Apply(int left, int right, LongBinaryOperator operation) implements Instruction {}

    private final List<Step> steps = new ArrayList<>();
    private final List<Instruction> instructions = new ArrayList<>();
    private final Map<Integer, Integer> loaded = new HashMap<>();
    private Vector[] registers = {};
    private Vector[] columns = {};
    private int[] positions = {};
    private int rows;

    /** Appends a step, and returns its register, as the following methods do. */
    @CanIgnoreReturnValue
    int add(Step step) {

        steps.add(step);
        return steps.size() - 1;
    }

    @CanIgnoreReturnValue
    private int add(Instruction instruction, Step step) {
        instructions.add(instruction);
        return add(step);
    }

    /** Returns the instruction of each register. Ends the compilation if a step has none. */
    List<Instruction> instructions() {
        NotVectorizableException.unless(instructions.size() == steps.size());
        return instructions;
    }

    /** Gathers a column of the batch. */
    int load(int column) {
        return loaded.computeIfAbsent(column, unused -> {
            Vector own = new Vector();
            return add(new Load(column), (earlier, count) -> {
                own.pick(columns[column], positions, 0, count);
                own.settle(count);
                return own;
            });
        });
    }

    int constant(long word) {
        return constant(word, null);
    }

    int constant(long word, @Nullable Dictionary values) {
        Vector own = new Vector();
        own.use(values);
        own.fill(word);
        Step step = (earlier, count) -> own;
        return values == null ? add(new Constant(word), step) : add(step);
    }

    /** Applies an operation to the words of two registers. */
    @CanIgnoreReturnValue
    int map(int left, int right, LongBinaryOperator operation) {
        Vector own = new Vector();
        return add(
                new Apply(left, right, operation),
                (earlier, count) -> apply(earlier[left], earlier[right], operation, count, own));
    }

    /** Applies an operation to the words of a register and a constant. */
    @CanIgnoreReturnValue
    int mapWith(int left, long right, LongBinaryOperator operation) {
        return map(left, constant(right), operation);
    }

    /** Works like {@link #map} for an operation that returns its left operand if the right one is {@code neutral}. Ids stay ids. */
    int mapUnless(int left, int right, long neutral, LongBinaryOperator operation) {
        return mapUnless(left, right, word -> word == neutral, left, operation);
    }

    /**
     * Works like {@link #map} for an operation that returns one of its operands if the right one passes a test.
     *
     * @param unchanged the register of that operand
     */
    int mapUnless(int left, int right, LongPredicate isNeutral, int unchanged, LongBinaryOperator operation) {
        Vector own = new Vector();
        return add(new Apply(left, right, operation), (earlier, count) -> {
            if (earlier[right].isConstant() && isNeutral.test(earlier[right].get(0))) {
                return earlier[unchanged];
            }
            own.use(earlier[unchanged].dictionary());
            return apply(earlier[left], earlier[right], operation, count, own);
        });
    }

    /** Sets the words of a register to 0 where a null flag is 0. */
    int mask(int register, int isPresent) {
        return mapUnless(register, isPresent, 1, (word, flag) -> word & -flag);
    }

    /** Ends the evaluation unless all words of a register are between two bounds, inclusive. */
    void require(int register, long min, long max) {
        Vector own = new Vector();
        LongBinaryOperator check = (word, unused) -> within(word, min, max);
        add(
                new Require(register, min, max),
                (earlier, count) -> apply(earlier[register], earlier[register], check, count, own));
    }

    /** Returns a word, or ends the evaluation if it is out of bounds. */
    static long within(long word, long min, long max) {
        if (word < min || word > max) {
            throw new NotVectorizableException();
        }
        return word;
    }

    /** Returns the positions in the batch of the rows that the steps are running on. */
    int[] positions() {
        return positions;
    }

    /** Returns the columns of that batch. */
    Vector[] columns() {
        return columns;
    }

    /** Returns the number of these rows. */
    int rows() {
        return rows;
    }

    /** Returns a register that was filled for these rows. */
    Vector register(int number) {
        return registers[number];
    }

    /** Returns the number of registers. */
    int size() {
        return steps.size();
    }

    /** Returns the registers for the rows at one or more positions. They are valid until the next call. */
    Vector[] run(Vector[] batch, int[] selected, int count) {
        columns = batch;
        positions = selected;
        rows = count;
        registers = registers.length == steps.size() ? registers : new Vector[steps.size()];
        for (int i = 0; i < registers.length; i++) {
            registers[i] = steps.get(i).run(registers, count);
        }
        return registers;
    }

    private static Vector apply(Vector left, Vector right, LongBinaryOperator operation, int count, Vector into) {
        if (left.isConstant() && right.isConstant()) {
            into.fill(operation.applyAsLong(left.get(0), right.get(0)));
        } else {
            WordLoop.of(operation).run(left.words(count), right.words(count), operation, count, into.open(count));
        }
        return into;
    }
}
