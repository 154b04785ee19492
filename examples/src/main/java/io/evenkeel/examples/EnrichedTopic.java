package io.evenkeel.examples;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.internal.format.json.JsonText;
import io.evenkeel.internal.launcher.UsageException;
import io.evenkeel.kafka.Kafka;
import io.evenkeel.kafka.KafkaFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A topic whose messages are those of another one with more fields. Immutable.
 *
 * @param client settings of Kafka's clients
 * @param name the run name
 */
record EnrichedTopic(String bootstrap, Map<String, String> client, String from, String to, String name) {

    /** The parts of a message that this example uses. */
    @SuppressWarnings("ArrayRecordComponent") // the array is never modified
    record Message(byte @Nullable [] key, @Nullable Map<String, Object> fields) {

        /** Returns the join key as a string; null matches nothing. */
        @Nullable
        String text(String column) {
            Object value = fields == null ? null : fields.get(column);
            return value == null ? null : JsonText.of(value);
        }

        /**
         * Returns the message with a row's columns added; a name that is already in use gets the suffix {@code _right}.
         */
        Message with(Map<String, String> row, String on) {
            Map<String, Object> all = new LinkedHashMap<>(fields == null ? Map.of() : fields);
            row.forEach((column, value) -> {
                if (!column.equals(on)) {
                    String name = column;
                    while (all.containsKey(name)) {
                        name += "_right";
                    }
                    all.put(name, value);
                }
            });
            return new Message(key, all);
        }
    }

    /** Writes the messages that arrived since the last run, and returns their number. */
    @SuppressWarnings("NullAway") // a key may be null, and matches nothing then
    long write(String file, String column, Arguments flags) {
        try (EngineSession session = EngineSession.builder().build()) {
            List<String> columns = InputFlags.csv(session, file, flags).columns();
            if (!columns.contains(column)) {
                throw new UsageException("--on: " + file + " has no column '" + column + "', but " + columns);
            }
            KeyedDataset<@Nullable String, Map<String, String>> rows =
                    InputFlags.csv(session, file, flags).maps().keyBy(row -> row.get(column));
            Dataset<Message> messages = Kafka.topic(from)
                    .bootstrap(bootstrap)
                    .settings(client)
                    .sinceLastRun(name)
                    .messages(session, KafkaFormat.bytes(), KafkaFormat.jsonMaps())
                    .map(message -> new Message(message.key(), message.value()));
            return messages.keyBy(message -> message.text(column))
                    .join(rows)
                    .values()
                    .map(match -> match.key().with(match.value(), column))
                    .writeKafka(to)
                    .bootstrap(bootstrap)
                    .settings(client)
                    .key(Message::key)
                    .value(Message::fields)
                    .save();
        }
    }
}
