package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.MalformedEncodingException;
import io.evenkeel.internal.format.json.BadValueException;
import io.evenkeel.internal.format.json.JsonObjects;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;

/**
 * The format of a message's key or value. Immutable.
 *
 * @param <T> the type that it is read as
 */
public final class KafkaFormat<T> implements Serializable {

    private static final long serialVersionUID = 1;

    private final Opening<T> opening;

    private KafkaFormat(Opening<T> opening) {
        this.opening = opening;
    }

    /** Creates the reader of a task. */
    @FunctionalInterface
    interface Opening<T> extends Serializable {
        Reading<T> open(TaskContext context, ClientSettings settings, boolean isKey) throws Exception;
    }

    /** Reads the bytes of one key or value after the other. Confined to the task's thread. */
    @FunctionalInterface
    interface Reading<T> extends AutoCloseable {

        T read(String topic, Headers headers, byte[] bytes) throws BadValueException;

        @Override
        default void close() {}
    }

    /** Returns the format of raw bytes. */
    public static KafkaFormat<byte[]> bytes() {
        return new KafkaFormat<>((context, settings, isKey) -> (topic, headers, bytes) -> bytes);
    }

    /** Returns the format of UTF-8 strings; malformed bytes are replaced. */
    public static KafkaFormat<String> text() {
        return new KafkaFormat<>(
                (context, settings, isKey) -> (topic, headers, bytes) -> new String(bytes, StandardCharsets.UTF_8));
    }

    /**
     * Returns a format that reads JSON objects as records of a class, as {@link io.evenkeel.dataset.JsonReader#records}
     * does.
     *
     * @throws EngineException if the class is not a row class, or has a property that can't be read
     */
    public static <R> KafkaFormat<R> json(Class<R> type) {
        DataFormat.JSON.requireReadable(type);
        return new KafkaFormat<>((context, settings, isKey) -> {
            JsonObjects<R> objects = JsonObjects.of(type);
            return (topic, headers, bytes) -> objects.read(bytes);
        });
    }

    /** Returns a format that reads JSON objects as maps, as {@link io.evenkeel.dataset.JsonReader#maps} does. */
    public static KafkaFormat<Map<String, Object>> jsonMaps() {
        return new KafkaFormat<>((context, settings, isKey) -> {
            JsonObjects<Map<String, Object>> objects = JsonObjects.of(Map.class);
            return (topic, headers, bytes) -> objects.read(bytes);
        });
    }

    /**
     * Returns the format of the engine's own encoding, which {@link io.evenkeel.dataset.KafkaWriter#encoded} writes.
     */
    public static <R> KafkaFormat<R> encoded(Class<R> type) {
        return new KafkaFormat<>((context, settings, isKey) -> {
            Codec<Object> codec = context.codecs().tagged();
            ByteReader in = new ByteReader();
            return (topic, headers, bytes) -> {
                in.reset(bytes, 0, bytes.length);
                try {
                    Object value = codec.read(in);
                    if (in.remaining() == 0 && type.isInstance(value)) {
                        return type.cast(value);
                    }
                } catch (MalformedEncodingException e) {
                    throw new BadValueException("", "", "it was not encoded by the engine: " + e.getMessage());
                }
                throw new BadValueException("", "", "it is not an encoded " + type.getName());
            };
        });
    }

    /**
     * Returns a format that uses a Kafka deserializer, such as that of a schema registry, configured with the reader's
     * settings. A record that it rejects is a bad row; an unreachable registry fails the task.
     *
     * @param deserializer creates one for each task
     */
    public static <T> KafkaFormat<T> of(SerializableSupplier<? extends Deserializer<? extends T>> deserializer) {
        return new KafkaFormat<>((context, settings, isKey) -> {
            Deserializer<? extends T> made = deserializer.get();
            made.configure(settings.plain(), isKey);
            return new DeserializedReading<>(made);
        });
    }

    Reading<T> open(TaskContext context, ClientSettings settings, boolean isKey) throws Exception {
        return opening.open(context, settings, isKey);
    }
}
