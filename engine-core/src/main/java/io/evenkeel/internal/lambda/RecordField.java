package io.evenkeel.internal.lambda;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RecordShape;
import java.lang.reflect.Field;

/**
 * Casts a value to a record class and reads a field. Unlike {@link ComponentAt} it accepts no other class, so the
 * analysis treats it like that bytecode, whatever it knows about the rows. Immutable.
 */
public record RecordField(Class<?> type, int index) implements SerializableFunction<Object, Object> {

    Field field() {
        return RecordShape.of(type).fields().get(index);
    }

    @Override
    @SuppressWarnings("NullAway") // components may be null
    public Object apply(Object record) {
        return RecordShape.componentOf(type.cast(record), index);
    }
}
