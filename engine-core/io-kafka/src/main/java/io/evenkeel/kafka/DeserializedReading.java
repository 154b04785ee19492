package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.format.json.BadValueException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;

/**
 * Reads with a Kafka deserializer, and owns it. As in Kafka's own consumer, an exception means bad bytes, unless it
 * reports an unreachable service, such as a schema registry: that is not a bad row. Confined to the task's thread.
 */
record DeserializedReading<T>(Deserializer<? extends T> deserializer) implements KafkaFormat.Reading<T> {

    @Override
    public T read(String topic, Headers headers, byte[] bytes) throws BadValueException {
        try {
            return deserializer.deserialize(topic, headers, bytes);
        } catch (RuntimeException e) {
            String name = deserializer.getClass().getSimpleName();
            if (Thrown.causes(e).stream().anyMatch(DeserializedReading::isNotAboutBytes)) {
                throw new EngineException(
                        ErrorCode.BROKER_FAILED, name + " can't read records of " + topic + ": " + Thrown.textOf(e), e);
            }
            throw new BadValueException("", "", name + " rejects it: " + Thrown.textOf(e));
        }
    }

    private static boolean isNotAboutBytes(Throwable cause) {
        return (cause instanceof KafkaException && !(cause instanceof SerializationException))
                || cause instanceof SocketException
                || cause instanceof UnknownHostException
                || cause instanceof InterruptedIOException
                || cause instanceof SSLException;
    }

    @Override
    public void close() {
        deserializer.close();
    }
}
