package io.evenkeel.internal.codegen;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RowColumnsTest {

    private static Optional<RowColumns> of(ColumnType type) {
        RowForm column = RowForm.ofDeclared(type.javaClass(), new AtomicInteger()::getAndIncrement);
        return RowColumns.of(
                new RowForm.Elements(Row.class, List.of(column), Schema.of().with("a", type)));
    }

    /** Returns whether a column of the type {@code decimal(4, 2)} accepts the words of one row. */
    private static boolean accepts(long unscaled, long scale, long overflow, long isPresent) {
        Vector[] columns = LongStream.of(unscaled, scale, overflow, isPresent)
                .mapToObj(word -> {
                    Vector column = new Vector();
                    column.fill(word);
                    return column;
                })
                .toArray(Vector[]::new);
        return of(ColumnType.decimal(4, 2)).orElseThrow().accepts(columns, new int[] {0}, 1);
    }

    @Test
    void decimalsMustHaveTheScaleAndFitThePrecision() {
        assertThat(accepts(9999, 2, 0, 1)).isTrue();
        assertThat(accepts(-9999, 2, 0, 1)).isTrue();
        assertThat(accepts(0, 0, 0, 0)).as("null").isTrue();
        assertThat(accepts(10_000, 2, 0, 1)).isFalse();
        assertThat(accepts(-10_000, 2, 0, 1)).isFalse();
        assertThat(accepts(1, 1, 0, 1)).isFalse();
        assertThat(accepts(0, 2, 1, 1)).as("overflow").isFalse();
    }

    @Test
    void typesWhoseValuesMayBeConvertedAreRejected() {
        ColumnType struct = ColumnType.struct(Schema.of().with("x", ColumnType.decimal(4, 2)));
        assertThat(List.of(ColumnType.STRING, ColumnType.DATE, struct, ColumnType.list(ColumnType.list(struct))))
                .allMatch(type -> of(type).isPresent());
        assertThat(List.of(
                        ColumnType.ANY,
                        ColumnType.list(ColumnType.ANY),
                        ColumnType.list(ColumnType.decimal(4, 2)),
                        ColumnType.map(ColumnType.STRING, ColumnType.LONG)))
                .noneMatch(type -> of(type).isPresent());
    }
}
