package io.evenkeel.internal.prelink;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntToLongFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.LongToDoubleFunction;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Lambdas and records of every shape. The results are JDK values, so that those of two class loaders can be compared. */
public final class CallSites extends ArrayList<String> implements Supplier<List<Object>> {

    private final int offset = 7;

    private record Primitives(boolean z, byte b, char c, short s, int i, long j, float f, double d) {}

    private record References(
            @Nullable String name, @Nullable Primitives nested) {}

    private record Empty() {}

    private interface WithDefault {
        private String secret() {
            return "private";
        }

        default Supplier<String> supplier() {
            return this::secret;
        }
    }

    private final class Inner implements WithDefault {
        LongSupplier adding(long first, double second, byte third) {
            return () -> offset + first + (long) second + third;
        }
    }

    @Override
    public List<Object> get() {
        List<Object> results = new ArrayList<>();
        targets(results);
        conversions(results);
        failures(results);
        records(results);
        return results;
    }

    private void targets(List<Object> results) {
        Function<String, StringBuilder> constructor = StringBuilder::new;
        IntFunction<long[]> array = long[]::new;
        BiFunction<String, String, String> unbound = String::concat;
        Function<CharSequence, Integer> ofInterface = CharSequence::length;
        Function<String, List<String>> staticOfInterface = List::of;
        Function<String, String> bound = "prefix"::concat;
        Supplier<String> inherited = super::toString;
        Supplier<Inner> inner = Inner::new;
        Supplier<String> serializable = (Supplier<String> & Serializable) () -> "serializable";
        results.add(constructor.apply("a").toString());
        results.add(array.apply(3).length);
        results.add(unbound.apply("a", "b"));
        results.add(ofInterface.apply("abc"));
        results.add(staticOfInterface.apply("a"));
        results.add(bound.apply("a"));
        results.add(inherited.get());
        results.add(inner.get().adding(1L << 40, 2.5, (byte) -3).getAsLong());
        results.add(inner.get().supplier().get());
        results.add(serializable.getClass().isHidden());
        results.add(constant().equals(constant()));
    }

    private static Runnable constant() {
        return () -> {};
    }

    private static void conversions(List<Object> results) {
        IntToLongFunction intToLong = Math::abs;
        IntToDoubleFunction intToDouble = Math::sqrt;
        LongToDoubleFunction longToDouble = Math::abs;
        LongToDoubleFunction throughFloat = CallSites::half;
        IntToDoubleFunction intThroughFloat = CallSites::half;
        ToDoubleFunction<Integer> unboxedAndWidened = Math::sqrt;
        ToLongFunction<Character> character = CallSites::twice;
        ToIntFunction<Optional<Short>> genericResult = Optional::orElseThrow;
        BooleanSupplier genericBoolean = Optional.of(true)::orElseThrow;
        DoubleSupplier genericDouble = Optional.of(1.5f)::orElseThrow;
        Function<Long, Object> boxed = Long::bitCount;
        LongConsumer boxedArgument = results::add;
        LongConsumer wideResultDropped = CallSites::twice;
        results.add(intToLong.applyAsLong(-5));
        results.add(intToDouble.applyAsDouble(2));
        results.add(longToDouble.applyAsDouble(-(1L << 60) - 1));
        results.add(throughFloat.applyAsDouble((1L << 30) + 1));
        results.add(intThroughFloat.applyAsDouble((1 << 30) + 1));
        results.add(unboxedAndWidened.applyAsDouble(9));
        results.add(character.applyAsLong('\uffff'));
        results.add(genericResult.applyAsInt(Optional.of((short) -2)));
        results.add(genericBoolean.getAsBoolean());
        results.add(genericDouble.getAsDouble());
        results.add(boxed.apply(7L));
        boxedArgument.accept(11);
        wideResultDropped.accept(1);
    }

    private static float half(float value) {
        return value / 2;
    }

    private static long twice(long value) {
        return 2 * value;
    }

    @SuppressWarnings("unchecked") // passes arguments of the wrong class
    private static void failures(List<Object> results) {
        Consumer<String> takesObject = results::add;
        Consumer<Long> takesPrimitive = CallSites::twice;
        results.add(failure((Consumer<Object>) (Consumer<?>) takesObject, 1));
        results.add(failure((Consumer<Object>) (Consumer<?>) takesPrimitive, 1));
        results.add(failure((Consumer<Object>) (Consumer<?>) takesPrimitive, null));
    }

    private static Class<?> failure(Consumer<@Nullable Object> function, @Nullable Object argument) {
        try {
            function.accept(argument);
            return Void.class;
        } catch (RuntimeException e) {
            return e.getClass();
        }
    }

    private static void records(List<Object> results) {
        List<Object> left = someRecords();
        List<Object> right = someRecords();
        right.add("no record");
        right.add(null);
        for (Object one : left) {
            results.add(one.hashCode());
            results.add(one.toString());
            right.forEach(other -> results.add(one.equals(other)));
        }
    }

    private static List<Object> someRecords() {
        List<Object> records = new ArrayList<>();
        for (int i = 0; i <= 8; i++) {
            records.add(new Primitives(
                    i == 0,
                    (byte) (i == 1 ? -1 : 0),
                    i == 2 ? '\uffff' : 'a',
                    (short) (i == 3 ? -1 : 0),
                    i == 4 ? Integer.MIN_VALUE : 0,
                    i == 5 ? 1L << 32 : 0,
                    i == 6 ? -0f : 0f,
                    i == 7 ? -0d : 0d));
        }
        Primitives notNumbers = new Primitives(true, (byte) 1, 'b', (short) 2, 3, 4, Float.NaN, Double.NaN);
        records.addAll(List.of(
                notNumbers,
                new References(null, null),
                new References("a", null),
                new References("a", notNumbers),
                new Empty()));
        return records;
    }
}
