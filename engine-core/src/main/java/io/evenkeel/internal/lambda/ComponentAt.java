package io.evenkeel.internal.lambda;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RecordShape;

/** Returns a component of a record. If the record is stored in columns, it just selects some. Immutable. */
public record ComponentAt(int index) implements SerializableFunction<Object, Object> {
    @Override
    @SuppressWarnings("NullAway") // components may be null
    public Object apply(Object row) {
        if (!(row instanceof Record)) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, "a row must be a record, not " + row);
        }
        return RecordShape.of(row.getClass()).components().get(index).valueOf(row);
    }
}
