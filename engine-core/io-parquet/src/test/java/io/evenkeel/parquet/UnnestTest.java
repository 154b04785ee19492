package io.evenkeel.parquet;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A {@code flatMap} over a list of a scan returns what its function does, and stays in columns if that only maps and filters. */
@SuppressWarnings("NullAway") // values may be null
final class UnnestTest extends UnnestFixture {
    private static final Pattern SKU = Pattern.compile("sku-(\\d\\d?)");

    @Test
    void streamsAndLoopsStayInColumns() throws Exception {
        check(Item.class, true, Order::items);
        check(
                Line.class,
                true,
                order -> order.items().stream().map(item -> line(order, item)).toList());
        check(
                Line.class,
                true,
                order -> order.tags() == null
                        ? List.of()
                        : order.tags().stream()
                                .filter(tag -> tag != null || order.id() > 99)
                                .map(tag -> new Line(order.id(), tag, null))
                                .collect(Collectors.toList()));
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>();
            for (Item item : order.items()) {
                if (item.quantity() > 0) {
                    lines.add(line(order, item));
                }
            }
            return lines;
        });
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>(order.items().size());
            order.items().forEach(item -> lines.add(line(order, item)));
            return lines;
        });
    }

    @Test
    @SuppressWarnings("UnnecessaryStringBuilder") // it is the subject
    void anIterationMayFormatBuildAndMatchStrings() throws Exception {
        check(Line.class, true, order -> {
            String prefix = new StringBuilder().append(order.id()).append("/").toString();
            return IntStream.range(0, order.items().size())
                    .mapToObj(i -> new Line(i, String.format("%s%02d", prefix, i + 1), null))
                    .toList();
        });
        check(Line.class, true, order -> {
            List<Line> lines = new ArrayList<>();
            for (Item item : order.items()) {
                Matcher match = SKU.matcher(item.sku());
                if (match.matches()) {
                    lines.add(new Line(
                            0,
                            new StringBuilder()
                                    .append(match.group(1))
                                    .append(order.id())
                                    .toString(),
                            null));
                }
            }
            return lines;
        });
    }

    @Test
    void theListMayFirstBeReduced() throws Exception {
        check(Line.class, true, order -> {
            int total = order.items().stream().mapToInt(Item::quantity).sum();
            return order.items().stream()
                    .map(item -> new Line(total == 0 ? -1 : 100 * item.quantity() / total, item.sku(), null))
                    .toList();
        });
        check(Line.class, true, order -> {
            BigDecimal total = BigDecimal.ZERO;
            for (Item item : order.items()) {
                total = item.price() == null ? total : total.add(item.price());
            }
            boolean hasFree = order.items().stream().anyMatch(item -> item.quantity() == 0);
            List<Line> lines = new ArrayList<>();
            for (int i = 0; i < order.items().size(); i++) {
                lines.add(new Line(hasFree ? i : -i, order.items().get(i).sku(), total.setScale(2)));
            }
            return lines;
        });
    }

    @Test
    void anObjectThatOutlivesAnIterationIsLeftToTheFunction() throws Exception {
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            StringBuilder path = new StringBuilder();
            for (Item item : order.items()) {
                lines.add(new Line(path.append(item.quantity()).toString().length(), "", null));
            }
            return lines;
        });
        check(Line.class, false, order -> {
            Stream<Item> items = order.items().stream();
            StringBuilder path = new StringBuilder();
            return items.map(item ->
                            new Line(path.append(item.quantity()).toString().length(), "", null))
                    .toList();
        });
        check(Line.class, false, order -> {
            Matcher digit = SKU.matcher("sku-1 sku-2" + order.id());
            return order.items().stream()
                    .filter(item -> digit.find())
                    .map(item -> line(order, item))
                    .toList();
        });
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            Object[] last = {"none"};
            for (Item item : order.items()) {
                lines.add(new Line(0, String.format("%s", last), null));
                last[0] = item.sku();
            }
            return lines;
        });
    }

    @Test
    void aFunctionWhoseResultsDependOnOtherElementsIsCalled() throws Exception {
        check(Item.class, false, order -> order.items().stream().limit(2).toList());
        check(Item.class, false, order -> order.items().isEmpty() ? List.of(new Item("", 0, null)) : order.items());
        check(Line.class, false, order -> {
            List<Line> lines = new ArrayList<>();
            long units = 0;
            for (Item item : order.items()) {
                units += item.quantity();
                lines.add(new Line(units, item.sku(), null));
            }
            return lines;
        });
        check(Item.class, false, order -> {
            List<Item> first = new ArrayList<>();
            for (Item item : order.items()) {
                if (item.quantity() == 0) {
                    break;
                }
                first.add(item);
            }
            return first;
        });
        check(Item.class, false, order -> {
            List<Item> all = new ArrayList<>();
            for (Item item : order.items()) {
                if (item.quantity() == 0) {
                    return List.of();
                }
                all.add(item);
            }
            return all;
        });
        check(Item.class, false, order -> {
            List<Item> twice = new ArrayList<>();
            for (Item item : order.items()) {
                twice.add(item);
                twice.add(item);
            }
            return twice;
        });
    }
}
