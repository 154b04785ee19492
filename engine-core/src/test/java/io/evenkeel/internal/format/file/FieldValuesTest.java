package io.evenkeel.internal.format.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.TestColumns;
import io.evenkeel.internal.format.scan.ScannedColumns;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ScalarType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A writer gets nested records, lists and optionals as vectors. */
@SuppressWarnings("NullAway") // values may be null
final class FieldValuesTest {
    record Part(String name, int size) {}

    record Whole(Part main, List<Part> parts, Optional<String> note) {}

    private static final List<Whole> ALL = generate();
    private static final List<Property> PROPERTIES = RowClass.of(Whole.class).properties();

    private static List<Whole> generate() {
        SplittableRandom random = new SplittableRandom(2);
        return IntStream.range(0, 900)
                .mapToObj(id -> new Whole(
                        random.nextInt(4) == 0 ? null : new Part("é" + id, id),
                        random.nextInt(4) == 0
                                ? null
                                : random.ints(random.nextInt(30))
                                        .mapToObj(size -> new Part(size % 3 == 0 ? null : "p" + id, size))
                                        .toList(),
                        random.nextBoolean() ? Optional.of("n" + id) : Optional.empty()))
                .toList();
    }

    /** Returns a property of the rows with an odd index. */
    private static FieldValues load(ColumnRows rows, int property) {
        int[] positions =
                IntStream.range(0, ALL.size() / 2).map(index -> 2 * index + 1).toArray();
        FieldValues values = new FieldValues(PROPERTIES.get(property));
        values.load(new SelectedRows(rows.readOnly(), positions, 0, positions.length));
        return values;
    }

    private static List<Object> objects(SelectedRows rows) {
        return IntStream.range(0, rows.size()).mapToObj(rows::row).toList();
    }

    @Test
    void recordsAndListsOfAScanOrShuffleAreVectors() throws Exception {
        List<Whole> odd = IntStream.range(0, ALL.size() / 2)
                .mapToObj(index -> ALL.get(2 * index + 1))
                .toList();
        for (ColumnRows rows : List.of(ScannedColumns.of(ALL), TestColumns.columns(ALL))) {
            assertThat(objects(load(rows, 0).nestedRows()))
                    .isEqualTo(odd.stream()
                            .map(Whole::main)
                            .filter(Objects::nonNull)
                            .toList());
            assertThat(objects(load(rows, 1).elements()))
                    .isEqualTo(odd.stream()
                            .map(Whole::parts)
                            .filter(Objects::nonNull)
                            .flatMap(List::stream)
                            .toList());
        }
    }

    @Test
    void theContentOfAScannedOptionalIsWords() throws Exception {
        FieldValues notes = load(ScannedColumns.of(ALL), 2);

        assertThat(notes.wordType()).isEqualTo(ScalarType.STRING);
        for (int index = 0; index < notes.size(); index++) {
            assertThat(notes.isNull(index))
                    .isEqualTo(ALL.get(2 * index + 1).note().isEmpty());
        }
    }
}
