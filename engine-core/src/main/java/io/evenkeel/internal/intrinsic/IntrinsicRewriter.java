package io.evenkeel.internal.intrinsic;

import java.util.Optional;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.commons.CodeSizeEvaluator;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Turns each call of an {@link Intrinsic} in a class file into a {@link GuardedCall}. It adds no member, so reflection and the
 * default {@code serialVersionUID} are unchanged. Stateless.
 */
public final class IntrinsicRewriter {

    /** The number of bytes that {@link #takes} needs. */
    public static final int HEADER_BYTES = 8;

    private static final int METHOD_REFERENCE_TAG = 10;

    /** HotSpot only interprets a longer method ({@code HugeMethodLimit}). */
    static final int MAX_COMPILED_BYTES = 8_000;

    private IntrinsicRewriter() {}

    /**
     * Returns whether a class file is for Java 17 or later, as a program is. Most libraries are older, and are not worth
     * the time to rewrite them.
     */
    public static boolean takes(byte[] header) {
        return header.length >= HEADER_BYTES && header[HEADER_BYTES - 1] >= Opcodes.V17;
    }

    /** Returns empty if the class has no such call, or cannot be rewritten. */
    public static Optional<byte[]> rewrite(byte[] classFile) {
        try {
            ClassReader reader = new ClassReader(classFile);
            return takes(classFile) && namesIntrinsic(reader) ? Optional.of(rewrite(reader)) : Optional.empty();
        } catch (RuntimeException e) {
            return Optional.empty(); // it is damaged or newer than ASM
        }
    }

    private static boolean namesIntrinsic(ClassReader reader) {
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int item = 1; item < reader.getItemCount(); item++) {
            int at = reader.getItem(item);
            if (at > 0 && reader.readByte(at - 1) == METHOD_REFERENCE_TAG) {
                int member = reader.getItem(reader.readUnsignedShort(at + 2));
                String name = reader.readUTF8(member, buffer);
                if (Intrinsic.of(reader.readClass(at, buffer), name, reader.readUTF8(member + 2, buffer)) != null) {
                    return true;
                }
            }
        }
        return false;
    }

    private static byte[] rewrite(ClassReader reader) {
        ClassNode type = new ClassNode();
        reader.accept(type, ClassReader.EXPAND_FRAMES);
        type.methods.forEach(IntrinsicRewriter::guardCalls);
        ClassWriter writer = new ClassWriter(reader, 0);
        type.accept(new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                MethodVisitor output = super.visitMethod(access, name, descriptor, signature, exceptions);
                return new AnalyzerAdapter(type.name, access, name, descriptor, output);
            }
        });
        return writer.toByteArray();
    }

    private static void guardCalls(MethodNode method) {
        CodeSizeEvaluator size = new CodeSizeEvaluator(null);
        method.instructions.accept(size);
        int room = MAX_COMPILED_BYTES - size.getMaxSize();
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof MethodInsnNode call) {
                Intrinsic intrinsic = Intrinsic.of(call.owner, call.name, call.desc);
                if (intrinsic != null
                        && room >= GuardedCall.MAX_ADDED_BYTES
                        && (intrinsic != Intrinsic.FORMATTER || isConsumedByJdk(call))) {
                    room -= GuardedCall.MAX_ADDED_BYTES;
                    method.instructions.set(call, new GuardedCall(call, intrinsic));
                }
            }
        }
    }

    /** Returns whether a new formatter goes straight to a date or time class, so that its identity cannot be observed. */
    private static boolean isConsumedByJdk(MethodInsnNode factory) {
        AbstractInsnNode next = factory.getNext();
        while (next != null && next.getOpcode() < 0) {
            next = next.getNext();
        }
        return next instanceof MethodInsnNode call
                && call.owner.matches("java/time/\\w+")
                && !call.itf
                && call.desc.contains("/DateTimeFormatter;)");
    }
}
