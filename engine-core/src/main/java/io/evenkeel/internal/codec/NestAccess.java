package io.evenkeel.internal.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.Optional;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Finds lookups that may define nestmates of a program's classes. Such a lookup has to come from the class's own module, and each
 * class loader has its own unnamed one. So a small class is added to the package, whose private method returns its lookup. Thread-safe.
 */
final class NestAccess {
    private static final String ANCHOR = "Evenkeel$Lookup";
    private static final MethodType LOOKUP = MethodType.methodType(Lookup.class);

    private static final ClassValue<Optional<Lookup>> LOOKUPS = new ClassValue<>() {
        @Override
        protected Optional<Lookup> computeValue(Class<?> type) {
            try {
                return type.getModule().isNamed()
                                || type.isHidden()
                                || Class.forName(NestAccess.class.getName(), false, type.getClassLoader())
                                        != NestAccess.class
                        ? Optional.empty()
                        : Optional.of(privileged(type)).filter(Lookup::hasFullPrivilegeAccess);
            } catch (ReflectiveOperationException | LinkageError | SecurityException e) {
                return Optional.empty();
            }
        }
    };

    private NestAccess() {}

    /** Returns a lookup with full access to a class; empty if there is none, or if its loader does not see the engine's classes. */
    static Optional<Lookup> of(Class<?> type) {
        return LOOKUPS.get(type);
    }

    /** Returns the internal name of a class in the package of another one. */
    static String nameBeside(Class<?> type, String simpleName) {
        return type.getPackageName().isEmpty()
                ? simpleName
                : type.getPackageName().replace('.', '/') + '/' + simpleName;
    }

    private static Lookup privileged(Class<?> type) throws ReflectiveOperationException {
        Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
        if (lookup.hasFullPrivilegeAccess()) {
            return lookup;
        }
        Method own = anchor(lookup).getDeclaredMethod("lookup");
        own.setAccessible(true);
        return MethodHandles.privateLookupIn(type, (Lookup) own.invoke(null));
    }

    private static Class<?> anchor(Lookup lookup) throws ReflectiveOperationException {
        String name = nameBeside(lookup.lookupClass(), ANCHOR);
        ClassWriter anchor = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        anchor.visit(
                Opcodes.V17,
                Opcodes.ACC_FINAL | Opcodes.ACC_SYNTHETIC,
                name,
                null,
                Type.getInternalName(Object.class),
                null);
        MethodVisitor code = anchor.visitMethod(
                Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC, "lookup", LOOKUP.toMethodDescriptorString(), null, null);
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                Type.getInternalName(MethodHandles.class),
                "lookup",
                LOOKUP.toMethodDescriptorString(),
                false);
        code.visitInsn(Opcodes.ARETURN);
        code.visitMaxs(0, 0);
        try {
            return lookup.defineClass(anchor.toByteArray());
        } catch (LinkageError e) {
            // It has been defined for another class of the package. Asking first could make the loader search the
            // network.
            return lookup.findClass(name.replace('/', '.'));
        }
    }
}
