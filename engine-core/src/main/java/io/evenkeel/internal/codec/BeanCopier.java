package io.evenkeel.internal.codec;

import java.lang.invoke.MethodType;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Generated code that makes a shallow copy of a {@linkplain RecordShape#isPlainBean plain bean}. Stateless. */
public abstract class BeanCopier {
    private static final ClassValue<BeanCopier> COPIERS = new ClassValue<>() {
        @Override
        protected BeanCopier computeValue(Class<?> type) {
            RecordShape shape = RecordShape.of(type);
            RecordCode generated = new RecordCode(BeanCopier.class, List.of(shape));
            generated.method("copy", MethodType.methodType(Object.class, Object.class), method -> {
                generated.makeRecord(method, shape, (code, i) -> {
                    generated.loadComponent(code, shape, i, 1);
                    Class<?> argument = RecordCode.argument(shape, i);
                    if (!argument.isPrimitive()) {
                        code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(argument));
                    }
                });
                method.visitInsn(Opcodes.ARETURN);
            });
            return (BeanCopier) generated.instance();
        }
    };

    protected BeanCopier() {}

    static BeanCopier of(Class<?> type) {
        return COPIERS.get(type);
    }

    public abstract Object copy(Object bean);
}
