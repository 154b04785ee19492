package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.lambda.Decision.Branch;
import io.evenkeel.internal.lambda.Decision.IsNull;
import io.evenkeel.internal.lambda.Decision.Other;
import io.evenkeel.internal.lambda.Decision.Outcome;
import io.evenkeel.internal.lambda.Decision.Test;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Constant;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Order;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.internal.lambda.Value.Widened;
import io.evenkeel.internal.record.Primitives;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * One path through a function. On a path the interpreter tracks constants, and takes one side of each branch instead of
 * merging both. The {@link Decision} of a predicate is built by interpreting it once per path, each time with other
 * answers to its tests. A {@link Trace} is a single path, with the expressions that are computed on it. A path ends as
 * unknown at a loop that is neither folded nor unrolled, or at the first other instruction that may throw or have a side effect. Confined to one thread.
 */
final class ExecutionPath {

    /** The number of instructions on all paths together. */
    private static final int BUDGET = 20_000;

    private static final int TRACE_BUDGET = 2_000;

    /** The conditions of the jumps from {@code IFEQ} and from {@code IF_ICMPEQ} on. */
    private static final List<IntPredicate> JUMPS = List.of(
            sign -> sign == 0,
            sign -> sign != 0,
            sign -> sign < 0,
            sign -> sign >= 0,
            sign -> sign > 0,
            sign -> sign <= 0);

    final Findings findings;
    private final ComparisonCalls comparisons = new ComparisonCalls(this);

    final StreamFolds streams = new StreamFolds(this);
    final LoopFolds loops = new LoopFolds(this);
    final UnrolledLoops unrolled = new UnrolledLoops(this);

    /** The start of the loop if the path is that of its body; otherwise null. */
    private @Nullable AbstractInsnNode loopHeader;

    /** Null unless the path is traced. */
    final @Nullable ExpressionBuilder expressions;

    /** Null unless the traced function is expected to go through a list. */
    @Nullable
    ListTraversal traversal;

    /** Null unless the trace is to find out whether the function returns an empty list. */
    @Nullable
    EmptyLists emptyLists;

    /** Null unless the branches of regions are traced separately. */
    private @Nullable RegionPath regions;

    /** The tests so far and their answers. The first answers are prescribed, and later ones are false only in a trace. */
    private final List<Test> tests = new ArrayList<>();

    private final List<Boolean> answers;

    /** The instructions that are left, shared by all paths. */
    private final int[] budget;

    /** What a path is followed for. */
    enum Purpose {
        DECISION,
        /** A decision that also holds for the copies of the function in other JVMs. */
        PORTABLE_DECISION,
        TRACE
    }

    final Purpose purpose;

    private ExecutionPath(InputShape rows, List<Boolean> answers, int[] budget, Purpose purpose) {
        this.purpose = purpose;
        this.expressions = purpose == Purpose.TRACE ? new ExpressionBuilder(this) : null;
        this.findings = new Findings(rows, null, this);
        this.answers = new ArrayList<>(answers);
        this.budget = budget;
    }

    /** Returns the decision of the predicate that {@code interpreter} interprets. */
    static Decision explore(InputShape rows, Purpose purpose, Function<Findings, Analysis> interpreter) {
        return new ExecutionPath(rows, List.of(), new int[] {BUDGET}, purpose).explore(rows, interpreter, 0);
    }

    /** Follows this path, and then the other side of each test after the {@code prescribed} ones. */
    private Decision explore(InputShape rows, Function<Findings, Analysis> interpreter, int prescribed) {
        Decision decision = budget[0] < 0 ? Outcome.UNKNOWN : outcome(interpreter.apply(findings));
        for (int test = tests.size() - 1; test >= prescribed; test--) {
            ExecutionPath other = new ExecutionPath(rows, answers.subList(0, test), budget, purpose);
            other.answers.add(false);
            decision = Branch.of(tests.get(test), decision, other.explore(rows, interpreter, test + 1));
        }
        return decision;
    }

    /**
     * Returns the trace of the function that {@code interpreter} interprets.
     *
     * @param list the list of a {@link ListTraversal}, or null
     */
    static Trace trace(
            InputShape rows,
            @Nullable Traversed list,
            List<Boolean> answers,
            Function<Findings, Analysis> interpreter) {
        ExecutionPath path = new ExecutionPath(rows, answers, new int[] {TRACE_BUDGET}, Purpose.TRACE);
        ListTraversal traversal = list == null ? null : new ListTraversal(path, list);
        path.traversal = traversal;
        Analysis analysis = interpreter.apply(path.findings);
        Value result = !analysis.isRemovable()
                ? null
                : traversal == null ? analysis.result() : traversal.outcome(analysis.result());
        return new Trace(
                path.tests, result, Objects.requireNonNull(path.expressions).roots());
    }

    /** Returns the trace that {@link LambdaAnalyzer#traceRegions} describes. */
    static Trace traceRegions(InputShape rows, List<Boolean> answers, Function<Findings, Analysis> interpreter) {
        ExecutionPath path = new ExecutionPath(rows, answers, new int[] {TRACE_BUDGET}, Purpose.TRACE);
        RegionPath regions = new RegionPath(path);
        path.regions = regions;
        Analysis analysis = interpreter.apply(path.findings);
        return new Trace(
                path.tests,
                regions.outcome(analysis.isRemovable() ? analysis.result() : null),
                Objects.requireNonNull(path.expressions).roots());
    }

    /** Returns the trace that {@link LambdaAnalyzer#traceEmptyResult} describes. */
    static Trace traceEmptyResult(InputShape rows, List<Boolean> answers, Function<Findings, Analysis> interpreter) {
        ExecutionPath path = new ExecutionPath(rows, answers, new int[] {TRACE_BUDGET}, Purpose.TRACE);
        path.emptyLists = new EmptyLists(path);
        Analysis analysis = interpreter.apply(path.findings);
        return analysis.isRemovable() && EmptyLists.isEmpty(analysis.result())
                ? new Trace(
                        path.tests,
                        new Constant(0, int.class),
                        Objects.requireNonNull(path.expressions).roots())
                : new Trace(path.tests, new Constant(1, int.class), List.of());
    }

    /** Returns the result of a call that the path understands; otherwise null. */
    @Nullable
    Value call(Method method, List<Value> arguments) {
        Value known = emptyLists == null ? null : emptyLists.call(method, arguments);
        known = known != null ? known : comparisons.call(method, arguments);
        if (known == null && expressions != null && ClassFiles.isJdk(method.getDeclaringClass())) {
            known = loops.call(method, arguments);
            known = known != null ? known : streams.call(method, arguments);
        }
        return expressions != null && (known == null || known instanceof Computed)
                ? expressions.call(method, arguments)
                : known;
    }

    /**
     * Returns whether it follows the fields of local objects. In a traversal, they could
     * carry state from one element to the next.
     */
    boolean tracksObjects() {
        return expressions != null && (traversal == null || traversal.isOfNothing());
    }

    /**
     * Returns the class of the elements if a value is a scanned list that is not null, and can be folded; otherwise null. A
     * traversal folds the lists of its element. It goes through one of the row again for each element, which it
     * {@linkplain ListTraversal#mayFold must allow}.
     */
    @Nullable
    Class<?> foldedElementType(Value list) {
        boolean mayFold =
                tracksObjects() || ListTraversal.isInElement(list) || (traversal != null && traversal.mayFold(list));
        Class<?> elements = mayFold ? findings.elementType(list) : null;
        return elements == null || findings.isNullable(list) ? null : elements;
    }

    /** Returns whether the static initialiser of a class has run on this path. Only a trace can ask for that. */
    boolean isInitialized(Class<?> type) {
        return expressions != null && holds(new Decision.Initialized(type));
    }

    private Outcome outcome(Analysis analysis) {
        if (!analysis.isRemovable()) {
            return Outcome.UNKNOWN;
        }
        return holds(analysis.result(), sign -> sign != 0) ? Outcome.TRUE : Outcome.FALSE;
    }

    /** Returns the answer to a test on this path. */
    boolean holds(Test test) {
        int known = test instanceof IsNull || test instanceof Decision.Initialized ? tests.indexOf(test) : -1;
        if (known >= 0) {
            return answers.get(known);
        }
        tests.add(test);
        if (answers.size() < tests.size()) {
            answers.add(expressions == null);
        }
        return answers.get(tests.size() - 1);
    }

    /** Returns whether the sign of an integer satisfies a condition on this path. */
    boolean holds(Value integer, IntPredicate condition) {
        if (integer instanceof Constant constant) {
            return condition.test(constant.number().intValue());
        }
        Value sign = integer instanceof Order ? integer : compare(integer, new Constant(0, int.class), 0);
        return holds(sign instanceof Order order ? order.test(condition) : new Other());
    }

    /** Returns the shape of a value that is an unchanged or widened part of the row, or an expression; otherwise null. */
    @Nullable
    InputShape shapeOf(Value value) {
        Value source = value instanceof Widened widened ? widened.source() : value;
        return source instanceof Input input
                ? findings.shapeOf(input)
                : source instanceof Value.Expression computed ? computed : null;
    }

    /** Returns whether two integers are equal on this path. */
    boolean areEqual(Value left, Value right) {
        return holds(compare(left, right, 0), sign -> sign == 0);
    }

    boolean isNull(Value value) {
        return value == Special.NULL || (findings.isNullable(value) && (shapeOf(value) != null || holds(new Other())));
    }

    /**
     * Returns the sign of the difference of two primitive numbers.
     *
     * @param unordered the sign if one of them is NaN
     */
    Value compare(Value left, Value right, int unordered) {
        if (left instanceof Constant one && right instanceof Constant other && one.type() == int.class) {
            return new Constant(
                    Integer.compare(one.number().intValue(), other.number().intValue()), int.class);
        }
        boolean isTurned = left instanceof Constant;
        InputShape part = shapeOf(isTurned ? right : left);
        if (part != null
                && (Number.class.isAssignableFrom(Primitives.box(part.valueType()))
                        || (expressions != null && Primitives.box(part.valueType()) == Boolean.class))
                && (isTurned ? left : right) instanceof Constant constant) {
            Number number = constant.number();
            if (constant.type() != double.class && constant.type() != float.class) {
                return new Order(part, number.longValue(), isTurned ? -1 : 1, unordered);
            } else if (!Double.isNaN(number.doubleValue())) {
                return new Order(part, number.doubleValue(), isTurned ? -1 : 1, unordered);
            }
        }
        Value sign = expressions == null
                ? null
                : expressions.operator(unordered < 0 ? "cmpl" : "cmpg", int.class, left, right);
        return sign == null ? new Computed(int.class) : sign;
    }

    /** Returns the value of a static final field if its class is initialised when code in {@code context} runs; otherwise null. */
    @Nullable
    Value staticField(Field field, Class<?> context) {
        Class<?> owner = field.getDeclaringClass();
        if (field.isEnumConstant() && !ClassFiles.isJdk(owner) && expressions == null) {
            return new Computed(owner);
        }
        boolean isConstant = Modifier.isFinal(field.getModifiers())
                && (owner == context || ClassFiles.isJdk(owner) || isInitialized(owner))
                && (purpose != Purpose.PORTABLE_DECISION || ClassFiles.isJdk(owner) || ConstantFields.isLiteral(field));
        try {
            return isConstant && field.trySetAccessible() ? findings.captured(field.get(null), field.getType()) : null;
        } catch (IllegalAccessException e) {
            return null;
        }
    }

    /**
     * Returns where the path goes on instead of executing an instruction, and updates the frame: after a region or a folded loop, or
     * in the handler of an exception. Returns null if it executes the instruction.
     */
    @Nullable
    AbstractInsnNode skip(Class<?> owner, MethodNode code, AbstractInsnNode next, Frame<Value> frame) {
        AbstractInsnNode instead = regions == null ? null : regions.skip(owner, code, next, frame);
        instead = instead != null ? instead : loops.skip(owner, code, next, frame);
        return instead != null || expressions == null
                ? instead
                : CaughtParses.handlerOf(this, owner, code, next, frame);
    }

    /**
     * Returns the instruction that follows one which is about to be executed, or null if the method ends there.
     *
     * @throws IllegalStateException if the path ends as unknown
     */
    @Nullable
    AbstractInsnNode successor(InsnList code, AbstractInsnNode next, Frame<Value> frame) {
        int opcode = next.getOpcode();
        if (traversal != null) {
            traversal.visit(next, frame);
        }
        boolean isSwitch = opcode == Opcodes.TABLESWITCH || opcode == Opcodes.LOOKUPSWITCH;
        endIf(budget[0]-- <= 0
                || !findings.isRemovable()
                || opcode == Opcodes.JSR
                || opcode == Opcodes.RET
                || (isSwitch && expressions == null));
        LabelNode target = isSwitch
                ? caseOf(next, frame.getStack(frame.getStackSize() - 1))
                : next instanceof JumpInsnNode jump ? jump.label : null;
        if (target != null) {
            AbstractInsnNode allowed = jump(code, next, target);
            return isSwitch || isTaken(opcode, frame) ? allowed : next.getNext();
        }
        return (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) || opcode == Opcodes.ATHROW
                ? null
                : next.getNext();
    }

    /** Returns the target of a jump, or ends the path if it would repeat code. */
    AbstractInsnNode jump(InsnList code, AbstractInsnNode from, AbstractInsnNode target) {
        endIf(code.indexOf(target) < code.indexOf(from)
                && !target.equals(loopHeader)
                && !unrolled.isInLoop()
                && (traversal == null || !traversal.isInLoop()));
        return target;
    }

    /** Declares that the path is that of a loop's body, which ends with a jump to an earlier instruction. */
    void allowJumpTo(AbstractInsnNode header) {
        loopHeader = header;
    }

    private static void endIf(boolean condition) {
        if (condition) {
            throw new IllegalStateException("the path ends");
        }
    }

    /** Returns the target of a switch on this path, with a test for each of its cases in turn. */
    private LabelNode caseOf(AbstractInsnNode next, Value key) {
        if (next instanceof TableSwitchInsnNode table) {
            return caseOf(key, index -> table.min + index, table.labels, table.dflt);
        }
        LookupSwitchInsnNode lookup = (LookupSwitchInsnNode) next;
        return caseOf(key, lookup.keys::get, lookup.labels, lookup.dflt);
    }

    private LabelNode caseOf(Value key, IntUnaryOperator keys, List<LabelNode> labels, LabelNode otherwise) {
        for (int i = 0; i < labels.size(); i++) {
            if (!labels.get(i).equals(otherwise) && areEqual(key, new Constant(keys.applyAsInt(i), int.class))) {
                return labels.get(i);
            }
        }
        return otherwise;
    }

    private boolean isTaken(int jump, Frame<Value> frame) {
        if (jump == Opcodes.GOTO) {
            return true;
        }
        Value top = frame.getStack(frame.getStackSize() - 1);
        if (traversal != null && traversal.isAtLoopBound(top)) {
            return !traversal.hasNext();
        } else if (jump == Opcodes.IFNULL || jump == Opcodes.IFNONNULL) {
            return isNull(top) == (jump == Opcodes.IFNULL);
        } else if (jump >= Opcodes.IF_ACMPEQ) {
            return expressions == null
                    ? holds(new Other())
                    : expressions.enums.areSame(frame.getStack(frame.getStackSize() - 2), top)
                            == (jump == Opcodes.IF_ACMPEQ);
        }
        Value sign = jump >= Opcodes.IF_ICMPEQ ? compare(frame.getStack(frame.getStackSize() - 2), top, 0) : top;
        return holds(sign, JUMPS.get((jump - Opcodes.IFEQ) % JUMPS.size()));
    }
}
