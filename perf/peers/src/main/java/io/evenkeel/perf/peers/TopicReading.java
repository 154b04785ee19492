package io.evenkeel.perf.peers;

import com.sun.management.OperatingSystemMXBean;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.kafka.Kafka;
import io.evenkeel.kafka.KafkaFormat;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;

/**
 * Reads a topic with a loop around Kafka's consumer, with this engine and with Spark, alternating and each in its own
 * process: {@code TopicReading HOST:PORT RECORDS ROUNDS}. Stateless.
 */
public final class TopicReading {

    private static final int PARTITIONS = 4;
    private static final int RECORD_BYTES = 100;
    private static final List<String> ENGINES = List.of("loop", "evenkeel", "spark");

    private TopicReading() {}

    /** The record count and the total bytes of the values. */
    private record Total(long records, long bytes) {}

    public static void main(String[] arguments) throws Exception {
        String bootstrap = arguments[0];
        long records = Long.parseLong(arguments[1]);
        if (arguments.length > 3) {
            measure(arguments[3], bootstrap, "records-" + records);
            return;
        }
        fill(bootstrap, "records-" + records, records);
        for (int round = 0; round < Integer.parseInt(arguments[2]); round++) {
            for (String engine : ENGINES) {
                Process process = new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-Xmx2g",
                                "-XX:+UseParallelGC",
                                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                                "--add-opens=java.base/java.util=ALL-UNNAMED",
                                "-cp",
                                System.getProperty("java.class.path"),
                                TopicReading.class.getName(),
                                bootstrap,
                                arguments[1],
                                "1",
                                engine)
                        .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
                process.waitFor();
            }
        }
    }

    private static void fill(String bootstrap, String topic, long records)
            throws ExecutionException, InterruptedException {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "batch.size", 1 << 18, "linger.ms", 20);
        try (Admin admin = Admin.create(settings)) {
            if (admin.listTopics().names().get().contains(topic)) {
                return;
            }
            admin.createTopics(List.of(new NewTopic(topic, Optional.of(PARTITIONS), Optional.empty())))
                    .all()
                    .get();
        }
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (long i = 0; i < records; i++) {
                byte[] value = new byte[RECORD_BYTES];
                value[0] = (byte) i;
                Future<?> unused = producer.send(new ProducerRecord<>(topic, (int) (i % PARTITIONS), null, value));
            }
        }
    }

    private static void measure(String engine, String bootstrap, String topic) throws IOException {
        long begins = System.nanoTime();
        Total total = switch (engine) {
            case "loop" -> loop(bootstrap, topic);
            case "evenkeel" -> evenkeel(bootstrap, topic);
            case "spark" -> spark(bootstrap, topic);
            default -> throw new IllegalArgumentException(engine);
        };
        double seconds = (System.nanoTime() - begins) / 1e9;
        double cpu = ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime() / 1e9;
        System.out.printf(
                Locale.ROOT,
                "%-9s %d records, %d bytes in %.1f s, %.1f s of processors: %.2f M records a second, %.2f M a"
                        + " processor%n",
                engine,
                total.records(),
                total.bytes(),
                seconds,
                cpu,
                total.records() / seconds / 1e6,
                total.records() / cpu / 1e6);
        System.exit(0); // Spark leaves threads running
    }

    private static Total loop(String bootstrap, String topic) {
        long records = 0;
        long bytes = 0;
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream()
                    .anyMatch(partition -> consumer.position(partition) < ends.getOrDefault(partition, 0L))) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                    records++;
                    bytes += record.value().length;
                }
            }
        }
        return new Total(records, bytes);
    }

    private static Total evenkeel(String bootstrap, String topic) {
        try (EngineSession session = EngineSession.builder().master("local[2]").build()) {
            return Kafka.topic(topic)
                    .bootstrap(bootstrap)
                    .values(session, KafkaFormat.bytes())
                    .aggregate(
                            () -> new Total(0, 0),
                            (total, value) -> new Total(total.records() + 1, total.bytes() + value.length),
                            (one, other) -> new Total(one.records() + other.records(), one.bytes() + other.bytes()));
        }
    }

    private static Total spark(String bootstrap, String topic) throws IOException {
        try (SparkSession spark = SparkSession.builder()
                .master("local[2]")
                .config("spark.ui.enabled", "false")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.driver.bindAddress", "127.0.0.1")
                .getOrCreate()) {
            Row total = spark.read()
                    .format("kafka")
                    .option("kafka.bootstrap.servers", bootstrap)
                    .option("subscribe", topic)
                    .load()
                    .selectExpr("count(*)", "sum(length(value))")
                    .first();
            return new Total(total.getLong(0), total.getLong(1));
        }
    }
}
