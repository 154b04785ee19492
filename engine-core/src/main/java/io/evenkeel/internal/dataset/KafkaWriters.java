package io.evenkeel.internal.dataset;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KafkaWriter;

/** Creates Kafka writers; found by {@link java.util.ServiceLoader}. The implementing module brings Kafka's client. */
public interface KafkaWriters {

    <T> KafkaWriter<T> of(Dataset<T> rows, String topic);
}
