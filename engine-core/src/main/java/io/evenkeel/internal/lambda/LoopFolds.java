package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.internal.record.Primitives;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Turns a for-each loop over a {@linkplain InputShape#elementType scanned list} into a {@link Fold} on a traced path, which goes
 * on after the loop. The local variables that the loop assigns become those of the fold, or unknown if they cannot. Its status
 * tells where the loop was left. Confined to one thread.
 */
final class LoopFolds {
    /** The status of a loop that has returned from its method. A positive one is 1 plus the index of an exit. */
    private static final int RETURNED = -1;

    private final ExecutionPath path;

    /** The lists of the iterators that have not been used. Any other use of one ends the path. */
    private final IdentityHashMap<Value, Input> iterators = new IdentityHashMap<>();

    LoopFolds(ExecutionPath path) {
        this.path = path;
    }

    /** Returns the iterator if a call creates one for such a list; otherwise null. */
    @Nullable
    Value call(Method method, List<Value> arguments) {
        if (!method.getName().equals("iterator")
                || arguments.size() != 1
                || path.foldedElementType(arguments.get(0)) == null) {
            return null;
        }
        Value iterator = new Value.Container(Iterator.class, Special.NULL, null);
        iterators.put(iterator, (Input) arguments.get(0));
        return iterator;
    }

    /** Returns the instruction after such a loop if one starts here, and updates the frame; otherwise returns null. */
    @Nullable
    AbstractInsnNode skip(Class<?> owner, MethodNode code, AbstractInsnNode next, Frame<Value> frame) {
        Input list = next.getOpcode() == Opcodes.ALOAD && frame.getStackSize() == 0
                ? iterators.get(frame.getLocal(((VarInsnNode) next).var))
                : null;
        ForEachLoop loop = list == null ? null : ForEachLoop.at(code.instructions, (VarInsnNode) next);
        if (list == null || loop == null) {
            return null;
        }
        iterators.remove(frame.getLocal(loop.iterator()));
        FoldBuilder fold = new FoldBuilder(path, list);
        Map<Integer, Integer> variables = new TreeMap<>();
        List<Value> locals = declareLocals(owner, loop, frame, fold, variables);
        Class<?> returnType = ClassFiles.methodType(code.desc, owner).returnType();
        AbstractInsnNode returning = LogicalType.isSingleValue(returnType) ? loop.returnInstruction() : null;
        int returned = returning == null ? -1 : fold.declare(returnType, Special.UNREAD);
        fold.finish(new Body(owner, code, loop, locals, variables, returned), null);
        for (int local = loop.iterator(); local < frame.getLocals(); local++) {
            frame.setLocal(local, Special.UNSET); // out of scope, so that a later loop may use them
        }

        if (returning != null && fold.hasStatus(RETURNED)) {
            frame.push(fold.result(returned));
            return returning;
        }
        variables.forEach((local, variable) -> frame.setLocal(local, fold.result(variable)));
        for (int exit = 1; exit < loop.exits().size(); exit++) {
            if (fold.hasStatus(1 + exit)) {
                return path.jump(code.instructions, next, loop.exits().get(exit));
            }
        }
        return path.jump(code.instructions, next, loop.exits().get(0));
    }

    /**
     * Returns the locals at the start of the body, and makes those unknown in the frame that the loop assigns.
     *
     * @param variables receives the variable of the fold for each local that has one
     */
    private List<Value> declareLocals(
            Class<?> owner, ForEachLoop loop, Frame<Value> frame, FoldBuilder fold, Map<Integer, Integer> variables) {
        ValueOperations values = new ValueOperations(path.findings);
        List<Value> locals = new ArrayList<>();
        for (int local = 0; local < frame.getLocals(); local++) {
            Value value = frame.getLocal(local);
            Class<?> kind = loop.assignedKind(local);
            if (kind == null) {
                locals.add(loop.reads(local) ? fold.capture(value) : Special.UNSET);
                continue;
            }
            Class<?> type =
                    kind.isPrimitive() ? kind : value == Special.NULL ? guessType(owner, loop, local) : value.type();
            // The compiler numbers the locals of the body after the iterator. Their values are left over from other
            // blocks.
            if (local < loop.iterator()
                    && Primitives.onStack(value.type()) == kind
                    && LogicalType.isSingleValue(type)) {
                variables.put(local, fold.declare(type, values.convert(value, type)));
            }
            locals.add(new Computed(kind));
            frame.setLocal(local, new Computed(kind));
        }
        return locals;
    }

    /** Returns the class of what a loop assigns to a local. A step that assigns another one is not understood. */
    private static Class<?> guessType(Class<?> owner, ForEachLoop loop, int local) {
        AbstractInsnNode source = loop.beforeAssignment(local);
        if (source instanceof VarInsnNode copied && copied.getOpcode() == Opcodes.ALOAD) {
            source = loop.beforeAssignment(copied.var);
        }
        return source instanceof MethodInsnNode call
                ? ClassFiles.load(Type.getReturnType(call.desc), owner)
                : source instanceof TypeInsnNode cast ? ClassFiles.load(cast.desc, owner) : Object.class;
    }

    /**
     * The body of a loop.
     *
     * @param variables the variable of the fold for each local that has one
     * @param returned the variable for the result of the method; -1 if a return is not understood
     */
    private record Body(
            Class<?> owner,
            MethodNode code,
            ForEachLoop loop,
            List<Value> locals,
            Map<Integer, Integer> variables,
            int returned)
            implements Fold.Step {

        @Override
        public boolean run(Calls calls, Value element, List<Value> state) {
            MethodInterpreter interpreter = new MethodInterpreter(calls, owner, void.class, List.of());
            Frame<Value> frame = interpreter.newFrame(code);
            for (int local = 0; local < locals.size(); local++) {
                frame.setLocal(
                        local, variables.containsKey(local) ? state.get(variables.get(local)) : locals.get(local));
            }
            frame.push(element);
            Objects.requireNonNull(calls.findings.path).allowJumpTo(loop.header());
            AbstractInsnNode end = interpreter.follow(
                    code, loop.body(), frame, next -> ForEachLoop.isReturn(next) || !loop.isInBody(next));
            if (end != null && ForEachLoop.isReturn(end) && loop.isInBody(end)) {
                state.set(FoldBuilder.STATUS, new Value.Constant(RETURNED, int.class));
                return returned >= 0 && store(calls, frame.pop(), state, returned);
            } else if (end == null || frame.getStackSize() > 0) {
                return false;
            }
            int status = 1 + loop.exits().indexOf(end);
            state.set(FoldBuilder.STATUS, new Value.Constant(status, int.class));
            return (status > 0 || end.equals(loop.header()))
                    && variables.entrySet().stream()
                            .allMatch(local -> store(calls, frame.getLocal(local.getKey()), state, local.getValue()));
        }

        private static boolean store(Calls calls, Value value, List<Value> state, int variable) {
            Class<?> type = state.get(variable).type();
            state.set(variable, calls.values.convert(value, type));
            return Primitives.onStack(value.type()) == Primitives.onStack(type);
        }
    }
}
