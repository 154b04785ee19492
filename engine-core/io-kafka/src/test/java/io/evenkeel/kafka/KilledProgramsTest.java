package io.evenkeel.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.format.json.JsonObjects;
import io.evenkeel.kafka.JoiningProgram.Named;
import io.evenkeel.testing.QuickJvm;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Programs and brokers that are killed anywhere: started again, the program leaves each result once. */
@ExtendWith(BrokerForTests.class)
@Tag("integration")
class KilledProgramsTest {

    private static final List<String> COUNTRIES = List.of("DE", "FR", "IT", "PL");

    private static final List<StopPoint> POINTS = List.of(StopPoint.values());

    private final TestBroker broker;
    private final EngineSession session;
    private final Path scratch;
    private final Path countries;
    private final Map<String, Integer> stops = new TreeMap<>();

    KilledProgramsTest(TestBroker broker, EngineSession session) throws IOException {
        this.broker = broker;
        this.session = session;
        this.scratch = broker.newDirectory();
        this.countries =
                Files.writeString(scratch.resolve("countries.csv"), "country,name\nDE,Germany\nFR,France\nIT,Italy\n");
    }

    @Test
    @Tag("scaled")
    void eachResultIsThereOnce() {
        runs("eachResultIsThereOnce", Scale.of(1, 2));
    }

    @Test
    @Tag("kafka")
    void eachResultIsThereOnceInTwentyRuns() {
        runs("eachResultIsThereOnceInTwentyRuns", 20);
    }

    @Test
    @Tag("slow")
    void eachResultIsThereOnceInManyRuns() {
        runs("eachResultIsThereOnceInManyRuns", 300);
    }

    private void runs(String method, int count) {
        stops.clear();
        Seeds.each("KilledProgramsTest#" + method, count, this::run);
        System.out.println(
                "ended: " + stops + "; partitions that a broker has forgotten to tell that a transaction ended: "
                        + broker.forgottenMarkers());
        if (!Seeds.isReplay()) {
            assertThat(stops)
                    .as("where programs and brokers were ended")
                    .hasSizeGreaterThan(Math.min(9, 1 + count / 5));
        }
    }

    /** What a run of the test reads, and has to find. */
    private final class Orders {

        private final String topic;
        private final Random random;
        private final Map<Long, String> expected = new HashMap<>();
        private long next;

        Orders(String topic, Random random) {
            this.topic = topic;
            this.random = random;
        }

        /** Some more, in transactions of which not all are committed, and without. */
        void write() {
            for (int part = random.nextInt(3); part >= 0; part--) {
                boolean isCommitted = random.nextInt(4) > 0;
                List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
                for (int i = random.nextInt(200); i >= 0; i--) {
                    String country = COUNTRIES.get(random.nextInt(COUNTRIES.size()));
                    if (isCommitted && !country.equals("PL")) {
                        expected.put(
                                next,
                                Map.of("DE", "Germany", "FR", "France", "IT", "Italy")
                                        .get(country));
                    }
                    String order = "{\"id\":" + next++ + ",\"country\":\"" + country + "\"}";
                    records.add(new ProducerRecord<>(topic, order.getBytes(StandardCharsets.UTF_8)));
                }
                broker.writeInTransaction(records, Optional.of(isCommitted));
            }
        }
    }

    private void run(long seed) throws Exception {
        Random random = new Random(seed);
        String from = "orders-" + seed + "-" + System.nanoTime();
        broker.createTopic(from, 1 + random.nextInt(3));
        Orders orders = new Orders(from, random);
        boolean toFiles = random.nextInt(3) == 0;
        String to = toFiles ? scratch.resolve(from) + "/" : "named-" + from;
        if (!toFiles) {
            broker.createTopic(to, 2);
        }
        orders.write();
        int starts = 0;
        for (int killed = random.nextInt(2); killed >= 0; killed--) {
            StopPoint point = POINTS.get(random.nextInt(POINTS.size()));
            endAt(point, random.nextInt(4) == 0, program(from, toFiles ? to + starts++ : to, point.name()));
            if (random.nextBoolean()) {
                orders.write();
            }
        }
        program(from, toFiles ? to + starts++ : to, "").run(session);
        Map<Long, List<String>> found = toFiles ? inFiles(to) : inTopic(to);
        Map<Long, List<String>> expected = new TreeMap<>();
        orders.expected.forEach((id, name) -> expected.put(id, List.of(name)));
        assertThat(found).as(broker::transactionLog).isEqualTo(expected);
        broker.deleteTopics(from);
    }

    private JoiningProgram program(String from, String output, String point) {
        return new JoiningProgram(broker.address(), from, countries, output, point);
    }

    /** Starts the program, and ends it or the broker where it stands still. */
    private void endAt(StopPoint point, boolean isBroker, JoiningProgram program) throws Exception {
        Path log = Files.createTempFile(scratch, "program", ".log");
        Process process = new ProcessBuilder(QuickJvm.command(
                        "-Xmx256m",
                        "-cp",
                        TestBroker.classPath(),
                        JoiningProgram.class.getName(),
                        program.bootstrap(),
                        program.from(),
                        program.countries().toString(),
                        program.output(),
                        program.point(),
                        Files.createTempDirectory(scratch, "local").toString()))
                .redirectError(log.toFile())
                .start();
        try (BufferedReader out = process.inputReader()) {
            String line = out.readLine();
            while (line != null && !line.startsWith(StopPoint.LINE)) {
                line = out.readLine();
            }
            if (line == null) { // The point does not come in this run.
                assertThat(process.waitFor())
                        .as(() -> text(log) + broker.transactionLog())
                        .isZero();
                return;
            }
            stops.merge((isBroker ? "broker at " : "program at ") + point, 1, Integer::sum);
            if (isBroker) {
                broker.kill();
                broker.startAgain();
                process.getOutputStream().write('\n');
                process.getOutputStream().flush();
                assertThat(process.waitFor(10, TimeUnit.MINUTES))
                        .as(() -> "the program goes on: " + log)
                        .isTrue();
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static String text(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private Map<Long, List<String>> inTopic(String topic) throws Exception {
        JsonObjects<Named> json = JsonObjects.of(Named.class);
        Map<Long, List<String>> found = new TreeMap<>();
        for (ConsumerRecord<byte[], byte[]> record : broker.committed(topic)) {
            Named named = json.read(record.value());
            found.computeIfAbsent(named.id(), id -> new ArrayList<>()).add(named.name());
        }
        return found;
    }

    private Map<Long, List<String>> inFiles(String directory) {
        Map<Long, List<String>> found = new TreeMap<>();
        session.json(directory + "*")
                .records(Named.class)
                .collect()
                .forEach(named -> found.computeIfAbsent(named.id(), id -> new ArrayList<>())
                        .add(named.name()));
        return found;
    }
}
