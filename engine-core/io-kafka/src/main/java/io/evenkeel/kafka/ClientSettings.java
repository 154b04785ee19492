package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.Serializable;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * A program's Kafka client settings. Values may be secret, so this class never prints them. Immutable; travels with the
 * tasks.
 */
final class ClientSettings implements Serializable {

    private static final long serialVersionUID = 1;

    /** The default fetch size per partition: Kafka's default of 1 MB causes many requests a second. */
    private static final int PARTITION_FETCH_BYTES = 8 << 20;

    /** The default time that a broker may wait for more records: none will arrive at the end of a batch read. */
    private static final int FETCH_WAIT_MILLIS = 20;

    /** The default number of records per poll; Kafka's default of 500 is for latency-sensitive programs. */
    private static final int RECORDS_A_CALL = 10_000;

    /** The producer's default retry backoff. It always backs off once before its first transaction. */
    private static final int FIRST_PAUSE_MILLIS = 10;

    private static final String FORMATS =
            "pass the deserializer to the reader: values(session, KafkaFormat.of(MyDeserializer::new))";

    /**
     * A setting that the engine controls, because it would break exactly-once reads or writes, or be ignored.
     *
     * @param value the fixed value; empty if there is none
     * @param instead the advice for a program that sets another value
     */
    private record Ours(String value, String instead) {}

    private static final Map<String, Ours> OURS = Map.ofEntries(
            Map.entry(
                    ConsumerConfig.GROUP_ID_CONFIG,
                    new Ours("", "batch reads use no consumer group; sinceLastRun() stores the offsets")),
            Map.entry(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, new Ours("none", "from() sets the starting offsets")),
            Map.entry(
                    ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                    new Ours("false", "sinceLastRun() commits the offsets together with the output")),
            Map.entry(
                    ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                    new Ours("read_committed", "use readUncommitted() to read uncommitted messages")),
            Map.entry(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, new Ours("", FORMATS)),
            Map.entry(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, new Ours("", FORMATS)),
            Map.entry(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, new Ours("true", "the producer is always idempotent")),
            Map.entry(ProducerConfig.ACKS_CONFIG, new Ours("all", "writes always wait for all replicas")),
            Map.entry(
                    ProducerConfig.TRANSACTIONAL_ID_CONFIG,
                    new Ours("", "the engine sets the transactional id; atLeastOnce() writes without transactions")),
            Map.entry(
                    ProducerConfig.TRANSACTION_TWO_PHASE_COMMIT_ENABLE_CONFIG,
                    new Ours("false", "transactions always expire after transaction.timeout.ms")));

    private final Map<String, String> said;

    private ClientSettings(Map<String, String> said) {
        this.said = new TreeMap<>(said);
    }

    static ClientSettings none() {
        return new ClientSettings(Map.of());
    }

    ClientSettings with(Map<String, String> more) {
        more.forEach((name, value) -> {
            Ours ours = OURS.get(name);
            boolean isAllAcks =
                    name.equals(ProducerConfig.ACKS_CONFIG) && value.strip().equals("-1");
            if (ours != null && !isAllAcks && !ours.value().equalsIgnoreCase(value.strip())) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT, "Kafka's setting " + name + " can't be changed: " + ours.instead());
            }
        });
        Map<String, String> all = new HashMap<>(said);
        all.putAll(more);
        return new ClientSettings(all);
    }

    ClientSettings withBootstrap(String servers) {
        return with(Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, servers));
    }

    Optional<String> find(String name) {
        return Optional.ofNullable(said.get(name));
    }

    /** Returns the bootstrap servers, for messages. */
    String servers() {
        return find(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG)
                .filter(servers -> !servers.isBlank())
                .orElseThrow(() -> new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "no Kafka broker is set: name one or more with bootstrap(\"host:9092\")"));
    }

    /** Returns all settings in the form that Kafka's classes accept. */
    Map<String, Object> plain() {
        return new HashMap<>(said);
    }

    Admin admin() {
        servers();
        return KafkaFailures.connecting(this, () -> Admin.create(plain()));
    }

    /** Returns a consumer that has no group, commits nothing, and never resets its offset. */
    Consumer<byte[], byte[]> consumer(IsolationLevel isolation) {
        servers();
        Map<String, Object> all = plain();
        all.putIfAbsent(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, PARTITION_FETCH_BYTES);
        all.putIfAbsent(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, RECORDS_A_CALL);
        all.putIfAbsent(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_WAIT_MILLIS);
        all.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        all.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        all.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        all.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation.toString());
        return KafkaFailures.connecting(
                this, () -> new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
    }

    /** Returns an idempotent producer. */
    Producer<byte[], byte[]> producer(Map<String, Object> own) {
        servers();
        Map<String, Object> all = plain();
        all.putIfAbsent(ProducerConfig.RETRY_BACKOFF_MS_CONFIG, FIRST_PAUSE_MILLIS);
        all.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        all.put(ProducerConfig.ACKS_CONFIG, "all");
        all.putAll(own);
        return KafkaFailures.connecting(
                this, () -> new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer()));
    }

    /** Without the values. */
    @Override
    public String toString() {
        return said.keySet().toString();
    }
}
