package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.text.DateFormat;
import java.time.DayOfWeek;
import java.time.Period;
import java.time.chrono.IsoChronology;
import java.time.chrono.JapaneseChronology;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Currency;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The oracle is the real {@code hashCode} of the same key with names in place of the enum constants. */
class StableHashCodeTest {

    private record Plain(int number, double share, Object part) {}

    /** As Lombok generates it. */
    private static class Bean {
        private final Object part;
        private final long id = 1L << 40;

        Bean(Object part) {
            this.part = part;
        }

        Object getPart() {
            return part;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Bean bean && bean.part.equals(part);
        }

        @Override
        public int hashCode() {
            Object value = getPart();
            return (59 + (int) (id >>> 32 ^ id)) * 59 + (value == null ? 43 : value.hashCode());
        }
    }

    private static final class Derived extends Bean {
        private final byte[] bytes = {1, 2};

        Derived(Object part) {
            super(part);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Derived && super.equals(other);
        }

        @Override
        public int hashCode() {
            return combine(super.hashCode(), Objects.hashCode(getPart()), Arrays.hashCode(bytes), null);
        }

        private static int combine(@Nullable Object... parts) {
            return Arrays.hashCode(parts);
        }
    }

    private record Lenient(String city, DayOfWeek day) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Lenient same && same.city.equalsIgnoreCase(city) && same.day == day;
        }

        @Override
        public int hashCode() {
            return Objects.hash(city.toLowerCase(Locale.ROOT), day);
        }
    }

    private static final class StoredSet extends AbstractSet<Object> {
        private final Set<Object> parts;
        private final int hash;

        StoredSet(Object part) {
            parts = Set.of(part, 1);
            hash = parts.hashCode();
        }

        @Override
        public Iterator<Object> iterator() {
            return parts.iterator();
        }

        @Override
        public int size() {
            return parts.size();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return parts.equals(other);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private record Deep(Object part) {
        @Override
        public int hashCode() {
            return Arrays.deepHashCode(new Object[] {part, null, new long[] {7}, new Object[] {part}});
        }
    }

    private record Unbounded() {
        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    private static final List<UnaryOperator<Object>> WRAPPERS = List.of(
            Bean::new,
            Derived::new,
            StoredSet::new,
            Deep::new,
            part -> new Plain(7, 0.5, part),
            part -> List.of(part, new BigDecimal("1.50")),
            part -> Set.of(part, 1),
            part -> Map.of(part, part, 2, part),
            part -> Map.entry("key", part),
            Optional::of);

    @Test
    void hashesEnumsAndClassesByNameAtAnyDepthAndChangesNoOtherHash() {
        for (UnaryOperator<Object> outer : WRAPPERS) {
            for (UnaryOperator<Object> inner : WRAPPERS) {
                Map.of(
                                DayOfWeek.MONDAY,
                                "MONDAY",
                                String.class,
                                "java.lang.String",
                                Currency.getInstance("NOK"),
                                "NOK",
                                "text",
                                "text")
                        .forEach((part, name) -> assertThat(
                                        StructuralHash.hash(new Bean(outer.apply(inner.apply(part)))))
                                .isEqualTo(StructuralHash.mix(new Bean(outer.apply(inner.apply(name))).hashCode())));
            }
        }
    }

    @Test
    void singletonsAndJdkValuesThatHashByIdentityAreHashedByName() {
        assertThat(StableHashCode.of(new Unbounded()))
                .isEqualTo(Unbounded.class.getName().hashCode());
        assertThat(StableHashCode.of(IsoChronology.INSTANCE)).isEqualTo("ISO".hashCode());
        assertThat(StableHashCode.of(MathContext.DECIMAL32)).isEqualTo("precision=7 roundingMode=HALF_EVEN".hashCode());
        assertThat(StableHashCode.of(JapaneseChronology.INSTANCE.period(1, 2, 3)))
                .isEqualTo("Japanese P1Y2M3D".hashCode());
        assertThat(StableHashCode.of(MethodType.methodType(String.class))).isEqualTo("()String".hashCode());
        assertThat(StableHashCode.of(DateFormat.Field.YEAR))
                .isEqualTo(DateFormat.Field.YEAR.toString().hashCode());
        assertThat(StableHashCode.of(Period.ofDays(3)))
                .isEqualTo(Period.ofDays(3).hashCode());
    }

    @Test
    void currencyIsHashedByItsCode() {
        assertThat(StructuralHash.hash(Currency.getInstance("NOK"))).isEqualTo(StructuralHash.mix("NOK".hashCode()));
    }

    @Test
    void keyWithAnEnumFieldKeepsItsOwnEquality() {
        Lenient key = new Lenient("OSLO", DayOfWeek.MONDAY);

        assertThat(StructuralHash.hash(key)).isEqualTo(StructuralHash.mix(Objects.hash("oslo", "MONDAY")));
        assertThat(StructuralEquality.equals(key, new Lenient("Oslo", DayOfWeek.MONDAY)))
                .isTrue();
    }
}
