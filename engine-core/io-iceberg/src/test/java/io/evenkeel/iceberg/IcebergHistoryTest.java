package io.evenkeel.iceberg;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.file.Condition;
import io.evenkeel.file.SaveMode;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.iceberg.Table;
import org.apache.iceberg.UpdatePartitionSpec;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.Term;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random histories of writes, deletes and partition evolution, against lists in memory, at every snapshot. */
class IcebergHistoryTest extends TableFixture {

    private static final Instant START = Instant.parse("1969-12-30T00:00:00Z");
    private static final List<@Nullable String> REGIONS = Arrays.asList("eu", "a/b=%3A ü", "", null);

    record Item(
            long id,
            @Nullable String region,
            Instant time,
            @Nullable Double price,
            String note) {}

    record Key(long id) {}

    /** A predicate, and the same as a function. */
    record Selection(Condition condition, Predicate<Item> test) {}

    @Test
    @Tag("scaled")
    void everySnapshotHasTheRowsOfTheModel() {
        Seeds.each("IcebergHistoryTest", Scale.of(1, 2), seed -> history(seed, 9));
    }

    @Test
    @Tag("fuzz")
    void manyHistories() {
        Seeds.each(
                "IcebergHistoryTest#manyHistories",
                Integer.getInteger("evenkeel.test.histories", 100),
                seed -> history(seed, 14));
    }

    private void history(long seed, int steps) throws IOException {
        Random random = new Random(seed);
        String table = newLocation();
        List<Item> model = new ArrayList<>(items(random));
        IcebergTables.write(session.of(model), table)
                .tableProperty("format-version", Long.toString(2 + seed % 2))
                .tableProperty("write.target-file-size-bytes", "8192")
                .saveRecords(Item.class);
        Map<Long, List<Item>> snapshots = new LinkedHashMap<>();
        for (int step = 0; step < steps; step++) {
            change(table, model, step < 5 ? step : random.nextInt(5), random);
            snapshots.put(load(table).currentSnapshot().snapshotId(), List.copyOf(model));
        }
        snapshots.forEach((id, rows) -> {
            IcebergInput input = IcebergTables.read(session, table).snapshot(id).minPartitions(1 + random.nextInt(8));
            assertThat(sorted(input.records(Item.class).collect())).isEqualTo(sorted(rows));
            Selection some = selection(random, 2);
            assertThat(sorted(input.where(some.condition()).records(Item.class).collect()))
                    .as("%s", some.condition())
                    .isEqualTo(sorted(rows.stream().filter(some.test()).toList()));
        });
        assertThat(IcebergTables.read(session, table)
                        .records(Item.class)
                        .filter(item -> item.id() > 700)
                        .map(Item::id)
                        .fold(0L, Long::sum))
                .isEqualTo(model.stream()
                        .filter(item -> item.id() > 700)
                        .mapToLong(Item::id)
                        .sum());
    }

    private void change(String table, List<Item> model, int kind, Random random) throws IOException {
        List<Item> rows = items(random);
        IcebergOutput<Item> output = IcebergTables.write(session.of(rows), table);
        Set<Long> ids = rows.stream().map(Item::id).collect(Collectors.toSet());
        switch (kind) {
            case 0 -> {
                output.upsertBy("id").saveRecords(Item.class);
                model.removeIf(item -> ids.contains(item.id()));
            }
            case 1 -> {
                evolvePartitioning(load(table), random);
                return;
            }
            case 2 -> output.mode(SaveMode.APPEND).saveRecords(Item.class);
            case 3 -> {
                deleteByEquality(table, ids.stream().map(Key::new).toList(), "id");
                model.removeIf(item -> ids.contains(item.id()));
                return;
            }
            default -> {
                Selection replaced = selection(random, 1);
                output.overwriteWhere(replaced.condition()).saveRecords(Item.class);
                model.removeIf(replaced.test());
            }
        }
        model.addAll(rows);
    }

    private static void evolvePartitioning(Table table, Random random) {
        UpdatePartitionSpec update = table.updateSpec();
        table.spec().fields().forEach(field -> update.removeField(field.name()));
        update.commit();
        List<Term> terms = List.of(Expressions.ref("region"), Expressions.day("time"), Expressions.bucket("id", 3));
        table.updateSpec().addField(terms.get(random.nextInt(terms.size()))).commit();
    }

    private static List<Item> items(Random random) {
        return random.longs(0, 2000)
                .distinct()
                .limit(1 + random.nextInt(500))
                .mapToObj(id -> new Item(
                        id,
                        REGIONS.get(random.nextInt(REGIONS.size())),
                        START.plusSeconds(3600L * random.nextInt(96)),
                        Arrays.asList(null, Double.NaN, -0.0, 1.5, 7.0).get(random.nextInt(5)),
                        Long.toHexString(random.nextLong())))
                .toList();
    }

    private static Selection selection(Random random, int depth) {
        long id = random.nextInt(2000);
        Instant day = START.plus(Duration.ofDays(random.nextInt(4)));
        List<Selection> leaves = List.of(
                new Selection(column("id").lessThan(id), item -> item.id() < id),
                new Selection(column("id").greaterThan(id + 0.5), item -> item.id() > id),
                new Selection(column("time").atLeast(day), item -> !item.time().isBefore(day)),
                new Selection(column("region").isNull(), item -> item.region() == null),
                new Selection(
                        column("region").notEqualTo("eu"),
                        item -> item.region() != null && !item.region().equals("eu")),
                new Selection(
                        column("region").lessThan("b"),
                        item -> item.region() != null && item.region().compareTo("b") < 0),
                new Selection(column("price").atLeast(0.0), item -> item.price() != null && item.price() >= 0),
                new Selection(column("price").notEqualTo(7.0), item -> item.price() != null && item.price() != 7));
        Selection one = leaves.get(random.nextInt(leaves.size()));
        if (depth == 0 || random.nextBoolean()) {
            return one;
        }
        Selection other = selection(random, depth - 1);
        return random.nextBoolean()
                ? new Selection(
                        one.condition().and(other.condition()), one.test().and(other.test()))
                : new Selection(
                        one.condition().or(other.condition()), one.test().or(other.test()));
    }

    private static List<String> sorted(List<Item> items) {
        return items.stream().map(Item::toString).sorted().toList();
    }
}
