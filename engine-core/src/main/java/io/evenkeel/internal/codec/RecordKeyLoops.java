package io.evenkeel.internal.codec;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.List;

/**
 * Hashes and compares the components of one record class. Each record class gets its own subclass, in which the handles
 * of the first components are constants, so that the JIT compiler inlines the reads. Stateless.
 */
abstract class RecordKeyLoops {

    RecordKeyLoops() {}

    /**
     * Returns the loops of a record class.
     *
     * @param hashes map a record to a number that is equal for equal components
     * @param equalities test whether a component is equal in two records
     */
    static RecordKeyLoops of(List<MethodHandle> hashes, List<MethodHandle> equalities) {
        return TemplateClass.instance(MethodHandles.lookup(), Template.class, List.of(hashes, equalities));
    }

    /** Returns the hash of a record, seeded with the hash of its class. */
    abstract long hash(long seed, Object value);

    /** Returns whether two records of the class are equal. */
    abstract boolean equal(Object value, Object other);

    /** The template that is copied for each record class. */
    static final class Template extends RecordKeyLoops {

        private static final int CONSTANTS = 6;
        private static final List<?> HASHES = TemplateClass.constant(MethodHandles.lookup(), 0, List.class);
        private static final List<?> EQUALITIES = TemplateClass.constant(MethodHandles.lookup(), 1, List.class);
        private static final int COUNT = HASHES.size();
        private static final MethodHandle HASH0 = handle(0, 0);
        private static final MethodHandle HASH1 = handle(0, 1);
        private static final MethodHandle HASH2 = handle(0, 2);
        private static final MethodHandle HASH3 = handle(0, 3);
        private static final MethodHandle HASH4 = handle(0, 4);
        private static final MethodHandle HASH5 = handle(0, 5);
        private static final MethodHandle EQUAL0 = handle(1, 0);
        private static final MethodHandle EQUAL1 = handle(1, 1);
        private static final MethodHandle EQUAL2 = handle(1, 2);
        private static final MethodHandle EQUAL3 = handle(1, 3);
        private static final MethodHandle EQUAL4 = handle(1, 4);
        private static final MethodHandle EQUAL5 = handle(1, 5);

        /** The handle of a component that does not exist is never called. */
        private static MethodHandle handle(int list, int place) {
            List<?> handles = list == 0 ? HASHES : EQUALITIES;
            return COUNT == 0
                    ? MethodHandles.identity(Object.class)
                    : (MethodHandle) handles.get(Math.min(place, COUNT - 1));
        }

        @Override
        long hash(long seed, Object value) {
            long hash = seed;
            try {
                if (COUNT > 0) {
                    hash = StructuralHash.step(hash, (long) HASH0.invokeExact(value));
                }
                if (COUNT > 1) {
                    hash = StructuralHash.step(hash, (long) HASH1.invokeExact(value));
                }
                if (COUNT > 2) {
                    hash = StructuralHash.step(hash, (long) HASH2.invokeExact(value));
                }
                if (COUNT > 3) {
                    hash = StructuralHash.step(hash, (long) HASH3.invokeExact(value));
                }
                if (COUNT > 4) {
                    hash = StructuralHash.step(hash, (long) HASH4.invokeExact(value));
                }
                if (COUNT > 5) {
                    hash = StructuralHash.step(hash, (long) HASH5.invokeExact(value));
                }
                for (int i = CONSTANTS; i < COUNT; i++) {
                    hash = StructuralHash.step(hash, (long) ((MethodHandle) HASHES.get(i)).invokeExact(value));
                }
            } catch (RuntimeException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
            return StructuralHash.finish(hash);
        }

        @Override
        boolean equal(Object value, Object other) {
            try {
                boolean areEqual = (COUNT <= 0 || (boolean) EQUAL0.invokeExact(value, other))
                        && (COUNT <= 1 || (boolean) EQUAL1.invokeExact(value, other))
                        && (COUNT <= 2 || (boolean) EQUAL2.invokeExact(value, other))
                        && (COUNT <= 3 || (boolean) EQUAL3.invokeExact(value, other))
                        && (COUNT <= 4 || (boolean) EQUAL4.invokeExact(value, other))
                        && (COUNT <= 5 || (boolean) EQUAL5.invokeExact(value, other));
                for (int i = CONSTANTS; areEqual && i < COUNT; i++) {
                    areEqual = (boolean) ((MethodHandle) EQUALITIES.get(i)).invokeExact(value, other);
                }
                return areEqual;
            } catch (RuntimeException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
