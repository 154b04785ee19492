package io.evenkeel.internal.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.file.PathColumn;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.text.Outcomes;
import io.evenkeel.internal.text.ValueOrder;
import io.evenkeel.internal.text.Values;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Tells which lines hold wanted rows, by the paths of their files and the fields that a condition names, before rows are made of
 * them. Confined to one thread.
 */
final class WantedLines {

    private static final int MAX_CACHED_NAMES = 10_000;

    private final Condition condition;
    private final Map<String, String> boundNames = new HashMap<>();
    private final Map<String, Values> path = new HashMap<>();
    private final Set<String> fields = new HashSet<>();

    /** How fields map to record components; null for maps. */
    private final @Nullable RecordColumns components;

    WantedLines(Condition condition, Class<?> rowType) {
        this.condition = condition;
        this.components = rowType.isRecord() ? RecordColumns.of(rowType) : null;
    }

    /** The column name of the component that a field binds to if no field has that exact name; else the field's own name. */
    private String boundName(String field) {
        if (components == null) {
            return field;
        }
        OptionalInt index = components.loosely(field);
        return index.isPresent() ? components.names().get(index.getAsInt()) : field;
    }

    /** Called before the first line of each file. The values of its path count more than those of its fields. */
    void startFile(List<PathColumn> columns) {
        path.clear();
        columns.forEach(column -> path.put(column.name(), new Values.Stored(column)));
        columns.forEach(column -> path.putIfAbsent(boundName(column.name()), new Values.Stored(column)));
        fields.clear();
        fields.addAll(Outcomes.columns(condition));
        fields.removeAll(path.keySet());
    }

    /** Whether lines must be looked at: else all of a file that is read are wanted. */
    boolean dependOnFields() {
        return !fields.isEmpty();
    }

    /** Whether the object that the parser stands at is wanted; a field that it has not is null. */
    boolean has(JsonParser json) throws BadValueException {
        Map<String, Values> known = new HashMap<>(path);
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            JsonToken next = AnyValue.whole(json.nextToken());
            String bound = boundNames.size() < MAX_CACHED_NAMES
                    ? boundNames.computeIfAbsent(name, this::boundName)
                    : boundName(name);
            boolean isExact = fields.contains(name);
            boolean isFallback = fields.contains(bound) && !known.containsKey(bound);
            if (isExact || isFallback) {
                Values value = new Values.Stored(name, value(json, next, name), ValueOrder.TextReading.USUAL);
                if (isExact) {
                    known.put(name, value);
                }
                if (isFallback) {
                    known.put(bound, value);
                }
            } else {
                json.skipChildren();
            }
        }
        try {
            return Outcomes.canBeTrue(condition, name -> known.getOrDefault(name, Values.NONE));
        } catch (EngineException e) {
            if (e.code() != ErrorCode.INVALID_ARGUMENT) {
                throw e;
            }
            throw new BadValueException("", "", String.valueOf(e.getMessage()));
        }
    }

    private static @Nullable Object value(JsonParser json, JsonToken token, String field) throws BadValueException {
        if (token == JsonToken.START_OBJECT || token == JsonToken.START_ARRAY) {
            throw new BadValueException(
                    field, AnyValue.shown(json, token), "it is no single value, which a condition could compare");
        }
        return AnyValue.READER.read(json, token, field);
    }
}
