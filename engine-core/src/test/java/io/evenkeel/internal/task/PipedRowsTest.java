package io.evenkeel.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.exec.operator.MapMultiOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.exec.operator.NumberOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.PartitionOperator;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.exec.operator.ResampleOperator;
import io.evenkeel.internal.exec.operator.RowOffsets;
import io.evenkeel.internal.exec.operator.SampleOperator;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.RecordsContract;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** A chain of operators gives what they give one after the other, however long it is and whatever is in it. */
class PipedRowsTest {

    private static final List<Object> ROWS = List.of(4L, 0L, 7L, 3L, 3L, 12L, 1L, 9L, 0L, 5L);

    /** Operators of every kind that works row by row, one of each in every hundred, and one that does not in the middle. */
    private static List<Operator<Object, Object>> chain(int length) {
        List<Operator<Object, Object>> chain = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            chain.add(
                    switch (i % 100) {
                        case 10 -> new FilterOperator<>(row -> (Long) row % 5 != 0);
                        case 20 -> new FlatMapOperator<>(row -> Collections.nCopies((int) ((Long) row % 3), row));
                        case 30 ->
                            new MapMultiOperator<Object, Object>((row, out) -> {
                                out.accept(row);
                                if ((Long) row % 7 == 0) {
                                    out.accept(1L);
                                }
                            });
                        case 40 -> new NameOperator<>("named");
                        case 50 -> new SampleOperator<>("sample", 0, 0.9, i, new RowOffsets());
                        case 60 -> new ResampleOperator<>(1.2, i, new RowOffsets());
                        case 70 ->
                            new NumberOperator<Object, Object>(
                                    "number", new long[] {5}, 3, new long[0], (number, row) -> number + (Long) row);
                        default -> new MapOperator<>("map", row -> ((Long) row * 31 + 7) % 1000);
                    });
        }
        chain.set(length / 2, new PartitionOperator<Object, Object>("iterated", (partition, rows) -> rows));
        return chain;
    }

    private static Records<Object> opened(Records<Object> source, List<Operator<Object, Object>> chain)
            throws Exception {
        PipedRows rows = new PipedRows(source, new LastRow(ColumnRules.DEFAULT));
        for (Operator<Object, Object> operator : chain) {
            rows.put(operator, new RecordedTask(0, 0));
        }
        return rows.rows();
    }

    private abstract static class Chain extends RecordsContract<Object> {

        private int opened;
        private int closed;

        abstract int length();

        @Override
        protected Records<Object> open() throws Exception {
            opened++;
            return opened(new IteratorRecords<>(ROWS.iterator(), () -> closed++), chain(length()));
        }

        @Override
        protected void assertReleased() {
            assertThat(closed).as("sources closed").isEqualTo(opened);
        }

        /** Each operator by itself, on all rows. */
        @Override
        protected List<Object> expected() {
            List<Object> rows = ROWS;
            for (Operator<Object, Object> operator : chain(length())) {
                List<Object> made = new ArrayList<>();
                try (Records<Object> records =
                        operator.open(new IteratorRecords<>(rows.iterator()), new RecordedTask(0, 0))) {
                    records.forEachRemaining(made::add);
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
                rows = made;
            }
            return rows;
        }
    }

    @Nested
    class ThatFitsIntoCalls extends Chain {
        @Override
        int length() {
            return 90;
        }
    }

    @Nested
    class OfLinks extends Chain {
        @Override
        int length() {
            return 610;
        }
    }

    @Test
    void isNoDeeperThanALinkHoweverLongItIs() throws Exception {
        List<Operator<Object, Object>> chain =
                Collections.nCopies(100_000, new MapOperator<>("map", row -> (Long) row + 1));
        List<Object> rows = new ArrayList<>();
        try (Records<Object> records = opened(new IteratorRecords<>(ROWS.iterator()), chain)) {
            records.forEachRemaining(rows::add);
        }
        assertThat(rows)
                .isEqualTo(ROWS.stream()
                        .map(row -> (Object) ((Long) row + 100_000))
                        .toList());
    }

    @Test
    void oneRowComesOutOfAnEndlessSource() throws Exception {
        List<Operator<Object, Object>> chain = new ArrayList<>(chain(450));
        chain.add(
                170,
                new FlatMapOperator<>(row -> () ->
                        Stream.iterate((Object) 1L, last -> (Long) last + 1).iterator()));
        List<Object> rows = new ArrayList<>();
        Stream<Object> endless = Stream.iterate(1L, last -> (Long) last + 1);
        try (Records<Object> records = opened(new IteratorRecords<>(endless.iterator()), chain)) {
            assertThat(records.tryAdvance(rows::add)).isTrue();
            assertThat(records.forEachRemaining(row -> rows.add(row) && rows.size() < 20))
                    .isFalse();
        }
        assertThat(rows).hasSize(20);
    }

    /** What the operators below it hold is closed, and the row is known that was at hand. */
    @Test
    void aFailureInALaterLinkClosesAll() throws Exception {
        int[] closed = {0};
        LastRow atHand = new LastRow(ColumnRules.DEFAULT);
        PipedRows rows = new PipedRows(new IteratorRecords<>(ROWS.iterator(), () -> closed[0]++), atHand);
        for (int i : IntStream.range(0, 250).toArray()) {
            rows.put(
                    new MapOperator<>("map", row -> {
                        if (i == 240 && row.equals(7L)) {
                            throw new IllegalStateException("seven");
                        }
                        return row;
                    }),
                    new RecordedTask(0, 0));
        }
        Records<Object> records = rows.rows();
        assertThatThrownBy(() -> records.forEachRemaining(row -> true)).hasMessage("seven");
        assertThat(atHand.text()).isEqualTo("7");
        records.close();
        assertThat(closed).containsExactly(1);
        PipedRows others = new PipedRows(new IteratorRecords<>(ROWS.iterator(), () -> closed[0]++), atHand);
        for (int i = 0; i < 250; i++) {
            others.put(new NameOperator<>("same"), new RecordedTask(0, 0));
        }
        Operator<Object, Object> failing = new PartitionOperator<>("failing", (partition, all) -> {
            throw new IllegalStateException("at the start");
        });
        assertThatThrownBy(() -> others.put(failing, new RecordedTask(0, 0))).hasMessage("at the start");
        assertThat(closed).containsExactly(2);
    }
}
