package io.evenkeel.internal.codegen;

import io.evenkeel.internal.codec.RecordCode;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.ClassScopedCache;
import io.evenkeel.internal.record.Property;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Generated code that reads some properties of a row object without reflection. Stateless. */
public abstract class PropertyReader {
    /** Each takes a constant of the generated class. */
    private static final int MAX_PROPERTIES = 1_024;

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
                () -> properties.stream().allMatch(Property::hasPlainGetter)
                        ? Optional.of(generate(type, properties))
                        : Optional.empty());
    }

    private static PropertyReader generate(Class<?> type, List<Property> properties) {
        RecordShape shape = RecordShape.isPlain(type) || RecordShape.isPlainBean(type) ? RecordShape.of(type) : null;
        RecordCode generated = new RecordCode(PropertyReader.class, shape == null ? List.of() : List.of(shape));
        generated.method("read", MethodType.methodType(void.class, Object.class, Object[].class), method -> {
            generated.repeat(method, void.class, properties.size(), (code, i) -> {
                code.visitVarInsn(Opcodes.ALOAD, 2);
                code.visitIntInsn(Opcodes.SIPUSH, i);
                if (shape == null) {
                    generated.invoke(
                            code, properties.get(i).getter().asType(GETTER), () -> code.visitVarInsn(Opcodes.ALOAD, 1));
                } else {
                    generated.loadComponent(
                            code, shape, shape.indexOf(properties.get(i).fieldName()), 1);
                    RecordCode.box(code, properties.get(i).declaredClass());
                }
                code.visitInsn(Opcodes.AASTORE);
            });
            method.visitInsn(Opcodes.RETURN);
        });
        return (PropertyReader) generated.instance();
    }
}
