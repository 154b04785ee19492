package io.evenkeel.kafka;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message of a topic, with its position. Immutable.
 *
 * @param offset its offset in the partition; not every offset has a message
 * @param timestamp its create time or log append time, as the topic is configured
 * @param key by which its partition was chosen, if it has one
 * @param value null where the message marks its key as deleted
 */
public record KafkaRecord<K, V>(
        String topic,
        int partition,
        long offset,
        Instant timestamp,
        @Nullable K key,
        @Nullable V value,
        List<KafkaHeader> headers) {}
