package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import java.time.Instant;
import java.util.Map;

/**
 * Writes rows to a Kafka topic, one message per row. Set options, then call {@link #save}. Immutable: each option
 * returns a new writer.
 *
 * <p>All rows of a run are written in one transaction, so consumers with {@code isolation.level=read_committed} see all
 * of them or none. The same transaction commits the offsets of incremental sources in the same cluster.
 *
 * <p>Byte arrays that the functions return are written unchanged, strings as UTF-8, and other values as JSON; null
 * stays null. If {@link #setting} configures Kafka serializers, they encode the keys and values instead.
 *
 * @param <T> the row type
 */
public interface KafkaWriter<T> {

    /** Sets the bootstrap servers as a comma-separated list, such as {@code host:9092}. */
    KafkaWriter<T> bootstrap(String servers);

    /**
     * Sets a Kafka producer property, such as {@code compression.type} or {@code security.protocol}. Its value never
     * appears in log or error messages.
     */
    KafkaWriter<T> setting(String name, String value);

    /** Sets several producer properties; see {@link #setting}. */
    KafkaWriter<T> settings(Map<String, String> settings);

    /**
     * Sets the function that returns the message key, by which Kafka chooses the partition. By default there is no key.
     */
    KafkaWriter<T> key(SerializableFunction<? super T, ?> key);

    /** Sets the function that returns the message value. The default is the row itself. */
    KafkaWriter<T> value(SerializableFunction<? super T, ?> value);

    /** Writes rows in the engine's binary encoding instead of JSON, for applications that have the same classes. */
    KafkaWriter<T> encoded();

    /** Sets the function that returns the message headers by name. By default there are none. */
    KafkaWriter<T> headers(SerializableFunction<? super T, ? extends Map<String, ?>> headers);

    /** Sets the function that returns the message timestamp. The default is the time of writing. */
    KafkaWriter<T> timestamp(SerializableFunction<? super T, Instant> timestamp);

    /**
     * Writes without transactions. Each task sends its rows immediately, so a retried task or a restarted application
     * writes duplicates. No row is lost.
     */
    KafkaWriter<T> atLeastOnce();

    /**
     * Runs the job.
     *
     * @return the number of messages written
     */
    long save();
}
