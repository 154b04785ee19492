package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.RecordColumns;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A column, or a field nested in it, in rows whose structs are maps. Immutable.
 *
 * @param input the input that has the column, for messages
 */
public record ColumnPath(String column, List<String> fields, String input) {

    /**
     * Parses a name or a dotted path.
     *
     * @throws MissingColumnException if none of the columns is its first part
     */
    public static ColumnPath of(String path, List<String> columns, String input) {
        List<String> parts = columns.contains(path) ? List.of(path) : List.of(path.split("\\.", -1));
        if (!columns.contains(parts.get(0))) {
            throw new MissingColumnException(
                    ErrorCode.MALFORMED_INPUT,
                    input + ": no column '" + path + "'; its columns are " + RecordColumns.shown(columns));
        }
        return new ColumnPath(parts.get(0), parts.subList(1, parts.size()), input);
    }

    /** Returns the single value at this path, given that of the column. */
    public @Nullable Object valueIn(@Nullable Object columnValue) {
        Object value = columnValue;
        for (String field : fields) {
            if (value != null && !(value instanceof Map<?, ?> struct && struct.containsKey(field))) {
                throw new EngineException(
                        ErrorCode.MALFORMED_INPUT, input + ": column '" + column + "' has no field '" + field + "'");
            }
            value = value == null ? null : ((Map<?, ?>) value).get(field);
        }
        if (value instanceof Map || value instanceof List) {
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    input + ": '" + column + "' is nested, so it cannot be a key; name a scalar column");
        }
        return value;
    }
}
