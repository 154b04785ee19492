package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A {@code flatMap} unnests the lists of a shuffle as it does those of a scan. */
@SuppressWarnings("NullAway") // values may be null
final class UnnestShuffledTest extends UnnestFixture {
    /** Unnests the lists of some pairs after a shuffle, and returns the number of rows that reach the file one at a time. */
    private <E> long checkShuffled(
            List<Pair<Long, List<E>>> rows, SerializableFunction<Pair<Long, List<E>>, List<Line>> function)
            throws Exception {
        List<Line> expected = new ArrayList<>();
        for (Pair<Long, List<E>> row : rows) {
            expected.addAll(function.apply(row));
        }
        Dataset<Pair<Long, List<E>>> shuffled = session.of(rows).sortBy(Pair::key);
        String output = directory.resolve("output").toString();
        shuffled.foreach(row -> {}); // runs the map stage, whose rows are objects
        rowWise.reset();
        ParquetFiles.write(shuffled.flatMap(function), output).overwrite(true).saveRecords(Line.class);
        long singleRows = rowWise.sum();
        assertThat(ParquetFiles.read(session, output).records(Line.class).collect())
                .isEqualTo(expected);
        return singleRows;
    }

    private static <E> List<Pair<Long, List<E>>> pairs(Function<Order, List<E>> list) {
        return ALL.stream().map(order -> Pair.of(order.id(), list.apply(order))).toList();
    }

    @Test
    void shuffledListsStayInColumns() throws Exception {
        assertThat(checkShuffled(
                        pairs(order -> order.items().stream()
                                .map(item -> order.id() * item.quantity())
                                .collect(Collectors.toList())),
                        row -> {
                            List<Line> lines = new ArrayList<>();
                            for (long target : row.value()) {
                                lines.add(new Line(target / row.value().size(), null, null));
                            }
                            return lines;
                        }))
                .isLessThan(ROWS / 2);
        assertThat(checkShuffled(
                        pairs(order -> List.of(LocalDate.ofEpochDay(-order.id()), LocalDate.EPOCH)),
                        row -> row.value().stream()
                                .map(day -> new Line(day.toEpochDay(), null, null))
                                .toList()))
                .isLessThan(ROWS / 2);
        assertThat(checkShuffled(
                        pairs(Order::items),
                        row -> row.value().stream()
                                .map(item -> numbered(row.key(), item))
                                .toList()))
                .isLessThan(ROWS / 2);
    }

    @Test
    @SuppressWarnings("JdkObsolete") // a list without random access
    void shuffledListsOfOtherKindsAreUnnestedToo() throws Exception {
        List<Pair<Long, List<String>>> rows = pairs(order -> switch ((int) (order.id() % 500)) {
            case 100 -> null;
            case 200 -> Arrays.asList("é", null);
            case 300 -> Collections.unmodifiableList(new LinkedList<>(List.of("wrapped")));
            default -> order.items().stream().map(Item::sku).toList();
        });

        checkShuffled(
                rows,
                row -> row.value() == null
                        ? List.of()
                        : row.value().stream()
                                .map(sku -> new Line(row.key(), sku, null))
                                .toList());
    }
}
