package io.evenkeel.parquet;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A {@code flatMap} that numbers the elements of a list stays in columns if each number follows from the position. */
@SuppressWarnings("NullAway") // values may be null
final class UnnestPositionsTest extends UnnestFixture {
    @Test
    void elementsAreNumberedInColumns() throws Exception {
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>();
            for (int i = 0; i < order.items().size(); i++) {
                if (order.items().get(i).quantity() > 0) {
                    lines.add(numbered(order.id() * 10 + i, order.items().get(i)));
                }
            }
            return lines;
        });
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>();
            int number = 7;
            for (Item item : order.items()) {
                lines.add(numbered(++number, item));
            }
            return lines;
        });
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>();
            for (Item item : order.items()) {
                lines.add(numbered(lines.size() + 1L, item));
            }
            return lines;
        });
        check(
                Line.class,
                true,
                order -> IntStream.range(0, order.items().size())
                        .filter(i -> i != 1)
                        .mapToObj(i -> numbered(i, order.items().get(i)))
                        .toList());
    }

    @Test
    void aCounterThatIsNoPositionIsLeftToTheFunction() throws Exception {
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            for (Item item : order.items()) {
                if (item.quantity() > 0) {
                    lines.add(numbered(lines.size(), item));
                }
            }
            return lines;
        });
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            int number = 0;
            for (Item item : order.items()) {
                if (item.quantity() > 0) {
                    lines.add(numbered(number++, item));
                }
            }
            return lines;
        });
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            int number = 0;
            for (Item item : order.items()) {
                lines.add(numbered(number++, item));
            }
            return number > 2 ? List.of() : lines;
        });
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            for (int i = 0; i < order.items().size(); i += 2) {
                lines.add(numbered(i, order.items().get(i)));
            }
            return lines;
        });
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            for (int i = 0; i < order.items().size(); i++) {
                lines.add(numbered(i, order.items().get(Math.max(0, i - 1))));
            }
            return lines;
        });
    }
}
