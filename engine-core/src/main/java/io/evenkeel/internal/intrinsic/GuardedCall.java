package io.evenkeel.internal.intrinsic;

import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * A call of the JDK that is preceded by its {@link IntrinsicCallSite}:
 *
 * <pre>
 * result = site.call(first, second, third);
 * result != null ? result : first.method(second, third)
 * </pre>
 *
 * <p>The original call stays in place with its operands, so it throws the same exceptions, with the same messages and stack
 * traces. The instruction can only be passed to an {@link AnalyzerAdapter}, which supplies its stack map frames. Confined to
 * one thread.
 */
final class GuardedCall extends MethodInsnNode {

    /** An upper bound for the bytecode around the call. */
    static final int MAX_ADDED_BYTES = 48;

    private static final String SITE = Type.getInternalName(IntrinsicCallSite.class);

    private static final int SITE_ARGUMENTS = 3;

    private static final Handle BOOTSTRAP = new Handle(
            Opcodes.H_INVOKESTATIC,
            SITE,
            "bootstrap",
            MethodType.methodType(CallSite.class, MethodHandles.Lookup.class, String.class, MethodType.class)
                    .toMethodDescriptorString(),
            false);

    private final Intrinsic intrinsic;

    GuardedCall(MethodInsnNode call, Intrinsic intrinsic) {
        super(call.getOpcode(), call.owner, call.name, call.desc, call.itf);
        this.intrinsic = intrinsic;
    }

    @Override
    public void accept(MethodVisitor visitor) {
        AnalyzerAdapter code = (AnalyzerAdapter) visitor;
        Type[] parameters = Type.getArgumentTypes(desc);
        int arguments = parameters.length + (getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1);
        // No instruction duplicates three values, so the third waits in a free local variable.
        Type third = arguments == SITE_ARGUMENTS ? parameters[parameters.length - 1] : null;
        int local = code.locals.size();
        if (third != null) {
            code.visitVarInsn(third.getOpcode(Opcodes.ISTORE), local);
        }
        callSite(code, arguments, third, local);

        Label original = new Label();
        Label end = new Label();
        code.visitInsn(Opcodes.DUP);
        code.visitJumpInsn(Opcodes.IFNULL, original);
        Object[] locals = frameTypes(code.locals);
        Object[] stack = frameTypes(code.stack);
        dropArguments(code, arguments);
        cast(code, Type.getReturnType(desc));
        code.visitJumpInsn(Opcodes.GOTO, end);

        startBlock(code, original, locals, stack);
        code.visitInsn(Opcodes.POP);
        if (third != null) {
            code.visitVarInsn(third.getOpcode(Opcodes.ILOAD), local);
        }
        super.accept(code);
        startBlock(code, end, locals, frameTypes(code.stack));
        code.visitInsn(Opcodes.NOP); // the next instruction may have a frame of its own
    }

    private void callSite(AnalyzerAdapter code, int arguments, @Nullable Type third, int local) {
        code.visitInsn(arguments == 1 ? Opcodes.DUP : Opcodes.DUP2);
        if (third != null) {
            code.visitVarInsn(third.getOpcode(Opcodes.ILOAD), local);
        }
        if (Type.INT_TYPE.equals(third)) {
            code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/Integer", "valueOf", "(I)Ljava/lang/Integer;", false);
        }
        for (int i = arguments; i < SITE_ARGUMENTS; i++) {
            code.visitFieldInsn(Opcodes.GETSTATIC, SITE, "ABSENT", Type.getDescriptor(Object.class));
        }
        code.visitInvokeDynamicInsn(
                intrinsic.name(), MethodType.genericMethodType(SITE_ARGUMENTS).toMethodDescriptorString(), BOOTSTRAP);
    }

    /** Removes the one or two values below the result. */
    private static void dropArguments(AnalyzerAdapter code, int arguments) {
        code.visitInsn(arguments == 1 ? Opcodes.SWAP : Opcodes.DUP_X2);
        code.visitInsn(Opcodes.POP);
        if (arguments > 1) {
            code.visitInsn(Opcodes.POP2);
        }
    }

    private static void cast(AnalyzerAdapter code, Type result) {
        if (result.equals(Type.BOOLEAN_TYPE)) {
            code.visitTypeInsn(Opcodes.CHECKCAST, "java/lang/Boolean");
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, "java/lang/Boolean", "booleanValue", "()Z", false);
        } else {
            code.visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
        }
    }

    private static void startBlock(AnalyzerAdapter code, Label label, Object[] locals, Object[] stack) {
        code.visitLabel(label);
        code.visitFrame(Opcodes.F_NEW, locals.length, locals, stack.length, stack);
    }

    /** A long or a double has two slots, but one type in a frame. */
    private static Object[] frameTypes(List<Object> slots) {
        List<Object> types = new ArrayList<>();
        for (int slot = 0; slot < slots.size(); ) {
            Object type = slots.get(slot);
            types.add(type);
            slot += Opcodes.LONG.equals(type) || Opcodes.DOUBLE.equals(type) ? 2 : 1;
        }
        return types.toArray();
    }
}
