package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.record.RowClass;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads the objects of lines as rows, with the partition columns of the files. Confined to one thread. */
interface RowReader {

    /** Returns the reader for a row class or schema, or for maps if the type is null. */
    static RowReader of(@Nullable RowClass type, TimeFormats times, NumberStrings numbers) {
        return type == null ? new OfMaps() : RecordReader.of(type, times, numbers);
    }

    /** Called before the first row of each file. Its partition values take precedence over fields. */
    void startFile(List<PathColumn> columns);

    /** Reads the object that begins with a token. */
    @Nullable
    Object read(JsonParser json, JsonToken token, String field) throws BadValueException;

    /** Rows as maps. */
    final class OfMaps implements RowReader {

        private final ValueReader.OfMap maps = new ValueReader.OfMap(AnyValue.READER);
        private List<PathColumn> path = List.of();

        @Override
        public void startFile(List<PathColumn> columns) {
            path = columns;
        }

        @Override
        public @Nullable Object read(JsonParser json, JsonToken token, String field) throws BadValueException {
            Object row = maps.read(json, token, field);
            if (path.isEmpty() || !(row instanceof Map<?, ?> fields)) {
                return row;
            }
            Map<@Nullable Object, @Nullable Object> all = new LinkedHashMap<>(fields);
            path.forEach(column -> all.put(column.name(), column.value()));
            return Collections.unmodifiableMap(all);
        }
    }
}
