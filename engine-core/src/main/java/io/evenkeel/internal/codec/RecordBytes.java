package io.evenkeel.internal.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Locale;
import java.util.function.ObjIntConsumer;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Writes and reads the components of one record class in order. A subclass is generated for each record class and set
 * of component codecs, in which the codecs are constants. Stateless.
 */
public abstract class RecordBytes {

    private static final String CODEC = Type.getInternalName(Codec.class);
    private static final String PRIMITIVES = Type.getInternalName(Primitives.class);

    protected RecordBytes() {}

    /** Writes the components of a record of the class. */
    public abstract void write(Object row, ByteWriter out);

    /** Reads the components and returns a record of them. Propagates the constructor's exceptions. */
    public abstract Object read(ByteReader in) throws Throwable;

    /** Returns the generated implementation for a record class, which must have at least one component. */
    static RecordBytes of(RecordShape shape, List<RecordCodec.Part> parts, boolean isForFiles) {
        RecordCode made = new RecordCode(RecordBytes.class, List.of(shape));
        made.method("write", MethodType.methodType(void.class, Object.class, ByteWriter.class), method -> {
            made.repeat(method, void.class, parts.size(), (code, i) -> {
                Codec<Object> codec = parts.get(i).codec();
                if (codec != null) {
                    made.load(code, codec, Codec.class);
                }
                made.loadComponent(code, shape, i, 1);
                code.visitVarInsn(Opcodes.ALOAD, 2);
                if (codec == null) {
                    Class<?> type = parts.get(i).component().type();
                    primitive(code, "write", type, MethodType.methodType(void.class, type, ByteWriter.class));
                } else {
                    codec(code, "write", MethodType.methodType(void.class, Object.class, ByteWriter.class));
                }
            });
            method.visitInsn(Opcodes.RETURN);
        });
        made.method("read", MethodType.methodType(Object.class, ByteReader.class), method -> {
            ObjIntConsumer<MethodVisitor> components = (code, component) -> {
                Codec<Object> codec = parts.get(component).codec();
                if (codec != null) {
                    made.load(code, codec, Codec.class);
                }
                code.visitVarInsn(Opcodes.ALOAD, 1);
                Class<?> type = RecordCode.argument(shape, component);
                if (codec == null) {
                    primitive(code, "read", type, MethodType.methodType(type, ByteReader.class));
                } else {
                    codec(code, "read", MethodType.methodType(Object.class, ByteReader.class));
                    code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(type));
                }
            };
            if (shape.type().isRecord()) {
                made.makeRecord(
                        method,
                        shape,
                        isForFiles ? RecordConstructors.lenient(shape) : RecordConstructors.checked(shape),
                        components);
            } else {
                made.invoke(
                        method,
                        RecordConstructors.resolving(shape.type(), MethodHandles.identity(Object.class)),
                        () -> made.makeRecord(method, shape, components));
            }
            method.visitInsn(Opcodes.ARETURN);
        });
        return (RecordBytes) made.instance();
    }

    private static void codec(MethodVisitor code, String name, MethodType type) {
        code.visitMethodInsn(Opcodes.INVOKEINTERFACE, CODEC, name, type.toMethodDescriptorString(), true);
    }

    private static void primitive(MethodVisitor code, String verb, Class<?> component, MethodType type) {
        String name = component.getName();
        String method = verb + name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, PRIMITIVES, method, type.toMethodDescriptorString(), false);
    }
}
