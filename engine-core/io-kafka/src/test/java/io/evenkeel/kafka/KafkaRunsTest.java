package io.evenkeel.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KafkaWriter;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.exec.operator.SourcePosition;
import io.evenkeel.jdbc.ConnectionFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs that go on where the last one ended, with outputs of all kinds. */
@ExtendWith(BrokerForTests.class)
@Timeout(120)
@Tag("integration")
class KafkaRunsTest {

    private final TestBroker broker;
    private final EngineSession session;
    private final Path scratch;

    KafkaRunsTest(TestBroker broker, EngineSession session) throws IOException {
        this.broker = broker;
        this.session = session;
        this.scratch = broker.newDirectory();
    }

    record Row(long n) {}

    private String topic(int partitions) throws Exception {
        String name = "since-" + UUID.randomUUID();
        broker.createTopic(name, partitions);
        return name;
    }

    private void write(String topic, int from, int to) {
        broker.write(IntStream.range(from, to)
                .mapToObj(i -> new ProducerRecord<byte[], byte[]>(topic, ("" + i).getBytes(StandardCharsets.UTF_8)))
                .toList());
    }

    private Dataset<Long> numbers(String topic, String name) {
        return Kafka.topic(topic)
                .bootstrap(broker.address())
                .sinceLastRun(name)
                .values(session, KafkaFormat.text())
                .map(Long::parseLong);
    }

    private static List<Long> range(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    @Test
    void topics() throws Exception {
        String from = topic(3);
        String to = topic(2);
        for (int run = 0; run < 3; run++) {
            write(from, run * 100, run * 100 + 100);
            assertThat(numbers(from, "to-topic-" + from)
                            .writeKafka(to)
                            .bootstrap(broker.address())
                            .save())
                    .isEqualTo(100);
        }
        assertThat(numbers(from, "to-topic-" + from).count()).isZero();
        assertThat(numbers(from, "another-" + from).count())
                .as("a reader with its own name")
                .isEqualTo(300);
        assertThat(broker.committed(to).stream()
                        .map(record -> Long.parseLong(new String(record.value(), StandardCharsets.UTF_8)))
                        .sorted())
                .isEqualTo(range(0, 300));
    }

    @Test
    void filesAndWhatHappensOtherwise() throws Exception {
        String from = topic(3);
        String name = "to-files-" + from;
        write(from, 0, 100);
        Dataset<Long> first = numbers(from, name);
        assertThat(first.count()).as("moves nothing").isEqualTo(100);
        assertThatThrownBy(() -> first.map(n -> 1 / (n - 50)).saveAsTextFile(scratch + "/" + name + "/failed"))
                .hasMessageContaining("by zero");
        first.saveAsTextFile(scratch + "/" + name + "/0");
        assertThatThrownBy(() -> first.saveAsTextFile(scratch + "/" + name + "/twice"))
                .hasMessageContaining("can have only one output")
                .hasMessageContaining("a reader with its own name");
        write(from, 100, 150);
        Dataset<Long> slow = numbers(from, name);
        numbers(from, name).saveAsTextFile(scratch + "/" + name + "/1");
        assertThatThrownBy(() -> slow.saveAsTextFile(scratch + "/" + name + "/2"))
                .as("two at a time")
                .hasMessageContaining("another run has continued from the same position");
        assertThat(session.textFile(scratch + "/" + name + "/*")
                        .map(Long::parseLong)
                        .collect())
                .containsExactlyInAnyOrderElementsOf(range(0, 150));
    }

    /** As a program leaves it that dies between the two commits. */
    @Test
    void anOutputIsAskedWhetherItHasTheRun() throws Exception {
        for (boolean isWritten : new boolean[] {true, false}) {
            String from = topic(1);
            String name = "asked-" + from;
            write(from, 0, 10);
            Path output = scratch.resolve(name);
            Dataset<Long> first = numbers(from, name);
            first.positions().get(0).commitWith(Optional.of(output.toUri().toString()));
            if (isWritten) {
                Files.createDirectory(output);
                Files.createFile(
                        output.resolve("_run-" + first.positions().get(0).run()));
            }
            write(from, 10, 20);
            assertThat(numbers(from, name).collect())
                    .as("written: " + isWritten)
                    .isEqualTo(range(isWritten ? 10 : 0, 20));
        }
    }

    /** A save has failed, and the program calls it again without knowing whether the commit took effect. */
    @Test
    void aRetriedSaveDoesNotAppendACommittedRunAgain() throws Exception {
        for (boolean isWritten : new boolean[] {true, false}) {
            String from = topic(1);
            write(from, 0, 10);
            Path table = Files.createDirectory(scratch.resolve(from));
            Dataset<Row> rows = numbers(from, from).map(Row::new);
            rows.positions().get(0).commitWith(Optional.of(table.toUri().toString()));
            Runnable save = rows.writeJson(table.toString()).mode(SaveMode.APPEND)::save;
            if (isWritten) {
                session.range(0, 10)
                        .map(Row::new)
                        .writeJson(table.toString())
                        .mode(SaveMode.APPEND)
                        .save();
                Files.createFile(table.resolve("_run-" + rows.positions().get(0).run()));
                assertThatThrownBy(save::run).hasMessageContaining("already written");
            } else {
                save.run();
            }
            assertThat(session.json(table.toString())
                            .records(Row.class)
                            .map(Row::n)
                            .collect())
                    .containsExactlyInAnyOrderElementsOf(range(0, 10));
            assertThat(numbers(from, from).count()).isZero();
        }
    }

    @Test
    void aWriterFromAnotherClusterKeepsThePositionOfItsName() throws Exception {
        String from = topic(1);
        String to = topic(1);
        Runnable writeFromElsewhere = () -> {
            SourcePosition elsewhere = new SourcePosition() {
                private final String run = UUID.randomUUID().toString();

                @Override
                public String name() {
                    return from;
                }

                @Override
                public String run() {
                    return run;
                }

                @Override
                public void commitWith(Optional<String> place) {}

                @Override
                public void moveOn() {}
            };
            try (Admin admin = broker.admin()) {
                new TopicWriter<>(session.of(List.of("1")), to)
                        .with(broker.settings())
                        .writeMarked(elsewhere, admin);
            }
        };
        write(from, 0, 10);
        writeFromElsewhere.run();
        Dataset<String> first = Kafka.topic(from)
                .bootstrap(broker.address())
                .from(KafkaOffsets.of(Map.of(0, 4L)))
                .sinceLastRun(from)
                .values(session, KafkaFormat.text());
        assertThat(first.count()).isEqualTo(6);
        advance(first);
        write(from, 10, 20);
        writeFromElsewhere.run();
        assertThat(numbers(from, from).collect()).isEqualTo(range(10, 20));
        assertThat(broker.committed(to)).hasSize(2);
    }

    @Test
    void aTopicThatIsRecreatedAfterPlanningFailsTheJob() throws Exception {
        String from = topic(1);
        write(from, 0, 5);
        Dataset<Long> planned = numbers(from, "recreated-" + UUID.randomUUID());
        broker.deleteTopics(from);
        Awaitility.await().ignoreExceptions().untilAsserted(() -> broker.createTopic(from, 1));
        write(from, 10, 20);
        assertThatThrownBy(planned::collect).hasMessageContaining("was deleted and created again");
    }

    @Test
    void databases() throws Exception {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
        ConnectionFactory connections = () -> DriverManager.getConnection(url);
        try (Connection connection = connections.open();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE numbers (n BIGINT)");
            String from = topic(3);
            for (int run = 0; run < 2; run++) {
                write(from, run * 100, run * 100 + 100);
                numbers(from, "to-table-" + from)
                        .map(Row::new)
                        .writeJdbc(connections)
                        .insert("numbers", Row.class);
            }
            assertThat(numbersIn(statement)).isEqualTo(range(0, 200));
        }
    }

    @Test
    void aDatabaseRunIsNotResumedWithOtherOffsets() throws Exception {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
        ConnectionFactory connections = () -> DriverManager.getConnection(url);
        try (Connection connection = connections.open();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE numbers (n BIGINT)");
            String from = topic(1);
            write(from, 0, 40_000);
            KafkaReader reader = Kafka.topic(from).bootstrap(broker.address()).minPartitions(2);
            assertThat(insertAsRun(reader, connections)).isEqualTo(40);
            // As if the program had died before its second partition.
            statement.execute("DELETE FROM evenkeel_commits WHERE part = 1");
            statement.execute("DELETE FROM numbers WHERE n >= 20000");
            write(from, 40_000, 40_010);

            assertThatThrownBy(() -> insertAsRun(reader, connections)).hasMessageContaining("split differently");
            insertAsRun(reader.to(KafkaOffsets.of(Map.of(0, 40_000L))), connections);
            assertThat(numbersIn(statement))
                    .isEqualTo(
                            range(0, 40_000).stream().filter(n -> n % 1000 == 0).toList());
        }
    }

    private long insertAsRun(KafkaReader reader, ConnectionFactory connections) {
        return reader.values(session, KafkaFormat.text())
                .map(text -> new Row(Long.parseLong(text)))
                .filter(row -> row.n() % 1000 == 0)
                .writeJdbc(connections)
                .runId("run")
                .insert("numbers", Row.class);
    }

    private static List<Long> numbersIn(Statement statement) throws SQLException {
        List<Long> numbers = new ArrayList<>();
        try (ResultSet result = statement.executeQuery("SELECT n FROM numbers ORDER BY n")) {
            while (result.next()) {
                numbers.add(result.getLong(1));
            }
        }
        return numbers;
    }

    @Test
    void topicsThatGrowOrAreMadeAnew() throws Exception {
        String from = topic(1);
        String name = "growing-" + from;
        write(from, 0, 10);
        numbers(from, name).saveAsTextFile(scratch + "/" + name + "-0");
        try (Admin admin = broker.admin()) {
            admin.createPartitions(Map.of(from, NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            broker.write(List.of(new ProducerRecord<>(from, 1, null, "10".getBytes(StandardCharsets.UTF_8))));
            assertThat(numbers(from, name).collect()).containsExactly(10L);
            admin.deleteTopics(List.of(from)).all().get();
        }
        Awaitility.await().ignoreExceptions().until(() -> {
            broker.createTopic(from, 1);
            return true;
        });
        write(from, 0, 15);
        assertThat(numbers(from, name).collect()).as("none of these was read").isEqualTo(range(0, 15));
    }

    @Test
    void namesAreChecked() {
        assertThatThrownBy(() -> numbers("any", "daily report")).hasMessageContaining("not 'daily report'");
    }

    /** Moves a name past what it reads now. */
    private static void advance(Dataset<?> rows) {
        rows.positions().get(0).moveOn();
    }

    private void deleteRecords(String topic, int partition, long before) throws Exception {
        try (Admin admin = broker.admin()) {
            admin.deleteRecords(Map.of(new TopicPartition(topic, partition), RecordsToDelete.beforeOffset(before)))
                    .all()
                    .get();
        }
    }

    private Dataset<String> values(KafkaReader reader, String name) {
        return reader.bootstrap(broker.address()).sinceLastRun(name).values(session, KafkaFormat.text());
    }

    private KeptPosition stored(String name) {
        return PositionTopic.of(broker.settings(), name).read().position();
    }

    private void awaitPartitions(String topic, int count) {
        try (Admin admin = broker.admin()) {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> count
                            == KafkaFailures.ifAvailable(
                                            "test",
                                            admin.describeTopics(List.of(topic)).allTopicNames())
                                    .map(topics -> topics.values()
                                            .iterator()
                                            .next()
                                            .partitions()
                                            .size())
                                    .orElse(0));
        }
    }

    @Test
    void recordsThatExpireInNewPartitionsAndTopicsAreLost() throws Exception {
        String from = topic(1);
        String added = from + "-added";
        advance(numbers(from, from));
        broker.createTopic(added, 1);
        write(added, 0, 10);
        deleteRecords(added, 0, 6);
        assertThatThrownBy(() -> values(Kafka.topicsLike(from + ".*"), from)).hasMessageContaining("up to 6");
        assertThat(values(Kafka.topics(from, added), from).count())
                .as("a topic that the program adds starts at its earliest offset")
                .isEqualTo(4);

        try (Admin admin = broker.admin()) {
            admin.createPartitions(Map.of(from, NewPartitions.increaseTo(2)))
                    .all()
                    .get();
        }
        awaitPartitions(from, 2);
        broker.write(Collections.nCopies(5, new ProducerRecord<>(from, 1, null, new byte[] {'7'})));
        deleteRecords(from, 1, 3);
        assertThatThrownBy(() -> numbers(from, from)).hasMessageContaining("up to 3");
        assertThat(values(Kafka.topic(from).allowLostRecords(), from).count()).isEqualTo(2);
    }

    @Test
    void anExpiredPositionIsNotAFirstRun() throws Exception {
        String from = topic(1);
        String positions = "evenkeel-position-" + from;
        broker.createTopic(positions, 1, Map.of("retention.ms", "604800000"));
        advance(numbers(from, from));
        try (Admin admin = broker.admin()) {
            assertThat(new PositionTopicSetup(admin, positions).expiry())
                    .get()
                    .asString()
                    .contains("604800000 ms");
        }
        deleteRecords(positions, 0, -1);
        assertThatThrownBy(() -> numbers(from, from)).hasMessageContaining("has deleted the position");
    }

    @Test
    void onlyDeletedTopicsLeaveThePosition() throws Exception {
        String from = topic(1);
        String paused = topic(1);
        String deleted = topic(1);
        write(deleted, 0, 3);
        KafkaReader all = Kafka.topics(from, paused, deleted);
        advance(values(all, from));
        write(deleted, 3, 5);
        values(all, from).positions().get(0).commitWith(Optional.empty());
        broker.deleteTopics(deleted);
        awaitPartitions(deleted, 0);
        assertThatThrownBy(() -> numbers(from, from)).as("the pending run").hasMessageContaining("up to 2");
        advance(values(Kafka.topic(from).allowLostRecords(), from));
        advance(numbers(from, from));
        assertThat(stored(from).topics()).containsExactlyInAnyOrder(from, paused);
    }

    @Test
    void aPositionWithoutTopicIdsIsContinued() throws Exception {
        String from = topic(1);
        write(from, 0, 10);
        PositionTopic position = PositionTopic.of(broker.settings(), from);
        try (Admin admin = broker.admin()) {
            position.prepare(admin);
        }
        TopicPart withoutId = new TopicPart(from, Uuid.ZERO_UUID.toString(), 0);
        position.replace(-1, new KeptPosition("old", Map.of(withoutId, 7L), Optional.empty()));
        assertThat(numbers(from, from).collect()).isEqualTo(range(7, 10));
    }

    /** Tagged because a long pause of this JVM makes the live writer look dead. */
    @Test
    @Tag("kafka")
    @SuppressWarnings("try") // the heartbeat only has to be open
    void aLiveWriterOfTheSameNameIsNotFencedButADeadOneIs() throws Exception {
        String from = topic(1);
        String to = topic(1);
        write(from, 0, 10);
        KafkaWriter<Long> second = numbers(from, from).writeKafka(to).bootstrap(broker.address());
        String id = "evenkeel-position-" + from;
        broker.writeInTransaction(id, List.of(new ProducerRecord<>(to, new byte[] {'7'})), Optional.empty());
        try (Admin admin = broker.admin();
                Heartbeat heartbeat = new Heartbeat(admin, id)) {
            assertThatThrownBy(second::save).hasMessageContaining("another run of the same name is writing");
        }
        assertThat(second.save()).isEqualTo(10);
        assertThat(broker.committed(to)).hasSize(10);
    }
}
