package io.evenkeel.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.BadRow;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.stats.CollectionAccumulator;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** What is read of topics. */
@ExtendWith(BrokerForTests.class)
@Timeout(120)
@Tag("integration")
class KafkaReaderTest {

    private final TestBroker broker;
    private final EngineSession session;

    KafkaReaderTest(TestBroker broker, EngineSession session) {
        this.broker = broker;
        this.session = session;
    }

    record Order(long id, String country) {}

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static List<ProducerRecord<byte[], byte[]>> numbers(String topic, int partition, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> new ProducerRecord<byte[], byte[]>(topic, partition, null, bytes(Integer.toString(i))))
                .toList();
    }

    private String topic(int partitions) throws Exception {
        String name = "read-" + UUID.randomUUID();
        broker.createTopic(name, partitions);
        return name;
    }

    private KafkaReader reader(String topic) {
        return Kafka.topic(topic).bootstrap(broker.address());
    }

    private List<Integer> read(KafkaReader reader) {
        return reader.values(session, KafkaFormat.text()).map(Integer::parseInt).collect();
    }

    private static List<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    @Test
    void aRecordHasAllThatKafkaKnows() throws Exception {
        String topic = topic(2);
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                topic, 1, 1_700_000_000_123L, bytes("key"), bytes("{\"id\":7,\"country\":\"DE\"}"));
        record.headers().add(new RecordHeader("trace", bytes("a"))).add(new RecordHeader("trace", null));
        broker.write(List.of(record, new ProducerRecord<>(topic, 1, bytes("key"), null)));
        List<KafkaRecord<String, Order>> read = reader(topic)
                .messages(session, KafkaFormat.text(), KafkaFormat.json(Order.class))
                .collect();
        assertThat(read).hasSize(2);
        KafkaRecord<String, Order> first = read.get(0);
        assertThat(first.topic()).isEqualTo(topic);
        assertThat(first.partition()).isEqualTo(1);
        assertThat(first.offset()).isZero();
        assertThat(first.timestamp()).isEqualTo(Instant.ofEpochMilli(1_700_000_000_123L));
        assertThat(first.key()).isEqualTo("key");
        assertThat(first.value()).isEqualTo(new Order(7, "DE"));
        assertThat(first.headers()).extracting(KafkaHeader::name).containsExactly("trace", "trace");
        assertThat(first.headers().get(0).value()).isEqualTo(bytes("a"));
        assertThat(first.headers().get(1).value()).isNull();
        assertThat(read.get(1).value()).as("marks the key as deleted").isNull();
        assertThat(reader(topic).records(session, Order.class).collect()).containsExactly(new Order(7, "DE"));
        assertThat(reader(topic).maps(session).collect()).containsExactly(Map.of("id", 7L, "country", "DE"));
    }

    @Test
    void offsetsAndTimesBoundWhatIsRead() throws Exception {
        String topic = topic(1);
        List<ProducerRecord<byte[], byte[]>> timed = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            timed.add(new ProducerRecord<>(topic, 0, 1_700_000_000_000L + i * 1000L, null, bytes("" + i)));
        }
        broker.write(timed);
        assertThat(read(reader(topic))).isEqualTo(range(0, 100));
        assertThat(read(reader(topic).from(KafkaOffsets.of(Map.of(0, 10L))).to(KafkaOffsets.of(Map.of(0, 20L)))))
                .isEqualTo(range(10, 20));
        Instant twenty = Instant.ofEpochMilli(1_700_000_020_000L);
        assertThat(read(reader(topic).from(twenty).to(twenty.plusSeconds(5)))).isEqualTo(range(20, 25));
        assertThat(read(reader(topic).from(Instant.ofEpochMilli(-1)).to(Instant.MAX)))
                .isEqualTo(range(0, 100));
        assertThat(read(reader(topic).from(Instant.MIN).to(twenty.plusNanos(1))))
                .isEqualTo(range(0, 21));
        assertThat(read(reader(topic).from(twenty.plusSeconds(1000)))).isEmpty();
        assertThatThrownBy(() -> read(reader(topic).from(twenty).to(twenty.minusSeconds(1))))
                .hasMessageContaining("is after the ending offset 2023-11-14T22:13:39Z");
        assertThat(read(reader(topic).from(KafkaOffsets.latest()))).isEmpty();
        assertThat(read(reader(topic).to(KafkaOffsets.earliest()))).isEmpty();
        assertThat(read(reader(topic).from(KafkaOffsets.ofTopics(Map.of(topic, Map.of(0, 98L))))))
                .containsExactly(98, 99);
        assertThatThrownBy(
                        () -> reader(topic).to(KafkaOffsets.of(Map.of(0, 101L))).values(session, KafkaFormat.text()))
                .hasMessageContaining("ends at offset 100, before the requested 101");
        for (KafkaOffsets offsets : List.of(
                KafkaOffsets.of(Map.of(1, 0L)), KafkaOffsets.ofTopics(Map.of("other-" + topic, Map.of(0, 0L))))) {
            assertThatThrownBy(() -> reader(topic).from(offsets).values(session, KafkaFormat.text()))
                    .hasMessageContaining("is not among the 1 partitions of [" + topic + "]");
        }
        Dataset<String> frozen = reader(topic).values(session, KafkaFormat.text());
        broker.write(numbers(topic, 0, 100, 110));
        assertThat(frozen.count()).as("what came later is not seen").isEqualTo(100);
    }

    @Test
    void whatIsNotCommittedIsReadWhenAsked() throws Exception {
        String topic = topic(1);
        broker.writeInTransaction(numbers(topic, 0, 0, 10), Optional.of(true));
        broker.writeInTransaction(numbers(topic, 0, 10, 15), Optional.of(false));
        broker.writeInTransaction(numbers(topic, 0, 15, 20), Optional.of(true));
        broker.writeInTransaction(numbers(topic, 0, 20, 25), Optional.of(false));
        List<Integer> committed = new ArrayList<>(range(0, 10));
        committed.addAll(range(15, 20));
        assertThat(read(reader(topic)))
                .as("marks and aborted records take offsets")
                .isEqualTo(committed);
        assertThat(read(reader(topic).readUncommitted())).isEqualTo(range(0, 25));
        broker.writeInTransaction(numbers(topic, 0, 25, 30), Optional.empty());
        broker.write(numbers(topic, 0, 30, 40));
        assertThat(read(reader(topic))).as("nothing behind an open transaction").isEqualTo(committed);
        assertThat(read(reader(topic).readUncommitted())).isEqualTo(range(0, 40));
    }

    @Test
    void aHotPartitionIsReadByManyTasks() throws Exception {
        String topic = topic(4);
        broker.write(numbers(topic, 0, 0, 200_000));
        for (int partition = 1; partition < 4; partition++) {
            broker.write(numbers(topic, partition, partition * 1_000_000, partition * 1_000_000 + 10));
        }
        Dataset<String> cut = reader(topic).minPartitions(8).values(session, KafkaFormat.text());
        assertThat(cut.numPartitions()).isBetween(8, 10);
        List<Integer> all = cut.map(Integer::parseInt).collect();
        assertThat(all.subList(0, 200_000)).as("in order").isEqualTo(range(0, 200_000));
        assertThat(all).hasSize(200_030).doesNotHaveDuplicates();
        Dataset<String> whole = reader(topic).minPartitions(8).wholePartitions().values(session, KafkaFormat.text());
        assertThat(whole.numPartitions()).isEqualTo(2);
        assertThat(whole.map(Integer::parseInt).collect()).isEqualTo(all);
    }

    @Test
    void severalTopicsAndPatterns() throws Exception {
        String mark = UUID.randomUUID().toString();
        for (int i = 0; i < 3; i++) {
            broker.createTopic("many." + mark + "." + i, 2);
            broker.write(numbers("many." + mark + "." + i, 1, i * 10, i * 10 + 10));
        }
        assertThat(read(Kafka.topics("many." + mark + ".2", "many." + mark + ".0")
                        .bootstrap(broker.address())))
                .containsExactlyInAnyOrderElementsOf(IntStream.concat(IntStream.range(0, 10), IntStream.range(20, 30))
                        .boxed()
                        .toList());
        assertThat(read(Kafka.topicsLike("many\\." + mark + "\\..*").bootstrap(broker.address())))
                .containsExactlyInAnyOrderElementsOf(range(0, 30));
        assertThat(read(Kafka.topicsLike(".*" + mark + ".*")
                        .bootstrap(broker.address())
                        .sinceLastRun("many." + mark)))
                .as("without the topic that keeps how far was read")
                .hasSize(30);
        assertThatThrownBy(() -> read(Kafka.topics("many." + mark + ".2", "many." + mark + ".0")
                        .bootstrap(broker.address())
                        .from(KafkaOffsets.of(Map.of(0, 0L)))))
                .hasMessageContaining("use ofTopics");
        assertThatThrownBy(() -> read(Kafka.topicsLike("none-" + mark).bootstrap(broker.address())))
                .hasMessageContaining("no topic whose name matches none-" + mark);
        assertThatThrownBy(() -> read(reader("none-" + mark)))
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INPUT_NOT_FOUND));
    }

    @Test
    void badRowsAreRefusedSkippedOrCollected() throws Exception {
        String topic = topic(1);
        broker.write(Stream.of("{\"id\":1,\"country\":\"DE\"}", "{\"id\":\"x\"}", "[]", "nonsense")
                .map(text -> new ProducerRecord<byte[], byte[]>(topic, bytes(text)))
                .toList());
        assertThatThrownBy(() -> reader(topic).records(session, Order.class).collect())
                .hasMessageContaining(topic + ": partition 0, offset 1, column 'id'");
        assertThat(reader(topic).skipBadRows().records(session, Order.class).collect())
                .containsExactly(new Order(1, "DE"));
        CollectionAccumulator<BadRow> bad = session.collectionAccumulator("bad");
        reader(topic).collectBadRows(bad).records(session, Order.class).count();
        assertThat(bad.value())
                .extracting(BadRow::place)
                .containsExactly("partition 0, offset 1", "partition 0, offset 2", "partition 0, offset 3");
        CollectionAccumulator<BadRow> noLongs = session.collectionAccumulator("no longs");
        assertThat(reader(topic)
                        .collectBadRows(noLongs)
                        .values(session, KafkaFormat.of(LongDeserializer::new))
                        .collect())
                .as("eight bytes are a number")
                .hasSize(1);
        assertThat(noLongs.value())
                .first()
                .satisfies(row -> assertThat(row.reason()).contains("LongDeserializer rejects it"));
    }

    @Test
    void onlyWhatIsAboutTheBytesMakesABadRow() throws Exception {
        String topic = topic(1);
        broker.write(numbers(topic, 0, 0, 3));
        KafkaReader lenient = reader(topic).skipBadRows();
        assertThat(lenient.values(session, KafkaFormat.of(() -> refusing(() -> new IllegalArgumentException("odd"))))
                        .collect())
                .isEmpty();
        assertThatThrownBy(() -> lenient.values(
                                session,
                                KafkaFormat.of(() -> refusing(() ->
                                        new SerializationException("no schema", new ConnectException("no registry")))))
                        .collect())
                .hasMessageContaining("no schema");
    }

    private static Deserializer<String> refusing(Supplier<RuntimeException> reason) {
        return (topic, bytes) -> {
            throw reason.get();
        };
    }

    @Test
    void deletedRecordsAreAnErrorOrANotice() throws Exception {
        String topic = topic(1);
        broker.write(numbers(topic, 0, 0, 100));
        Dataset<String> planned = reader(topic).values(session, KafkaFormat.text());
        Dataset<String> lenient = reader(topic).allowLostRecords().values(session, KafkaFormat.text());
        try (Admin admin = broker.admin()) {
            admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(30)))
                    .all()
                    .get();
        }
        String lost = "up to 30, from offset 0 to 29";
        assertThatThrownBy(planned::collect).hasMessageContaining(lost);
        assertThat(lenient.count()).isEqualTo(70);
        assertThatThrownBy(() -> read(reader(topic).from(KafkaOffsets.of(Map.of(0, 0L)))))
                .hasMessageContaining(lost);
        assertThat(read(reader(topic)))
                .as("the earliest record is another one now")
                .isEqualTo(range(30, 100));
    }

    @Test
    void secretsAreNotShownAndWrongSettingsAreNamed() {
        String secret =
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"u\" password=\"hush\";";
        KafkaReader secured = Kafka.topic("t")
                .bootstrap(broker.address())
                .settings(Map.of(
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "PLAIN",
                        "sasl.jaas.config",
                        secret,
                        "default.api.timeout.ms",
                        "3000",
                        "request.timeout.ms",
                        "2000"));
        assertThatThrownBy(() -> secured.values(session, KafkaFormat.text()))
                .isInstanceOf(EngineException.class)
                .satisfies(e -> assertThat(Thrown.of(e).stackTrace()).doesNotContain("hush"));
        assertThat(ClientSettings.none()
                        .with(Map.of("sasl.jaas.config", secret))
                        .toString())
                .isEqualTo("[sasl.jaas.config]");
        assertThatThrownBy(() -> Kafka.topic("t").setting("auto.offset.reset", "latest"))
                .hasMessageContaining("from() sets the starting offsets");
        assertThatThrownBy(() -> Kafka.topic("t").records(session, Order.class))
                .hasMessageContaining("bootstrap(\"host:9092\")");
        assertThatThrownBy(() -> Kafka.topic("t").bootstrap("no port").records(session, Order.class))
                .hasMessageContaining("no port");
    }

    @Test
    void inputThatMayLoseRecordsIsIndeterminate() throws Exception {
        String plain = topic(1);
        String compacted = "compacted-" + UUID.randomUUID();
        broker.createTopic(compacted, 1, Map.of("cleanup.policy", "compact,delete"));
        broker.write(List.of(
                new ProducerRecord<>(plain, bytes("k"), bytes("1")),
                new ProducerRecord<>(compacted, bytes("k"), bytes("1"))));
        assertThat(plan(reader(plain))).doesNotContain("indeterminate");
        assertThat(plan(reader(plain).allowLostRecords())).contains("indeterminate");
        assertThat(plan(reader(compacted))).contains("indeterminate");
        assertThat(plan(Kafka.topics(plain, compacted).bootstrap(broker.address())))
                .contains("indeterminate");
        try (Admin admin = broker.settings().admin()) {
            OffsetRange unknown = new OffsetRange(new TopicPart("missing-" + UUID.randomUUID(), "id", 0), 0, 1);
            assertThat(CompactedTopics.mayAffect(admin, List.of(unknown)))
                    .as("a topic whose settings cannot be read")
                    .isTrue();
        }
    }

    private String plan(KafkaReader reader) {
        return reader.values(session, KafkaFormat.text()).repartition(2).explain();
    }

    @Test
    void theMissingOneOfSeveralTopicsIsNamed() throws Exception {
        KafkaReader reader = Kafka.topics(topic(1), "misspelled").bootstrap(broker.address());
        assertThatThrownBy(() -> read(reader)).hasMessageContaining("looking up misspelled failed");
    }
}
