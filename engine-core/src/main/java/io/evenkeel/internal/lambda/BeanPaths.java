package io.evenkeel.internal.lambda;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Analyses a function that fills new beans as if it built records of their fields. Confined to one thread.
 *
 * <p>The fields of a bean are {@linkplain LocalObjects known} only on a single path. So each path through the methods that can
 * reach a new bean is interpreted on its own, and the results are merged. All other code is interpreted with its paths merged, and
 * must not get such a bean. A value that is stored in one does not count as read, so the analysis fails if the bean is used in any
 * other way than through its fields, or if the JDK could call back.
 */
final class BeanPaths {
    /** Branches in succession multiply the paths, so with more on the first path no others are tried. */
    private static final int MAX_FIRST_BRANCHES = 5;

    /** Each path is interpreted from the start, so this bounds the time of the analysis. */
    private static final int MAX_PATHS = 1 << MAX_FIRST_BRANCHES;

    /** For each branch of the current path, the number of its targets that later paths take. */
    private final List<Integer> remaining = new ArrayList<>();

    private int passed;
    private int mergingDepth;

    private BeanPaths() {}

    /**
     * Returns the analysis of all paths.
     *
     * @param onPath interprets the function once, and returns its resolved result
     * @throws IllegalStateException if a bean cannot be tracked
     */
    static Analysis analyze(@Nullable InputShape rows, Function<Findings, Value> onPath) {
        BeanPaths paths = new BeanPaths();
        Findings findings = Findings.trackingBeans(rows, paths);
        List<Value> results = new ArrayList<>();
        int count = 0;
        do {
            require(++count <= MAX_PATHS);
            try {
                results.add(onPath.apply(findings));
            } catch (PathThrowsException e) {
                findings.mayThrow();
            }
            require(count > 1 || paths.remaining.size() <= MAX_FIRST_BRANCHES);
        } while (paths.advance());
        require(!results.isEmpty());
        ValueOperations values = new ValueOperations(findings);
        return findings.finish(results.stream().reduce(values::merge).orElseThrow());
    }

    /** Fails the analysis unless a condition holds. */
    static void require(boolean isTracked) {
        if (!isTracked) {
            throw new IllegalStateException("it uses a new bean in a way that is not tracked");
        }
    }

    private boolean advance() {
        passed = 0;
        while (!remaining.isEmpty()) {
            int left = remaining.remove(/* index */ remaining.size() - 1);
            if (left > 0) {
                remaining.add(left - 1);
                return true;
            }
        }
        return false;
    }

    /** Returns whether the current instruction runs exactly once on the path. */
    boolean isOnPath() {
        return mergingDepth == 0;
    }

    /** Returns whether a call is interpreted as a part of the path. */
    boolean follows(MethodNode code, Class<?> returnType, List<Value> arguments) {
        if (!isOnPath()
                || !code.tryCatchBlocks.isEmpty()
                || (JdkCalls.isImmutable(returnType) && arguments.stream().noneMatch(LocalObjects::hasNewBean))) {
            return false;
        }
        for (AbstractInsnNode next : code.instructions) {
            for (AbstractInsnNode target : Regions.targets(next)) {
                if (code.instructions.indexOf(target) < code.instructions.indexOf(next)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Interprets code that may run any number of times, or whose paths are merged. */
    Value merging(List<Value> arguments, Supplier<Value> code) {
        require(arguments.stream().noneMatch(LocalObjects::hasNewBean));
        mergingDepth++;
        Value result = code.get();
        mergingDepth--;
        return result;
    }

    /** Returns the instruction that follows one on the path, or null after a return. */
    @Nullable
    AbstractInsnNode successor(AbstractInsnNode current, Findings findings) {
        int opcode = current.getOpcode();
        if (opcode == Opcodes.ATHROW) {
            throw new PathThrowsException();
        } else if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
            return null;
        }
        List<AbstractInsnNode> next = new ArrayList<>(Regions.targets(current));
        if (next.isEmpty() || (current instanceof JumpInsnNode && opcode != Opcodes.GOTO)) {
            next.add(current.getNext());
        }
        if (next.size() == 1) {
            return next.get(0);
        }
        findings.branches();
        if (passed == remaining.size()) {
            remaining.add(next.size() - 1);
        }
        return next.get(remaining.get(passed++));
    }

    /** Ends a path on which the function throws. No method on a path has a handler. */
    private static final class PathThrowsException extends RuntimeException {
        private static final long serialVersionUID = 1;

        PathThrowsException() {
            super(null, null, false, false);
        }
    }
}
