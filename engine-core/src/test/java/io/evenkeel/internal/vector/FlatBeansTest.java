package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.io.Serializable;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Beans are stored in columns, and are copied as Kryo copies them. */
@SuppressWarnings("NullAway") // fields may be null
final class FlatBeansTest {

    static class Base {
        long id;
    }

    static class Order extends Base {
        private String name = "default";
        private Double price;
        private LocalDate day;
        private BigDecimal amount;
        private DayOfWeek weekday;
        private transient int cached = 7;

        List<Object> state() {
            return Arrays.asList(id, name, price, day, amount, weekday);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Order order && order.id == id;
        }

        @Override
        public int hashCode() {
            return (int) id;
        }
    }

    static final class Special extends Order {}

    static final class Amount extends BigDecimal {
        private static final long serialVersionUID = 1;

        Amount(long value) {
            super(value);
        }
    }

    static final class Nested {
        final List<String> names = new ArrayList<>();
        List<Order> orders;
        Order first;
    }

    static final class Dated {
        Timestamp created;
        Timestamp updated;
        ZonedDateTime due;
        byte[] checksum;
    }

    static final class Chain {
        Chain next;
    }

    static final class Resolved implements Serializable {
        private static final long serialVersionUID = 1;
        int number;

        private Object readResolve() {
            return this;
        }
    }

    private final CodecRegistry codecs = codecs();

    private CodecRegistry codecs() {
        return new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));
    }

    private static Order order(SplittableRandom random) {
        Order order = new Order();
        order.id = random.nextInt(50);
        order.name = random.nextInt(5) == 0 ? null : "name " + random.nextInt(9);
        order.price = random.nextInt(5) == 0 ? null : (Double) random.nextDouble();
        order.day = random.nextInt(5) == 0 ? null : LocalDate.ofEpochDay(random.nextInt(99));
        order.amount = BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), 2);
        order.weekday = DayOfWeek.of(1 + random.nextInt(7));
        order.cached = 0;
        return order;
    }

    @Test
    void beansSurviveAShuffle() {
        Seeds.each("FlatBeansTest", 10, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            List<Order> orders = new ArrayList<>();
            BatchBuilder builder = BatchBuilder.ofValues(codecs);
            for (int i = 0; i < 300; i++) {
                orders.add(i > 0 && random.nextInt(9) == 0 ? null : order(random));
                builder.add(Pair.of(i, orders.get(i)));
            }
            ByteWriter serialized = new ByteWriter(0);
            new BatchSerde().serialize(builder.build(), IntStream.range(0, 300).toArray(), 0, 300, serialized);
            Batch read = new Batch(RowType.of(
                    codecs().fromDescriptor(builder.rowType().ownCodec().descriptor())));
            new BatchSerde().deserialize(serialized, read);
            ColumnRows rows = new BatchView(read.rowType()).of(read);
            long[] hashes = new BatchHasher().of(read);

            assertThat(read.values().rowType().withoutNull().isBean()).isTrue();
            for (int i = 0; i < 300; i++) {
                Order copy = (Order) ((Pair<?, ?>) rows.row(i)).value();

                assertThat(hashes[i]).isEqualTo(StructuralHash.hash(Pair.of(i, orders.get(i))));
                assertThat(copy == null ? null : copy.state())
                        .isEqualTo(orders.get(i) == null ? null : orders.get(i).state());
                assertThat(copy == null || copy.cached == 7)
                        .as("the constructor has run")
                        .isTrue();
            }
        });
    }

    @Test
    void keysAreComparedByTheirOwnEquals() {
        SplittableRandom random = new SplittableRandom(1);
        BatchBuilder builder = BatchBuilder.ofKeys(codecs);
        IntStream.range(0, 1_000).forEach(i -> builder.add(order(random)));
        GroupByHash table = GroupByHash.of(builder.rowType());

        table.add(builder.build(), new int[1_000]);

        assertThat(builder.rowType().isBean()).isTrue();
        assertThat(table.size()).isEqualTo(50);
    }

    @Test
    void legacyDatesAndArraysNeedNoKryoUnlessOneOccursTwice() {
        Dated dated = new Dated();
        dated.created = Timestamp.from(Instant.ofEpochSecond(-1, 999_999_999));
        dated.due = Instant.EPOCH.atZone(ZoneId.of("Asia/Tokyo"));
        dated.checksum = new byte[] {1};
        BatchBuilder builder = BatchBuilder.ofValues(codecs);
        builder.add(dated);
        assertThat(builder.rowType().isBean()).isTrue();
        assertThat(builder.build().value(0)).usingRecursiveComparison().isEqualTo(dated);

        dated.updated = dated.created;
        builder.add(dated);
        Dated copy = (Dated) builder.build().value(1);
        assertThat(copy.updated).isSameAs(copy.created).isEqualTo(dated.created);
    }

    @Test
    void aSubclassWidensTheType() {
        Order withSubclass = new Order();
        withSubclass.amount = new BigDecimal(1) {};
        BatchBuilder builder = BatchBuilder.ofValues(codecs);
        builder.add(new Order());

        assertThat(builder.tryAdd(withSubclass)).isFalse();
        builder.add(new Special());
        assertThat(builder.build().value(0)).isExactlyInstanceOf(Order.class);
        assertThat(builder.build().value(1)).isExactlyInstanceOf(Special.class);
    }

    @Test
    void nestedBeansAndListsNeedNoKryoUnlessAnObjectOccursTwice() {
        SplittableRandom random = new SplittableRandom(1);
        Nested nested = new Nested();
        nested.names.addAll(Arrays.asList("a", null));
        nested.first = order(random);
        nested.orders = IntStream.range(0, 50).mapToObj(i -> order(random)).toList();
        BatchBuilder builder = BatchBuilder.ofValues(codecs);
        builder.add(nested);
        builder.add(new Nested());

        assertThat(builder.rowType().isBean()).isTrue();
        Nested copy = (Nested) builder.build().value(0);
        assertThat(copy.names).isExactlyInstanceOf(ArrayList.class).isEqualTo(nested.names);
        assertThat(copy.first.state()).isEqualTo(nested.first.state());
        assertThat(copy.orders.stream().map(Order::state).toList())
                .isEqualTo(nested.orders.stream().map(Order::state).toList());
        assertThat(((Nested) builder.build().value(1)).orders).isNull();

        nested.first = nested.orders.get(40);
        assertThat(builder.tryAdd(nested)).isFalse();
        builder.add(nested);
        Nested shared = (Nested) builder.build().value(2);
        assertThat(shared.first).isSameAs(shared.orders.get(40));
    }

    @Test
    void aSubclassInAFieldWidensTheType() {
        Order order = new Order();
        order.amount = new Amount(5);
        for (int before = 0; before < 2; before++) {
            BatchBuilder beans = BatchBuilder.ofValues(codecs);
            BatchBuilder pairs = BatchBuilder.ofValues(codecs);
            for (int row = 0; row <= before; row++) {
                beans.add(row == before ? order : new Order());
                pairs.add(Pair.of(row, row == before ? order : new Order()));
            }

            Order alone = (Order) beans.build().value(before);
            Order inPair = (Order) ((Pair<?, ?>) pairs.build().value(before)).value();
            assertThat(alone.state()).isEqualTo(order.state());
            assertThat(inPair.state()).isEqualTo(order.state());
        }
    }

    private static final class Immutable {
        private final long id;
        private final String name;

        Immutable(long id, String name) {
            this.id = id + 1;
            this.name = name.trim();
        }
    }

    @Test
    void aClassWithoutANoArgumentConstructorIsRebuiltWithoutItsOwn() {
        BatchBuilder builder = BatchBuilder.ofValues(codecs);
        builder.add(new Immutable(1, " a"));

        assertThat(builder.rowType().isBean()).isTrue();
        Immutable copy = (Immutable) builder.build().value(0);
        assertThat(copy.id).isEqualTo(2);
        assertThat(copy.name).isEqualTo("a");
    }

    @Test
    void otherClassesAndStoredDataKeepKryo() {
        assertThat(codecs.widened(null, new Chain()).descriptor()).isEqualTo("kryo");
        assertThat(codecs.widened(null, new Resolved()).descriptor()).isEqualTo("kryo");
        assertThat(codecs.forValue(new Order()).descriptor()).isEqualTo("kryo");
        assertThat(codecs.forFiles().widened(null, new Order()).descriptor()).isEqualTo("kryo");
    }
}
