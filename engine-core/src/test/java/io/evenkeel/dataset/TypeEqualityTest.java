package io.evenkeel.dataset;

import static io.evenkeel.dataset.TypeEquality.ACTUAL_KEYS;
import static io.evenkeel.dataset.TypeEquality.DECLARED_KEYS;
import static io.evenkeel.dataset.TypeEquality.KEY_COLUMNS;
import static io.evenkeel.dataset.TypeEquality.SET_COLUMNS;
import static io.evenkeel.record.ColumnType.DOUBLE;
import static io.evenkeel.record.ColumnType.LONG;
import static io.evenkeel.record.ColumnType.STRING;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which classes, and which keys that consist of several, may have equal values. */
class TypeEqualityTest {

    record Id(long id) {}

    private static void assertAcceptedBy(Class<?> one, Class<?> other, TypeEquality... expected) {
        assertThat(Arrays.stream(TypeEquality.values()).filter(rule -> rule.mayBeEqual(one, other)))
                .as("%s and %s", one, other)
                .containsExactly(expected);
        assertThat(Arrays.stream(TypeEquality.values()).filter(rule -> rule.mayBeEqual(other, one)))
                .as("%s and %s", other, one)
                .containsExactly(expected);
    }

    @Test
    void subclassesAndIntegersMayAlwaysBeEqual() {
        assertAcceptedBy(String.class, String.class, TypeEquality.values());
        assertAcceptedBy(Object.class, Id.class, TypeEquality.values());
        assertAcceptedBy(List.class, ArrayList.class, TypeEquality.values());
        assertAcceptedBy(Byte.class, Long.class, TypeEquality.values());
        assertAcceptedBy(Short.class, Integer.class, TypeEquality.values());
    }

    @Test
    void otherClassesMayBeEqualWhereTheyAreConvertedOrMayBeAlternatives() {
        assertAcceptedBy(Long.class, Double.class, KEY_COLUMNS, SET_COLUMNS);
        assertAcceptedBy(BigDecimal.class, Float.class, KEY_COLUMNS, SET_COLUMNS);
        assertAcceptedBy(Character.class, String.class, SET_COLUMNS);
        assertAcceptedBy(Id.class, Month.class, ACTUAL_KEYS, KEY_COLUMNS);
        assertAcceptedBy(DayOfWeek.class, Month.class, ACTUAL_KEYS, KEY_COLUMNS);
        assertThat(DECLARED_KEYS.mayBeEqual(Id.class, Comparable.class)).isFalse();
    }

    @Test
    void unrelatedClassesAreNeverEqual() {
        assertAcceptedBy(String.class, Long.class);
        assertAcceptedBy(String.class, Month.class);
        assertAcceptedBy(LocalDate.class, LocalDateTime.class);
        assertAcceptedBy(Id.class, Row.class);
        assertAcceptedBy(Id.class, ArrayList.class);
        assertAcceptedBy(Pair.class, Optional.class);
    }

    private static void assertMayEqual(Object one, Object other, boolean expected) {
        assertThat(List.of(typeOf(one).mayEqual(typeOf(other)), typeOf(other).mayEqual(typeOf(one))))
                .as("%s and %s", typeOf(one), typeOf(other))
                .containsOnly(expected);
    }

    private static JoinKeyType typeOf(Object key) {
        return key instanceof ColumnType column ? JoinKeyType.of(column) : JoinKeyType.of(key, new IdentityHashMap<>());
    }

    @Test
    void keysOfSeveralValuesAreComparedByPosition() {
        Row row = Row.of(Schema.of().with("n", LONG).with("s", STRING), 1L, "a");
        assertMayEqual(row, List.of(0.5, "b"), true);
        assertMayEqual(row, Arrays.asList(null, new Id(1)), true);
        assertMayEqual(row, List.of("split"), true);
        assertMayEqual(Pair.of(1, row), Pair.of(1L, row), true);
        assertMayEqual(row, List.of("a", 1L), false);
        assertMayEqual(row, row.select("n"), false);
        assertMayEqual(row, Pair.of(1L, "a"), false);
        assertMayEqual(row.select("n"), 1L, false);
    }

    @Test
    void nestedColumnsNeedTheSameStructure() {
        ColumnType struct = ColumnType.struct(Schema.of().with("a", LONG).with("b", LONG));
        assertMayEqual(struct, ColumnType.struct(Schema.of().with("a", DOUBLE).with("c", ColumnType.ANY)), true);
        assertMayEqual(struct, List.of(1, 2), true);
        assertMayEqual(struct, ColumnType.struct(Schema.of().with("b", LONG).with("a", LONG)), false);
        assertMayEqual(struct, ColumnType.list(LONG), false);
        assertMayEqual(struct, Pair.of(1, 2), false);
        assertMayEqual(ColumnType.list(LONG), ColumnType.list(STRING), false);
        assertMayEqual(ColumnType.map(LONG, LONG), List.of(1, 2), false);
    }
}
