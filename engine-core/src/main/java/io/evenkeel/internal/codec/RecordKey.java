package io.evenkeel.internal.codec;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * Hashes and compares records with compiler-generated equality as keys, by their components. Primitive components are
 * not boxed. Immutable.
 */
final class RecordKey extends KeyShape {

    private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

    private final RecordShape shape;
    private final long seed;
    private final RecordKeyLoops loops;

    RecordKey(RecordShape shape) {
        this.shape = shape;
        this.seed = StructuralHash.ofRecord(shape.type());
        this.loops = RecordKeyLoops.of(
                shape.components().stream().map(RecordKey::hash).toList(),
                shape.components().stream().map(RecordKey::equality).toList());
    }

    /** Returns a handle that maps a record to a number that is equal for equal components. */
    private static MethodHandle hash(RecordShape.Component component) {
        Class<?> type = component.type();
        MethodHandle number;
        if (!type.isPrimitive()) {
            number = find(StructuralHash.class, "hash", MethodType.methodType(long.class, Object.class));
        } else if (type == double.class || type == float.class) {
            number = find(StructuralHash.class, "bits", MethodType.methodType(long.class, double.class));
        } else if (type == boolean.class) {
            number = find(StructuralHash.class, "bits", MethodType.methodType(long.class, boolean.class));
        } else {
            number = MethodHandles.identity(long.class);
        }
        Class<?> argument = type.isPrimitive() ? type : Object.class;
        return MethodHandles.filterArguments(
                number.asType(MethodType.methodType(long.class, argument)), 0, component.getter());
    }

    /** Returns a handle that tests whether a component is equal in two records. */
    private static MethodHandle equality(RecordShape.Component component) {
        if (component.type().isPrimitive()) {
            MethodHandle same =
                    find(RecordKey.class, "same", MethodType.methodType(boolean.class, long.class, long.class));
            return MethodHandles.filterArguments(same, 0, hash(component), hash(component));
        }
        MethodHandle equal = find(
                StructuralEquality.class, "equals", MethodType.methodType(boolean.class, Object.class, Object.class));
        return MethodHandles.filterArguments(equal, 0, component.getter(), component.getter());
    }

    private static MethodHandle find(Class<?> owner, String name, MethodType type) {
        try {
            return LOOKUP.findStatic(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }

    @SuppressWarnings("UnusedMethod") // looked up by name
    private static boolean same(long left, long right) {
        return left == right;
    }

    @Override
    long hash(Object value) {
        return loops.hash(seed, value);
    }

    @Override
    boolean equal(Object value, Object other) {
        return other.getClass() == shape.type() && loops.equal(value, other);
    }

    @Override
    void check(Object value) {
        try {
            for (RecordShape.Component component : shape.components()) {
                if (!component.type().isPrimitive()) {
                    StructuralEquality.check((Object) component.getter().invokeExact(value));
                }
            }
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
