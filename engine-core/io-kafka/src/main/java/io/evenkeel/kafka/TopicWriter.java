package io.evenkeel.kafka;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KafkaWriter;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.SourcePosition;
import io.evenkeel.kafka.PositionTopic.Kept;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.slf4j.LoggerFactory;

/** Writes rows to a topic, by default in one transaction. Immutable. */
final class TopicWriter<T> implements KafkaWriter<T> {

    private final Dataset<T> rows;
    private final MessageEncoder<T> encoder;
    private final boolean isAtLeastOnce;

    TopicWriter(Dataset<T> rows, String topic) {
        this(rows, new MessageEncoder<>(topic, ClientSettings.none(), MessageParts.ofValues(), false), false);
    }

    private TopicWriter(Dataset<T> rows, MessageEncoder<T> encoder, boolean isAtLeastOnce) {
        this.rows = rows;
        this.encoder = encoder;
        this.isAtLeastOnce = isAtLeastOnce;
    }

    TopicWriter<T> with(ClientSettings settings) {
        return with(new MessageEncoder<>(encoder.topic(), settings, encoder.parts(), encoder.isEncoded()));
    }

    private TopicWriter<T> with(MessageParts<T> parts) {
        return with(new MessageEncoder<>(encoder.topic(), encoder.settings(), parts, encoder.isEncoded()));
    }

    private TopicWriter<T> with(MessageEncoder<T> changed) {
        return new TopicWriter<>(rows, changed, isAtLeastOnce);
    }

    @Override
    public KafkaWriter<T> bootstrap(String servers) {
        return with(encoder.settings().withBootstrap(servers));
    }

    @Override
    public KafkaWriter<T> setting(String name, String value) {
        return with(encoder.settings().with(Map.of(name, value)));
    }

    @Override
    public KafkaWriter<T> settings(Map<String, String> settings) {
        return with(encoder.settings().with(settings));
    }

    @Override
    public KafkaWriter<T> key(SerializableFunction<? super T, ?> key) {
        MessageParts<T> parts = encoder.parts();
        return with(new MessageParts<>(key, parts.value(), parts.headers(), parts.timestamp()));
    }

    @Override
    public KafkaWriter<T> value(SerializableFunction<? super T, ?> value) {
        MessageParts<T> parts = encoder.parts();
        return with(new MessageParts<>(parts.key(), value, parts.headers(), parts.timestamp()));
    }

    @Override
    public KafkaWriter<T> encoded() {
        return with(new MessageEncoder<>(encoder.topic(), encoder.settings(), encoder.parts(), true));
    }

    @Override
    public KafkaWriter<T> headers(SerializableFunction<? super T, ? extends Map<String, ?>> headers) {
        MessageParts<T> parts = encoder.parts();
        return with(new MessageParts<>(parts.key(), parts.value(), headers, parts.timestamp()));
    }

    @Override
    public KafkaWriter<T> timestamp(SerializableFunction<? super T, Instant> timestamp) {
        MessageParts<T> parts = encoder.parts();
        return with(new MessageParts<>(parts.key(), parts.value(), parts.headers(), timestamp));
    }

    @Override
    public KafkaWriter<T> atLeastOnce() {
        return new TopicWriter<>(rows, encoder, true);
    }

    @Override
    public long save() {
        List<SourcePosition> positions = rows.positions();
        ClientVersion.warnIfOld();
        if (isAtLeastOnce) {
            requireTopic();
            long written = write(false, new PlainOutput(encoder.settings(), encoder.topic()));
            positions.forEach(SourcePosition::moveOn);
            return written;
        }
        if (positions.size() > 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "a transaction can advance only one named position, but these rows are read since the last runs of "
                            + positions.stream().map(SourcePosition::name).toList()
                            + ": read their topics with one reader, Kafka.topics(\"a\", \"b\")");
        }
        try (Admin admin = encoder.settings().admin()) {
            String cluster = KafkaFailures.get(
                    "asking " + encoder.settings().servers(),
                    admin.describeCluster().clusterId());
            if (positions.isEmpty()) {
                TransactionOwner owner = TransactionOwner.ofThisProcess();
                owner.endAbandoned(admin);
                String output = owner.newId();
                Duration timeout = prepare(admin, output, Set.of(encoder.topic()));
                return write(true, new UnmarkedOutput(encoder.settings(), encoder.topic(), timeout, output));
            }
            if (positions.get(0) instanceof KafkaPosition position && position.isIn(cluster)) {
                long written = write(admin, position.mark());
                position.moved();
                return written;
            }
            return writeMarked(positions.get(0), admin);
        }
    }

    /** A position that is stored elsewhere advances after the transaction, which contains a marker of the run. */
    long writeMarked(SourcePosition position, Admin admin) {
        PositionTopic marks = PositionTopic.of(encoder.settings(), position.name());
        marks.prepare(admin);
        Kept last = marks.read(admin);
        if (last.position().run().equals(position.run())) {
            position.moveOn();
            LoggerFactory.getLogger(TopicWriter.class)
                    .info(
                            "An earlier attempt has already written the rows read since the last"
                                    + " run of '{}'; the next run continues after them",
                            position.name());
            return 0;
        }
        position.commitWith(Optional.empty());
        byte[] next = last.position().withRun(position.run()).bytes();
        long written = write(admin, new RunMark(marks, position.run(), last.offset(), next));
        position.moveOn();
        return written;
    }

    /** Writes a named run, and returns when readers see its messages. */
    private long write(Admin admin, RunMark mark) {
        String id = mark.topic().topic();
        if (Heartbeat.isWriting(admin, id)) {
            throw new EngineException(
                    ErrorCode.OUTPUT_NOT_WRITABLE,
                    "another run of the same name is writing in the transaction " + id
                            + ": this run wrote no rows; start it again when the other one has ended");
        }
        Set<String> topics = Set.of(encoder.topic(), id);
        Duration timeout = prepare(admin, id, topics);
        long written = write(true, new MarkedOutput(encoder.settings(), encoder.topic(), timeout, mark));
        TransactionEnd.await(admin, id, topics);
        return written;
    }

    /**
     * Aborts a transaction that a dead program left open, and checks the permissions and the topic before the job runs.
     *
     * @return the transaction timeout
     */
    private Duration prepare(Admin admin, String id, Set<String> topics) {
        TransactionEnd.settle(admin, id, topics); // Choosing the timeout may erase the last outcome.
        Duration timeout = TransactionTimeout.of(admin, encoder.settings(), id);
        try (KafkaTransaction transaction = KafkaTransaction.open(encoder.settings(), admin, id, timeout, topics)) {
            transaction.requireTopic(encoder.topic());
        }
        return timeout;
    }

    private void requireTopic() {
        try (Producer<byte[], byte[]> producer = encoder.settings().producer(Map.of())) {
            KafkaFailures.asking(
                    "looking up the topic " + encoder.topic(), () -> producer.partitionsFor(encoder.topic()));
        }
    }

    private long write(boolean together, PartitionAction<OutgoingMessage, Long> output) {
        return rows.writeParts("writeKafka", encoder, together, output).stream()
                .mapToLong(Long::longValue)
                .sum();
    }
}
