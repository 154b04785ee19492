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
 * What the bytes of a key or a value mean. Immutable.
 *
 * @param <T> what they are read as
 */
public final class KafkaFormat<T> implements Serializable {

    private static final long serialVersionUID = 1;

    private final Opening<T> opening;

    private KafkaFormat(Opening<T> opening) {
        this.opening = opening;
    }

    /** Makes the reader of a task. */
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

    /** Bytes as they are. */
    public static KafkaFormat<byte[]> bytes() {
        return new KafkaFormat<>((context, settings, isKey) -> (topic, headers, bytes) -> bytes);
    }

    /** Text in UTF-8; what is none is replaced. */
    public static KafkaFormat<String> text() {
        return new KafkaFormat<>(
                (context, settings, isKey) -> (topic, headers, bytes) -> new String(bytes, StandardCharsets.UTF_8));
    }

    /**
     * JSON objects as records of a class, as {@link io.evenkeel.dataset.JsonReader#records} has them.
     *
     * @throws EngineException if the class is no row class, or has a property that can't be read
     */
    public static <R> KafkaFormat<R> json(Class<R> type) {
        DataFormat.JSON.requireReadable(type);
        return new KafkaFormat<>((context, settings, isKey) -> {
            JsonObjects<R> objects = JsonObjects.of(type);
            return (topic, headers, bytes) -> objects.read(bytes);
        });
    }

    /** JSON objects as maps, as {@link io.evenkeel.dataset.JsonReader#maps} has them. */
    public static KafkaFormat<Map<String, Object>> jsonMaps() {
        return new KafkaFormat<>((context, settings, isKey) -> {
            JsonObjects<Map<String, Object>> objects = JsonObjects.of(Map.class);
            return (topic, headers, bytes) -> objects.read(bytes);
        });
    }

    /** Values as the engine encodes them, which {@link io.evenkeel.dataset.KafkaWriter#encoded} writes. */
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
     * What one of Kafka's deserializers makes of the bytes, such as that of a schema registry. It is configured with the settings of
     * the reader. What it refuses is a bad row; that it can't reach a registry fails the task.
     *
     * @param deserializer makes one for each task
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
