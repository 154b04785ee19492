package io.evenkeel.kafka;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.format.json.JsonBytes;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Encodes rows as messages. Immutable.
 *
 * @param isEncoded whether values are written as the engine encodes them, in place of JSON
 */
record MessageEncoder<T>(String topic, ClientSettings settings, MessageParts<T> parts, boolean isEncoded)
        implements Operator<T, OutgoingMessage> {

    @Override
    public String name() {
        return "encode for " + topic;
    }

    @Override
    public boolean seesPartitions() {
        return false;
    }

    @Override
    public boolean isRowByRow() {
        return true;
    }

    @Override
    public Records<OutgoingMessage> open(Records<T> input, TaskContext context) {
        return new Encoded(input, context);
    }

    /** Serialises one part of a message. */
    private interface Bytes extends AutoCloseable {

        /**
         * @param headers of the message; a serializer may add some
         */
        byte @Nullable [] of(@Nullable Object value, Headers headers);

        @Override
        default void close() {}
    }

    /** By Kafka's own serializer if the settings name one. */
    private Bytes bytes(String setting, boolean isKey, Bytes otherwise) {
        return settings.find(setting)
                .<Bytes>map(name -> {
                    Serializer<Object> serializer = serializer(name);
                    serializer.configure(settings.plain(), isKey);
                    return new Bytes() {
                        @Override
                        public byte @Nullable [] of(@Nullable Object given, Headers headers) {
                            return serializer.serialize(topic, headers, given);
                        }

                        @Override
                        public void close() {
                            serializer.close();
                        }
                    };
                })
                .orElse(otherwise);
    }

    @SuppressWarnings("unchecked") // the serializer itself rejects unsupported values
    private static Serializer<Object> serializer(String className) {
        try {
            return Utils.newInstance(className, Serializer.class);
        } catch (ClassNotFoundException e) {
            throw KafkaFailures.of("looking up the serializer " + className, e);
        }
    }

    /** The messages of a partition. Confined to the task's thread. */
    private final class Encoded implements Records<OutgoingMessage> {

        private final Records<T> input;
        private final JsonBytes json = new JsonBytes();
        private final Codec<Object> codec;
        private final ByteWriter encoded = new ByteWriter(1024);
        private final Bytes keys;
        private final Bytes values;

        Encoded(Records<T> input, TaskContext context) {
            this.input = input;
            this.codec = context.codecs().tagged();
            Bytes plain = (given, headers) -> plain(given);
            this.keys = bytes(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, true, plain);
            this.values = bytes(
                    ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG,
                    false,
                    isEncoded ? (given, headers) -> encoded(given) : plain);
        }

        private byte @Nullable [] plain(@Nullable Object given) {
            if (given == null || given instanceof byte[]) {
                return (byte[]) given;
            }
            return given instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : json.of(given);
        }

        private byte @Nullable [] encoded(@Nullable Object given) {
            if (given == null) {
                return null;
            }
            encoded.reset();
            codec.write(given, encoded);
            return encoded.toByteArray();
        }

        private OutgoingMessage encode(T row) throws Exception {
            Instant time = parts.timestamp().apply(row);
            Headers headers = new RecordHeaders();
            parts.headers().apply(row).forEach((name, content) -> headers.add(name, plain(content)));
            byte[] key = keys.of(parts.key().apply(row), headers);
            byte[] value = values.of(parts.value().apply(row), headers);
            return new OutgoingMessage(key, value, time == null ? null : time.toEpochMilli(), KafkaHeader.of(headers));
        }

        @Override
        public boolean tryAdvance(Sink<? super OutgoingMessage> sink) throws Exception {
            return input.tryAdvance(row -> sink.accept(encode(row)));
        }

        @Override
        public boolean forEachRemaining(Sink<? super OutgoingMessage> sink) throws Exception {
            return input.forEachRemaining(row -> sink.accept(encode(row)));
        }

        @Override
        public void close() throws IOException {
            try (input;
                    keys;
                    values) {
                encoded.reset();
            }
        }
    }
}
