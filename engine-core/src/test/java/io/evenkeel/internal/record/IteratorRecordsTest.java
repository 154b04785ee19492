package io.evenkeel.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IteratorRecordsTest extends RecordsContract<Integer> {

    private static final List<Integer> ROWS = List.of(5, 5, 1, 0, 9, -3, 7, 2);

    private int opened;
    private int closed;

    @Override
    protected Records<Integer> open() {
        opened++;
        return new IteratorRecords<>(ROWS.iterator(), () -> closed++);
    }

    @Override
    protected List<Integer> expected() {
        return ROWS;
    }

    @Override
    protected void assertReleased() {
        assertThat(closed).as("sources closed").isEqualTo(opened);
    }

    @Test
    void pullingFromAnEndlessIteratorReturns() throws Exception {
        Iterator<Integer> endless = Stream.iterate(0, i -> i + 1).iterator();
        List<Integer> rows = new ArrayList<>();
        try (Records<Integer> records = new IteratorRecords<>(endless)) {
            assertThat(records.tryAdvance(rows::add)).isTrue();
            assertThat(records.forEachRemaining(row -> {
                        rows.add(row);
                        return row < 3;
                    }))
                    .isFalse();
        }
        assertThat(rows).containsExactly(0, 1, 2, 3);
    }

    /** An iterator that tells when it is closed, and fails then. */
    private record Cursor(Iterator<Integer> rows, List<String> closed) implements Iterator<Integer>, AutoCloseable {

        @Override
        public boolean hasNext() {
            return rows.hasNext();
        }

        @Override
        public Integer next() {
            return rows.next();
        }

        @Override
        public void close() throws TimeoutException {
            closed.add("iterator");
            throw new TimeoutException("connection lost");
        }
    }

    @Test
    void iteratorsAreClosedBeforeWhatTheyReadFrom() throws Exception {
        List<String> ended = new ArrayList<>();
        Records<Integer> records = new IteratorRecords<>(new Cursor(ROWS.iterator(), ended), () -> ended.add("source"));
        assertThat(records.tryAdvance(row -> true)).isTrue();
        assertThatThrownBy(records::close).isInstanceOf(IOException.class).hasMessageContaining("connection lost");
        records.close();
        assertThat(ended).containsExactly("iterator", "source");
    }

    @Test
    void failureToCloseIsToldOnce() throws Exception {
        Records<Integer> records = new IteratorRecords<>(ROWS.iterator(), () -> {
            throw new IOException("disk gone");
        });
        assertThatThrownBy(records::close).isInstanceOf(IOException.class).hasMessage("disk gone");
        records.close();
        assertThat(records.tryAdvance(row -> true)).as("rows after closing").isFalse();
    }

    @Test
    void anIteratorIsNotAskedAgainAfterItsEnd() throws Exception {
        Iterator<Boolean> answers = List.of(true, false, true, false).iterator();
        Records<String> restarting = new IteratorRecords<>(new Iterator<>() {
            @Override
            public boolean hasNext() {
                return answers.next();
            }

            @Override
            public String next() {
                return "row";
            }
        });
        List<String> rows = new ArrayList<>();

        restarting.forEachRemaining(rows::add);
        restarting.forEachRemaining(rows::add);

        assertThat(restarting.tryAdvance(rows::add)).isFalse();
        assertThat(rows).containsExactly("row");
    }
}
