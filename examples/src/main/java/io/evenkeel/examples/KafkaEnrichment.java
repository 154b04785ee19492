package io.evenkeel.examples;

import io.evenkeel.internal.launcher.ExampleProgram;
import io.evenkeel.internal.launcher.UsageException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/** Reads a Kafka topic since the last run, joins a CSV file, and writes another topic, each message once. */
public final class KafkaEnrichment implements ExampleProgram {

    private static final String BOOTSTRAP = "--bootstrap";
    private static final String FROM = "--from";
    private static final String JOIN = "--join";
    private static final String ON = "--on";
    private static final String TO = "--to";
    private static final String NAME = "--run-name";
    private static final String CLIENT = "--client-settings";

    public static void main(String[] arguments) throws IOException {
        new KafkaEnrichment().run(List.of(arguments), System.out);
    }

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public String summary() {
        return "joins new messages of a Kafka topic with a CSV file, into another topic";
    }

    @Override
    public String usage() {
        return """
            --bootstrap HOST:PORT --from TOPIC --join FILE.csv --on COLUMN --to TOPIC [--run-name NAME]
            [--client-settings FILE]
            Reads the messages of a topic that arrived since the last run, whose values are JSON objects, adds the columns of the
            row of FILE.csv that has the same COLUMN, and writes them to another topic with the keys that they had. Messages
            without such a row are dropped. All are written in one transaction: a consumer with
            isolation.level=read_committed sees each once, even if the program was killed and restarted.
            NAME identifies the job across runs; by default it is derived from the topic names.
            FILE has Kafka client settings, such as those for TLS and SASL, one per line: security.protocol=SASL_SSL.
            """ + InputFlags.TABLE_USAGE;
    }

    @Override
    public void run(List<String> arguments, PrintStream out) throws IOException {
        Arguments parsed =
                Arguments.parse(arguments, Set.of(), InputFlags.ofTables(BOOTSTRAP, FROM, JOIN, ON, TO, NAME, CLIENT));
        if (!parsed.operands().isEmpty()) {
            throw new UsageException("unexpected arguments after the options: " + parsed.operands());
        }
        String from = needed(parsed, FROM);
        String to = needed(parsed, TO);
        try {
            EnrichedTopic topic = new EnrichedTopic(
                    needed(parsed, BOOTSTRAP),
                    clientSettings(parsed.options().getOrDefault(CLIENT, "")),
                    from,
                    to,
                    parsed.options().getOrDefault(NAME, from + "-to-" + to));
            long written = topic.write(needed(parsed, JOIN), needed(parsed, ON), parsed);
            out.println(written + " messages written to " + to);
        } catch (NoClassDefFoundError e) {
            throw new IllegalStateException(
                    "Kafka topics need the module evenkeel-io-kafka, which a distribution has in lib/kafka", e);
        }
    }

    private static String needed(Arguments arguments, String option) {
        String value = arguments.options().get(option);
        if (value == null) {
            throw new UsageException(option + " is needed");
        }
        return value;
    }

    private static Map<String, String> clientSettings(String file) throws IOException {
        Properties read = new Properties();
        if (!file.isEmpty()) {
            try (Reader text = Files.newBufferedReader(Path.of(file))) {
                read.load(text);
            }
        }
        Map<String, String> settings = new HashMap<>();
        read.stringPropertyNames().forEach(name -> settings.put(name, read.getProperty(name)));
        return settings;
    }
}
