package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.lambda.Value.Expression;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Turns a parse whose exception the same method catches into a branch, like SQL's {@code TRY_CAST}. A string without a digit, such
 * as {@code N/A}, is certain to fail, so its path continues in the handler. The exception itself is unknown there. Stateless.
 */
final class CaughtParses {
    private CaughtParses() {}

    /** Returns the handler if an instruction is a parse that fails on a traced path, and prepares the frame; otherwise null. */
    static @Nullable AbstractInsnNode handlerOf(
            ExecutionPath path, Class<?> owner, MethodNode code, AbstractInsnNode next, Frame<Value> frame) {
        if (code.tryCatchBlocks.isEmpty() || !(next instanceof MethodInsnNode call)) {
            return null;
        }
        Class<?> thrown = exceptionOf(call);
        AbstractInsnNode handler = thrown == null ? null : handlerOf(thrown, owner, code, next);
        if (thrown == null || handler == null || !fails(path, call, frame.getStack(frame.getStackSize() - 1))) {
            return null;
        }
        frame.clearStack();
        frame.push(new Value.Computed(thrown));
        return handler;
    }

    private static @Nullable Class<?> exceptionOf(MethodInsnNode call) {
        return switch (call.owner + '.' + call.name + call.desc.substring(0, call.desc.indexOf(')') + 1)) {
            case "java/lang/Integer.parseInt(Ljava/lang/String;)",
                    "java/lang/Integer.valueOf(Ljava/lang/String;)",
                    "java/lang/Long.parseLong(Ljava/lang/String;)",
                    "java/lang/Long.valueOf(Ljava/lang/String;)",
                    "java/lang/Double.parseDouble(Ljava/lang/String;)",
                    "java/lang/Double.valueOf(Ljava/lang/String;)",
                    "java/math/BigDecimal.<init>(Ljava/lang/String;)" -> NumberFormatException.class;
            case "java/time/LocalDate.parse(Ljava/lang/CharSequence;)",
                    "java/time/LocalDateTime.parse(Ljava/lang/CharSequence;)",
                    "java/time/Instant.parse(Ljava/lang/CharSequence;)" -> DateTimeParseException.class;
            default -> null;
        };
    }

    /** Selects the handler as the JVM does. Returns null if there is none, or the jump to it may enter or leave a loop. */
    private static @Nullable AbstractInsnNode handlerOf(
            Class<?> thrown, Class<?> owner, MethodNode method, AbstractInsnNode call) {
        InsnList code = method.instructions;
        int index = code.indexOf(call);
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            if (code.indexOf(block.start) <= index
                    && index < code.indexOf(block.end)
                    && (block.type == null || ClassFiles.load(block.type, owner).isAssignableFrom(thrown))) {
                return runsForward(code, index, code.indexOf(block.handler)) ? block.handler : null;
            }
        }
        return null;
    }

    private static boolean runsForward(InsnList code, int from, int to) {
        for (int index = from; index < to; index++) {
            for (AbstractInsnNode target : Regions.targets(code.get(index))) {
                if (code.indexOf(target) < index) {
                    return false;
                }
            }
        }
        return from < to;
    }

    /** A null string is left to the call. */
    private static boolean fails(ExecutionPath path, MethodInsnNode call, Value string) {
        Value hasWords = new Value.Constant(call.owner.equals("java/lang/Double") ? 1 : 0, int.class);
        Value lacksNumber = string.type() != String.class
                ? null
                : Objects.requireNonNull(path.expressions)
                        .operator(Expression.LACKS_NUMBER, int.class, string, hasWords);
        return lacksNumber != null && path.holds(lacksNumber, sign -> sign != 0);
    }
}
