package io.evenkeel.parquet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A {@code flatMap} that returns up to four rows stays in columns, although it goes through no list. */
@SuppressWarnings("NullAway") // values may be null
final class UnnestFewResultsTest extends UnnestFixture {
    @Test
    void aFunctionWithAtMostOneResultStaysInColumns() throws Exception {
        Pattern odd = Pattern.compile("c([13])");
        check(
                Line.class,
                true,
                order -> order.id() % 4 == 0
                        ? List.of()
                        : List.of(new Line(order.items().size(), null, null)));
        check(Line.class, true, order -> {
            Matcher digit = odd.matcher(Optional.ofNullable(order.coupon()).orElse(""));
            return digit.matches()
                    ? Collections.singletonList(new Line(order.id(), digit.group(1), null))
                    : Collections.emptyList();
        });
    }

    @Test
    void soDoesOneWithUpToFourResults() throws Exception {
        check(
                Line.class,
                true,
                order -> List.of(new Line(order.id(), order.coupon(), null), new Line(-order.id(), "back", null)));
        check(Line.class, true, order -> {
            Line line = new Line(order.id(), order.coupon(), null);
            return order.id() < 3_000 ? List.of(line) : Arrays.asList(line, new Line(1, null, null), line);
        });
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>();
            if (order.coupon() == null) {
                lines.add(new Line(order.id(), "no coupon", null));
            }
            if (order.id() > 999) {
                lines.add(new Line(order.id(), "late", null));
            }
            return lines;
        });
        check(Line.class, false, order -> {
            Line line = new Line(order.id(), null, null);
            return List.of(line, line, line, line, line);
        });
        check(Line.class, false, order -> {
            Line[] lines = {new Line(order.id(), null, null), new Line(1, null, null)};
            List<Line> view = Arrays.asList(lines);
            lines[1] = new Line(2, null, null);
            return view;
        });
    }
}
