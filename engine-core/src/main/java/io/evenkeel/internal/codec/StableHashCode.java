package io.evenkeel.internal.codec;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.math.MathContext;
import java.text.AttributedCharacterIterator;
import java.time.Period;
import java.time.chrono.ChronoPeriod;
import java.time.chrono.Chronology;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes what {@code hashCode} would return if enum constants, classes and currencies were hashed by name. Their own hash codes differ between
 * JVMs, which would send equal keys to different partitions. For a value that hashes none, the result is its {@code hashCode}, on
 * which stored buckets depend. Thread-safe.
 */
final class StableHashCode {

    /** @param isFollowed whether the code of a user class is known to hash no enum constant by identity */
    private record Hasher(ToIntFunction<Object> function, boolean isFollowed) {}

    private static final ClassValue<Hasher> HASHERS = new ClassValue<>() {
        @Override
        protected Hasher computeValue(Class<?> type) {
            Hasher hasher = choose(type);
            return ExecutorKeys.areChecked() && !isHashedByContract(type)
                    ? new Hasher(
                            ExecutorKeys.checking(type, hasher.isFollowed(), hasher.function()), hasher.isFollowed())
                    : hasher;
        }
    };

    /** The types of the JDK whose own hash codes depend on an identity, and whose text shows their content. */
    private static final List<Class<?>> HASHED_BY_TEXT = List.of(
            MathContext.class,
            ChronoPeriod.class,
            MethodType.class,
            Type.class,
            AttributedCharacterIterator.Attribute.class,
            Character.Subset.class);

    private StableHashCode() {}

    /** Replaces {@code hashCode()} and {@code Objects.hashCode}. */
    static int of(@Nullable Object value) {
        if (value == null || value instanceof String || value instanceof Long || value instanceof Integer) {
            return Objects.hashCode(value);
        }
        return function(value.getClass()).applyAsInt(value);
    }

    /** Replaces {@code Objects.hash} and {@code Arrays.hashCode}. */
    static int ofElements(@Nullable Object @Nullable [] elements) {
        if (elements == null) {
            return 0;
        }
        int hash = 1;
        for (Object element : elements) {
            hash = 31 * hash + of(element);
        }
        return hash;
    }

    /** Replaces {@code Arrays.deepHashCode}, which Lombok generates for arrays of objects. */
    static int ofNestedElements(@Nullable Object @Nullable [] elements) {
        if (elements == null) {
            return 0;
        }
        int hash = 1;
        for (Object element : elements) {
            if (element instanceof Object[] nested) {
                hash = 31 * hash + ofNestedElements(nested);
            } else if (element != null && element.getClass().isArray()) {
                hash = 31 * hash + Arrays.deepHashCode(new Object[] {element}) - 31; // an array of any primitive type
            } else {
                hash = 31 * hash + of(element);
            }
        }
        return hash;
    }

    /** Replaces {@code System.identityHashCode}, with which singletons such as the open end of a Guava range hash themselves. */
    static int ofIdentity(@Nullable Object value) {
        if (value == null || value instanceof Enum<?> || value instanceof Class<?>) {
            return of(value);
        }
        return value.getClass().getName().hashCode();
    }

    /** Returns the function for values of exactly this class. */
    static ToIntFunction<Object> function(Class<?> type) {
        return HASHERS.get(type).function();
    }

    /** Returns whether the {@code hashCode} method of a user class could be followed. If not, it is called as it is. */
    static boolean isFollowed(Class<?> type) {
        return HASHERS.get(type).isFollowed();
    }

    private static Hasher choose(Class<?> type) {
        if (type.isRecord() && RecordShape.of(type).hasGeneratedEquals()) {
            List<RecordShape.Component> components = RecordShape.of(type).components();
            return new Hasher(record -> ofRecord(record, components), true);
        }
        Optional<HashCodeRewriter.Result> rewritten = HashCodeRewriter.rewrite(type);
        if (rewritten.isEmpty()) {
            return new Hasher(byContract(type), false);
        } else if (!rewritten.get().isChanged()) {
            if (Set.class.isAssignableFrom(type)) {
                return new Hasher(value -> ofSetWithStoredHash((Set<?>) value), false);
            }
            // An int field may hold a hash code that the constructor computed.
            return new Hasher(Object::hashCode, !rewritten.get().readsIntField());
        }
        MethodHandle method = rewritten.get().method().asType(MethodType.methodType(int.class, Object.class));
        return new Hasher(value -> invoke(method, value), true);
    }

    private static boolean isHashedByContract(Class<?> type) {
        return Stream.of(Enum.class, Class.class, Currency.class, List.class, Set.class, Map.class, Map.Entry.class)
                .anyMatch(contract -> contract.isAssignableFrom(type));
    }

    /** Returns the hash codes that the JDK specifies. */
    private static ToIntFunction<Object> byContract(Class<?> type) {
        if (Enum.class.isAssignableFrom(type)) {
            return value -> ((Enum<?>) value).name().hashCode();
        } else if (type == Class.class) {
            return value -> ((Class<?>) value).getName().hashCode();
        } else if (type == Currency.class) {
            return value -> ((Currency) value).getCurrencyCode().hashCode();
        } else if (ClassFiles.isJdk(type)
                && type != Period.class
                && HASHED_BY_TEXT.stream().anyMatch(listed -> listed.isAssignableFrom(type))) {
            return value -> value.toString().hashCode();
        } else if (Chronology.class.isAssignableFrom(type) && ClassFiles.isJdk(type)) {
            return value -> ((Chronology) value).getId().hashCode(); // its own hashes the class
        } else if (type == Optional.class) {
            return value -> of(((Optional<?>) value).orElse(null));
        } else if (List.class.isAssignableFrom(type)) {
            return value -> ofElements(((List<?>) value).toArray());
        } else if (Set.class.isAssignableFrom(type)) {
            return value -> sum((Set<?>) value);
        } else if (Map.class.isAssignableFrom(type)) {
            return value -> sum(((Map<?, ?>) value).entrySet());
        } else if (Map.Entry.class.isAssignableFrom(type)) {
            return value -> of(((Map.Entry<?, ?>) value).getKey()) ^ of(((Map.Entry<?, ?>) value).getValue());
        }
        return Object::hashCode;
    }

    /** Guava's immutable sets store the sum of their elements' hash codes. A set that returns something else keeps its hash. */
    private static int ofSetWithStoredHash(Set<?> set) {
        int stored = set.hashCode();
        return stored == set.stream().mapToInt(Objects::hashCode).sum() ? sum(set) : stored;
    }

    private static int sum(Set<?> elements) {
        int hash = 0;
        for (Object element : elements) {
            hash += of(element);
        }
        return hash;
    }

    private static int ofRecord(Object record, List<RecordShape.Component> components) {
        int hash = 0;
        for (RecordShape.Component component : components) {
            hash = 31 * hash + of(component.valueOf(record));
        }
        return hash;
    }

    private static int invoke(MethodHandle method, Object value) {
        try {
            return (int) method.invokeExact(value);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
