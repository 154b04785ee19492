package io.evenkeel.kafka;

import io.evenkeel.internal.format.json.BadValueException;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.time.Instant;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Converts the records of topics to rows. Immutable. */
interface MessageMaker<R> extends Serializable {

    /** Returns the converter for a task. */
    Making<R> open(TaskContext context, ClientSettings settings) throws Exception;

    /** Confined to the task's thread. */
    interface Making<R> extends AutoCloseable {

        /** Returns the row; null if the record is skipped. */
        @Nullable
        R make(ConsumerRecord<byte[], byte[]> record) throws BadValueException;

        @Override
        void close();
    }

    /** Only the values. Tombstones, the records without a value, are skipped. */
    record Values<V>(KafkaFormat<V> format) implements MessageMaker<V> {

        @Override
        public Making<V> open(TaskContext context, ClientSettings settings) throws Exception {
            KafkaFormat.Reading<V> reading = format.open(context, settings, false);
            return new Making<>() {
                @Override
                public @Nullable V make(ConsumerRecord<byte[], byte[]> record) throws BadValueException {
                    byte[] value = record.value();
                    return value == null ? null : reading.read(record.topic(), record.headers(), value);
                }

                @Override
                public void close() {
                    reading.close();
                }
            };
        }
    }

    /** All of a record. */
    record Whole<K, V>(KafkaFormat<K> keys, KafkaFormat<V> values) implements MessageMaker<KafkaRecord<K, V>> {

        @Override
        public Making<KafkaRecord<K, V>> open(TaskContext context, ClientSettings settings) throws Exception {
            KafkaFormat.Reading<K> key = keys.open(context, settings, true);
            KafkaFormat.Reading<V> value = values.open(context, settings, false);
            return new Making<>() {
                @Override
                public KafkaRecord<K, V> make(ConsumerRecord<byte[], byte[]> record) throws BadValueException {
                    return new KafkaRecord<>(
                            record.topic(),
                            record.partition(),
                            record.offset(),
                            Instant.ofEpochMilli(record.timestamp()),
                            read(key, record, record.key()),
                            read(value, record, record.value()),
                            KafkaHeader.of(record.headers()));
                }

                @Override
                public void close() {
                    key.close();
                    value.close();
                }
            };
        }

        private static <T> @Nullable T read(
                KafkaFormat.Reading<T> reading, ConsumerRecord<?, ?> record, byte @Nullable [] bytes)
                throws BadValueException {
            return bytes == null ? null : reading.read(record.topic(), record.headers(), bytes);
        }
    }
}
