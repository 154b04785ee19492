package io.evenkeel.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.ColumnTypes;
import io.evenkeel.internal.record.RowClass;
import java.util.List;

/** The schemas of row classes, each derived once. Thread-safe. */
final class ClassSchemas {

    private static final ClassValue<Schema> KNOWN = new ClassValue<>() {
        @Override
        protected Schema computeValue(Class<?> type) {
            List<Schema.Column> columns = RowClass.of(type).properties().stream()
                    .map(property -> new Schema.Column(
                            property.column(),
                            ColumnTypes.of(property)
                                    .orElseThrow(() -> new EngineException(
                                            ErrorCode.INVALID_ARGUMENT,
                                            property + " has the type " + property.typeName()
                                                    + ", which contains itself or an unsupported type"))))
                    .toList();
            return Schema.of(columns);
        }
    };

    private ClassSchemas() {}

    static Schema of(Class<?> type) {
        return KNOWN.get(type);
    }
}
