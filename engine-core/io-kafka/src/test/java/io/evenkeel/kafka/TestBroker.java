package io.evenkeel.kafka;

import io.evenkeel.testing.QuickJvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A broker of Kafka on this machine, of the version that is on the class path, or on that of the property {@code evenkeel.test.kafka},
 * in a process of its own, which may be killed and started again with the same data. One serves all test classes of a run. Confined to
 * one thread at a time.
 */
final class TestBroker implements AutoCloseable {

    private static final String CLUSTER = "MkU3OEVBNTcwNTJENDM2Qg";

    private final Path directory;
    private final Path properties;
    private final String address;
    private @Nullable Process process;

    private TestBroker(Path directory, int port, int controller) throws IOException {
        this.directory = directory;
        this.address = "127.0.0.1:" + port;
        this.properties = Files.writeString(
                directory.resolve("server.properties"), """
                    process.roles=broker,controller
                    node.id=1
                    controller.quorum.voters=1@127.0.0.1:%2$d
                    listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
                    advertised.listeners=PLAINTEXT://127.0.0.1:%1$d
                    controller.listener.names=CONTROLLER
                    log.dirs=%3$s
                    num.partitions=3
                    offsets.topic.num.partitions=1
                    offsets.topic.replication.factor=1
                    transaction.state.log.num.partitions=1
                    transaction.state.log.replication.factor=1
                    transaction.state.log.min.isr=1
                    share.coordinator.state.topic.num.partitions=1
                    share.coordinator.state.topic.replication.factor=1
                    share.coordinator.state.topic.min.isr=1
                    broker.session.timeout.ms=4000
                    broker.heartbeat.interval.ms=500
                    log.retention.ms=-1
                    log.cleaner.dedupe.buffer.size=4194304
                    transaction.max.timeout.ms=400000
                    """.formatted(port, controller, directory.resolve("data")));
    }

    static TestBroker start() throws Exception {
        Path directory = Files.createTempDirectory("evenkeel-broker");
        TestBroker broker = new TestBroker(directory, freePort(), freePort());
        Process format = broker.java("kafka.tools.StorageTool", "format", "-t", CLUSTER, "-c", "" + broker.properties);
        if (format.waitFor() != 0) {
            throw new IllegalStateException(broker.log());
        }
        broker.startAgain();
        return broker;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Where the classes of the tests are, also if it is not the JVM's own class path that has them. */
    static String classPath() {
        return TestBroker.class.getClassLoader() instanceof URLClassLoader loader
                ? Arrays.stream(loader.getURLs()).map(URL::getPath).collect(Collectors.joining(File.pathSeparator))
                : System.getProperty("java.class.path");
    }

    private Process java(String mainClass, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(QuickJvm.command(
                "-Xmx384m",
                "-Devenkeel.test.log=INFO",
                "-cp",
                System.getProperty("evenkeel.test.kafka", classPath()),
                mainClass));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("log").toFile()))
                .start();
    }

    private String log() throws IOException {
        return Files.readString(directory.resolve("log"));
    }

    /** What it has said last of transactions. */
    String transactionLog() {
        try {
            List<String> lines = log().lines()
                    .filter(line -> line.contains("ransaction") || line.contains("Starting") || line.contains("ecover"))
                    .toList();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 200), lines.size()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    /**
     * How often it has taken partitions for deleted that had no leader while it started again, and not told them how a transaction
     * ended (KAFKA-20734).
     */
    long forgottenMarkers() {
        try (Stream<String> lines = Files.lines(directory.resolve("log"))) {
            return lines.filter(line -> line.contains("these partitions are likely deleted already"))
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends it at once, as a loss of power to the process would. */
    void kill() throws InterruptedException {
        Objects.requireNonNull(process).destroyForcibly().waitFor();
    }

    /** Starts it with the data that it has, and waits until it answers. */
    void startAgain() throws Exception {
        Process started = java("kafka.Kafka", properties.toString());
        process = started;
        try (Admin admin = Admin.create(Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, address))) {
            Awaitility.await().atMost(Duration.ofMinutes(5)).ignoreExceptions().until(() -> {
                if (!started.isAlive()) {
                    throw new AssertionError(log());
                }
                return !admin.describeCluster().nodes().get().isEmpty();
            });
        }
    }

    /** An empty directory, which is deleted with the broker's own files. */
    Path newDirectory() throws IOException {
        return Files.createTempDirectory(directory, "scratch");
    }

    String address() {
        return address;
    }

    ClientSettings settings() {
        return ClientSettings.none().withBootstrap(address);
    }

    Admin admin() {
        return settings().admin();
    }

    void createTopic(String name, int partitions, Map<String, String> configs)
            throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic(name, Optional.of(partitions), Optional.empty()).configs(configs)))
                    .all()
                    .get();
        }
    }

    void createTopic(String name, int partitions) throws ExecutionException, InterruptedException {
        createTopic(name, partitions, Map.of());
    }

    /** Deletes all topics of that test, so that a broker that was killed has less to look through when it starts again. */
    void deleteTopics(String namePart) throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            List<String> names = admin.listTopics().names().get().stream()
                    .filter(name -> name.contains(namePart))
                    .toList();
            admin.deleteTopics(names).all().get();
        }
    }

    /** Writes records without a transaction. */
    void write(Collection<ProducerRecord<byte[], byte[]>> records) {
        try (Producer<byte[], byte[]> producer = settings().producer(Map.of())) {
            sendAll(records, producer);
        }
    }

    private static void sendAll(Collection<ProducerRecord<byte[], byte[]>> records, Producer<byte[], byte[]> producer) {
        for (ProducerRecord<byte[], byte[]> record : records) {
            Future<?> unused = producer.send(record);
        }
    }

    /** Writes records in a transaction that ends as is said; it is left open where nothing is. */
    void writeInTransaction(Collection<ProducerRecord<byte[], byte[]>> records, Optional<Boolean> isCommitted) {
        writeInTransaction("test-" + System.nanoTime(), records, isCommitted);
    }

    /** The same with an id for the transaction. */
    void writeInTransaction(
            String id, Collection<ProducerRecord<byte[], byte[]>> records, Optional<Boolean> isCommitted) {
        Producer<byte[], byte[]> producer = settings().producer(Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, id));
        producer.initTransactions();
        producer.beginTransaction();
        sendAll(records, producer);
        producer.flush();
        isCommitted.ifPresent(yes -> {
            if (yes) {
                producer.commitTransaction();
            } else {
                producer.abortTransaction();
            }
        });
        producer.close(Duration.ZERO);
        if (isCommitted.isPresent()) {
            try (Admin admin = admin()) {
                TransactionEnd.settle(
                        admin, id, records.stream().map(ProducerRecord::topic).collect(Collectors.toSet()));
            }
        }
    }

    /** All records that a reader of committed ones gets. */
    List<ConsumerRecord<byte[], byte[]>> committed(String topic) {
        List<ConsumerRecord<byte[], byte[]>> all = new ArrayList<>();
        try (Consumer<byte[], byte[]> consumer = settings().consumer(IsolationLevel.READ_COMMITTED)) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream()
                    .anyMatch(partition -> consumer.position(partition) < ends.getOrDefault(partition, 0L))) {
                consumer.poll(Duration.ofMillis(100)).forEach(all::add);
            }
        }
        return all;
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
