package io.evenkeel.internal.codec;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Objects;

/**
 * Copies a template class with constants of its own. The JIT compiler sees them as constants, so it inlines their code
 * into the template's loops. Stateless.
 */
public final class TemplateClass {

    private TemplateClass() {}

    /**
     * Returns an instance of a copy of the template, which must have a no-argument constructor.
     *
     * @param lookup of the template's package
     */
    public static <T> T instance(MethodHandles.Lookup lookup, Class<? extends T> template, List<Object> constants) {
        String file = template.getName().substring(template.getPackageName().length() + 1) + ".class";
        try (InputStream code = template.getResourceAsStream(file)) {
            byte[] bytes = Objects.requireNonNull(code, "the class file of the template is missing")
                    .readAllBytes();
            @SuppressWarnings("unchecked") // a copy has the same supertype as its template
            T copy = (T) instance(lookup, bytes, constants);
            return copy;
        } catch (IOException e) {
            throw new LinkageError("cannot read " + template.getName(), e);
        }
    }

    /** Defines a class file with constants, and returns an instance of it. */
    public static Object instance(MethodHandles.Lookup lookup, byte[] classFile, List<Object> constants) {
        try {
            MethodHandles.Lookup defined = lookup.defineHiddenClassWithClassData(classFile, constants, true);
            return defined.findConstructor(defined.lookupClass(), MethodType.methodType(void.class))
                    .invoke();
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new LinkageError("cannot define a class for " + lookup, e);
        }
    }

    /** Returns the constant at an index; called by a copy of a template with its own lookup. */
    public static <T> T constant(MethodHandles.Lookup copy, int place, Class<T> type) {
        try {
            return MethodHandles.classDataAt(copy, "_", type, place);
        } catch (IllegalAccessException e) {
            throw new LinkageError("a copy of a template has no constants", e);
        }
    }
}
