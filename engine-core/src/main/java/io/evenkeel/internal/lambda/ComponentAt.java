package io.evenkeel.internal.lambda;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import java.util.Optional;

/**
 * Returns a component of a record or a field of a bean. If the row is stored in columns, it just selects some. Immutable.
 *
 * @param index the position in the {@link RecordShape} of the class
 * @param column the name by which it is found in rows of other classes, such as a subclass with its own getter
 */
public record ComponentAt(Class<?> type, int index, String column) implements SerializableFunction<Object, Object> {

    @Override
    @SuppressWarnings("NullAway") // components may be null
    public Object apply(Object row) {
        if (row != null && row.getClass() == type) {
            return RecordShape.componentOf(row, index);
        } else if (row != null && RowClass.isRowClass(row.getClass())) {
            Optional<Property> property = RowClass.of(row.getClass()).property(column);
            if (property.isPresent()) {
                return property.get().get(row);
            }
        }
        throw new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                row == null ? "a row must be a record, not null" : "a row has no column '" + column + "': " + row);
    }
}
