package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.util.Optional;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/**
 * The method that a lambda or method reference calls. Immutable.
 *
 * @param kind the reference kind, as in {@link MethodHandleInfo}
 * @param instantiated the type of the interface method, with the type arguments of this lambda
 */
public record LambdaTarget(int kind, Class<?> owner, String name, MethodType type, MethodType instantiated) {

    /** @param context the class whose loader resolves the names */
    static LambdaTarget of(SerializedLambda lambda, Class<?> context) {
        return new LambdaTarget(
                lambda.getImplMethodKind(),
                ClassFiles.load(lambda.getImplClass(), context),
                lambda.getImplMethodName(),
                ClassFiles.methodType(lambda.getImplMethodSignature(), context),
                ClassFiles.methodType(lambda.getInstantiatedMethodType(), context));
    }

    /** Returns the target of an instruction that creates a lambda which is not serializable; otherwise empty. */
    static Optional<LambdaTarget> of(InvokeDynamicInsnNode call, Class<?> context) {
        if (!ClassFiles.isPlainLambda(call)) {
            return Optional.empty();
        }
        Handle target = (Handle) call.bsmArgs[1];
        return Optional.of(new LambdaTarget(
                target.getTag(),
                ClassFiles.load(target.getOwner(), context),
                target.getName(),
                ClassFiles.methodType(target.getDesc(), context),
                ClassFiles.methodType(((Type) call.bsmArgs[2]).getDescriptor(), context)));
    }

    boolean isConstructor() {
        return kind == MethodHandleInfo.REF_newInvokeSpecial;
    }

    /** Returns the type of an operand. The receiver is the first one, if there is any; captured values precede the others. */
    Class<?> operand(int index) {
        if (isConstructor() || kind == MethodHandleInfo.REF_invokeStatic) {
            return type.parameterType(index);
        }
        return index == 0 ? owner : type.parameterType(index - 1);
    }

    /** Returns the instruction that calls a method of this kind. */
    int opcode() {
        return switch (kind) {
            case MethodHandleInfo.REF_invokeStatic -> Opcodes.INVOKESTATIC;
            case MethodHandleInfo.REF_invokeSpecial -> Opcodes.INVOKESPECIAL;
            default -> Opcodes.INVOKEVIRTUAL;
        };
    }
}
