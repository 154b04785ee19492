package io.evenkeel.kafka;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * A message on its way to the task that writes it. Immutable by convention: the arrays are never modified.
 *
 * @param timestamp in milliseconds; null for the time of writing
 */
@SuppressWarnings("ArrayRecordComponent") // handed over once
record OutgoingMessage(
        byte @Nullable [] key,
        byte @Nullable [] value,
        @Nullable Long timestamp,
        List<KafkaHeader> headers) {

    ProducerRecord<byte[], byte[]> record(String topic) {
        if (headers.isEmpty()) {
            return new ProducerRecord<>(topic, null, timestamp, key, value);
        }
        List<Header> all = new ArrayList<>(headers.size());
        headers.forEach(header -> all.add(new RecordHeader(header.name(), header.value())));
        return new ProducerRecord<>(topic, null, timestamp, key, value, all);
    }

    long bytes() {
        return (key == null ? 0 : key.length) + (long) (value == null ? 0 : value.length);
    }
}
