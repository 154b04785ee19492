package io.evenkeel.internal.column;

import io.evenkeel.internal.codec.MethodCode;
import io.evenkeel.internal.codec.MethodCode.Instruction;
import io.evenkeel.internal.column.Given.Exactly;
import io.evenkeel.internal.column.Given.Other;
import io.evenkeel.internal.column.Given.Part;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Tells what a function that adds a value to an accumulator looks at of the value. Methods of the accumulator are looked into where
 * it is certain which ones they are: its class is final, or it is made by a constructor and always handed back. Stateless.
 */
public final class AddedReads {

    private AddedReads() {}

    /** Where accumulators may be of any class. */
    public static PartsRead of(Object add) {
        return of(add, new Other());
    }

    /** Where each accumulator begins as what a supplier gives. */
    public static PartsRead of(Object add, Object zero) {
        return of(add, made(zero).<Given>map(Exactly::new).orElseGet(Other::new));
    }

    private static PartsRead of(Object add, Given first) {
        SerializedLambda lambda = FunctionKey.lambda(add).orElse(null);
        if (lambda == null) {
            return PartsRead.ALL;
        }
        ClassLoader loader = add.getClass().getClassLoader();
        if (lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeVirtual && lambda.getCapturedArgCount() == 0) {
            Instruction call = new Instruction(
                    Opcodes.INVOKEVIRTUAL,
                    lambda.getImplClass(),
                    lambda.getImplMethodName(),
                    lambda.getImplMethodSignature(),
                    -1,
                    false);
            return CalledCode.of(call, loader, givesItself(call, loader, first) ? first : new Other())
                    .map(called -> new FunctionCode(called.instructions(), Map.of(1, Part.ALL), loader, 0).reads())
                    .orElse(FunctionReads.ALL)
                    .read(PartsRead.ALL);
        }
        boolean staysFirst = lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeStatic
                && lambda.getCapturedArgCount() == 0
                && ComponentReads.code(lambda, loader)
                        .filter(code -> givesFirst(code.instructions(), call -> givesItself(call, loader, first)))
                        .isPresent();
        return FunctionReads.of(lambda, loader, 0, List.of(staysFirst ? first : new Other(), Part.ALL))
                .read(PartsRead.ALL);
    }

    /** The class whose constructor a supplier calls, if it does nothing else. */
    private static Optional<Class<?>> made(Object zero) {
        ClassLoader loader = zero.getClass().getClassLoader();
        return FunctionKey.lambda(zero)
                .flatMap(lambda -> switch (lambda.getImplMethodKind()) {
                    case MethodHandleInfo.REF_newInvokeSpecial -> Optional.of(lambda.getImplClass());
                    case MethodHandleInfo.REF_invokeStatic ->
                        ComponentReads.code(lambda, loader).flatMap(code -> made(code.instructions()));
                    default -> Optional.empty();
                })
                .flatMap(owner -> MethodCode.named(owner, loader));
    }

    private static Optional<String> made(List<Instruction> code) {
        boolean isLine = code.size() > 2 && code.stream().noneMatch(Instruction::isTarget);
        return isLine
                        && code.get(code.size() - 1).opcode() == Opcodes.ARETURN
                        && code.get(code.size() - 2).name().equals("<init>")
                ? Optional.of(code.get(code.size() - 2).owner())
                : Optional.empty();
    }

    /** Whether a method that takes one value gives the object that it is called on. */
    private static boolean givesItself(Instruction call, @Nullable ClassLoader loader, Given object) {
        return call.opcode() == Opcodes.INVOKEVIRTUAL
                && Type.getArgumentCount(call.type()) == 1
                && CalledCode.of(call, loader, object)
                        .filter(called -> givesFirst(called.instructions(), inner -> false))
                        .isPresent();
    }

    /** Whether code gives its first variable, as it came: itself, or by a method of it that gets the second one and gives it back. */
    private static boolean givesFirst(List<Instruction> code, Predicate<Instruction> givesItself) {
        for (int i = 0; i < code.size(); i++) {
            Instruction next = code.get(i);
            if (next.variable() == 0 && next.opcode() != Opcodes.ALOAD) {
                return false;
            } else if (next.opcode() == Opcodes.ARETURN) {
                int load = i >= 3 && isLoad(code.get(i - 2), 1) && givesItself.test(code.get(i - 1)) ? i - 3 : i - 1;
                if (!isLoad(code.get(load), 0)
                        || code.subList(load + 1, i + 1).stream().anyMatch(Instruction::isTarget)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean isLoad(Instruction next, int variable) {
        return next.opcode() == Opcodes.ALOAD && next.variable() == variable;
    }
}
