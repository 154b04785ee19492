package io.evenkeel.kafka;

import io.evenkeel.function.SerializableFunction;
import java.io.Serializable;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The program's functions that extract the parts of a message from a row. Immutable. */
record MessageParts<T>(
        SerializableFunction<? super T, ? extends @Nullable Object> key,
        SerializableFunction<? super T, ? extends @Nullable Object> value,
        SerializableFunction<? super T, ? extends Map<String, ?>> headers,
        SerializableFunction<? super T, ? extends @Nullable Instant> timestamp)
        implements Serializable {

    /** Returns parts with the row as the value, and nothing else. */
    @SuppressWarnings("NullAway") // null means absent, which the generic types can't express
    static <T> MessageParts<T> ofValues() {
        return new MessageParts<>(row -> null, row -> row, row -> Map.of(), row -> null);
    }
}
