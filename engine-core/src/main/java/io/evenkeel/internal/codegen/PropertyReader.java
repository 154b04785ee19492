package io.evenkeel.internal.codegen;

import io.evenkeel.internal.codec.RecordCode;
import io.evenkeel.internal.lambda.ClassScopedCache;
import io.evenkeel.internal.record.Property;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Generated code that reads some properties of a row object without reflection. Stateless. */
public abstract class PropertyReader {
    /** The JVM would not compile a much longer method. */
    private static final int MAX_PROPERTIES = 256;

    private static final MethodType GETTER = MethodType.methodType(Object.class, Object.class);
    private static final ClassScopedCache<Optional<PropertyReader>> READERS = new ClassScopedCache<>();

    protected PropertyReader() {}

    /** Stores what {@link Property#getDeclared} returns for each property. */
    public abstract void read(Object row, @Nullable Object[] into);

    /** Returns the reader for rows of exactly this class; empty unless they have the properties, and reading these cannot fail. */
    public static Optional<PropertyReader> of(Class<?> type, List<Property> properties) {
        if (properties.size() > MAX_PROPERTIES || !properties.stream().allMatch(property -> property.isOf(type))) {
            return Optional.empty();
        }
        return READERS.get(
                List.of(type, properties.stream().map(Property::name).toList()),
                () -> properties.stream().allMatch(Property::hasPlainAccessors)
                        ? Optional.of(generate(properties))
                        : Optional.empty());
    }

    private static PropertyReader generate(List<Property> properties) {
        RecordCode generated = new RecordCode(PropertyReader.class);
        generated.method("read", MethodType.methodType(void.class, Object.class, Object[].class), code -> {
            for (int i = 0; i < properties.size(); i++) {
                code.visitVarInsn(Opcodes.ALOAD, 2);
                code.visitIntInsn(Opcodes.SIPUSH, i);
                generated.load(code, properties.get(i).getter().asType(GETTER), MethodHandle.class);
                code.visitVarInsn(Opcodes.ALOAD, 1);
                code.visitMethodInsn(
                        Opcodes.INVOKEVIRTUAL,
                        Type.getInternalName(MethodHandle.class),
                        "invokeExact",
                        GETTER.toMethodDescriptorString(),
                        false);
                code.visitInsn(Opcodes.AASTORE);
            }
            code.visitInsn(Opcodes.RETURN);
        });
        return (PropertyReader) generated.instance();
    }
}
