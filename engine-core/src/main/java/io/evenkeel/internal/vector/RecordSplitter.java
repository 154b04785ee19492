package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.RecordCode;
import io.evenkeel.internal.codec.RecordShape;
import java.lang.invoke.MethodType;
import java.util.List;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Passes each component of a record to its {@link ColumnWriter}. One subclass is generated per record class, so fields are read
 * directly, primitives are not boxed, and the JIT profiles each component's call on its own. Stateless.
 */
public abstract class RecordSplitter {

    private static final String WRITER = Type.getInternalName(ColumnWriter.class);

    private static final ClassValue<RecordSplitter> SPLITTERS = new ClassValue<>() {
        @Override
        protected RecordSplitter computeValue(Class<?> type) {
            return generate(RecordShape.of(type));
        }
    };

    protected RecordSplitter() {}

    static RecordSplitter of(Class<?> recordClass) {
        return SPLITTERS.get(recordClass);
    }

    /** Writes the components, and returns the sum of what {@link ColumnWriter#write} returned for them. */
    public abstract long split(Object record, ColumnWriter[] writers, int position);

    private static RecordSplitter generate(RecordShape shape) {
        RecordCode generated = new RecordCode(RecordSplitter.class, List.of(shape));
        MethodType split = MethodType.methodType(long.class, Object.class, ColumnWriter[].class, int.class);
        generated.method("split", split, method -> {
            method.visitInsn(Opcodes.LCONST_0);
            generated.repeat(method, long.class, shape.components().size(), (code, i) -> {
                Class<?> type = shape.components().get(i).type();
                code.visitVarInsn(Opcodes.ALOAD, 2);
                code.visitLdcInsn(i);
                code.visitInsn(Opcodes.AALOAD);
                generated.loadComponent(code, shape, i, 1);
                if (type.isPrimitive()) {
                    toWord(code, type);
                    code.visitVarInsn(Opcodes.ILOAD, 3);
                    code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, WRITER, "writeWord", "(JI)V", false);
                } else {
                    code.visitVarInsn(Opcodes.ILOAD, 3);
                    code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, WRITER, "write", "(Ljava/lang/Object;I)J", false);
                    code.visitInsn(Opcodes.LADD);
                }
            });
            method.visitInsn(Opcodes.LRETURN);
        });
        return (RecordSplitter) generated.instance();
    }

    private static void toWord(MethodVisitor code, Class<?> type) {
        if (type == double.class) {
            code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/Double", "doubleToLongBits", "(D)J", false);
        } else if (type == float.class) {
            code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/Float", "floatToIntBits", "(F)I", false);
            code.visitInsn(Opcodes.I2L);
        } else if (type != long.class) {
            code.visitInsn(Opcodes.I2L);
        }
    }
}
