package io.evenkeel.internal.format.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.text.ColumnEvidence;
import io.evenkeel.internal.format.text.LineScan;
import io.evenkeel.internal.format.text.TextOptions;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ValueType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Rejects a field that has both the string {@code "1.250"}, which is read as 1.25, and a string with a decimal comma.
 * The task may not read both, so the first string of either kind starts a search for the other. Confined to one thread.
 */
final class DecimalMarks implements NumberStrings {

    /** Every task may search, so the searches are limited. */
    private static final long MAX_SEARCHED_CHARS = 64 << 20;

    private static final int SAMPLED_OBJECTS = 100;

    /** The cost of opening a file, in characters. */
    private static final int OPEN_CHARS = 1 << 16;

    /** Map keys are part of a field's path, so there may be any number of fields. */
    private static final int MAX_FIELDS = 1_000;

    private static final Pattern LIST_INDEX = Pattern.compile("\\[\\d+]");

    private record Found(String file, String text) {}

    private final ValueType rows;
    private final TextOptions options;
    private final Supplier<FilePiece> current;
    private final Supplier<List<FilePiece>> input;
    private final JsonFactory factory = JsonObjects.factory();

    /** The first string of each kind, by the {@linkplain #key key} of its field. */
    private final Map<String, Found> points = new HashMap<>();

    private final Map<String, Found> commas = new HashMap<>();
    private final Map<String, String> keys = new HashMap<>();
    private boolean isPieceSearched;
    private boolean isInputSearched;

    /**
     * @param type the row class; null for maps
     * @param current the piece that the task is reading
     * @param input lists the files of the input; called only if a decimal comma occurs
     */
    DecimalMarks(
            @Nullable RowClass type,
            TextOptions options,
            Supplier<FilePiece> current,
            Supplier<List<FilePiece>> input) {
        this.rows = type == null ? new ValueType.Any() : type.valueType();
        this.options = options;
        this.current = current;
        this.input = input;
    }

    @Override
    public void check(String field, String text) {
        Map<String, Found> kind = kindOf(text);
        if (kind == null) {
            return;
        }
        String key = key(field);
        if (!kind.containsKey(key)) {
            add(kind, key, new Found(current.get().name(), text));
        }
        if (!isPieceSearched) {
            isPieceSearched = true;
            search(current.get(), SAMPLED_OBJECTS, MAX_SEARCHED_CHARS);
        }
        if (!isInputSearched && commas.containsKey(key) && !points.containsKey(key)) {
            isInputSearched = true;
            searchInput();
        }
        Found point = points.get(key);
        Found comma = commas.get(key);
        if (point != null && comma != null) {
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    comma.file() + ": field '" + field + "': '" + comma.text() + "' has a decimal comma, but '"
                            + point.text() + "'" + (point.file().equals(comma.file()) ? "" : " in " + point.file())
                            + " is read with a decimal point; read the field as a string and parse it in the program");
        }
    }

    private @Nullable Map<String, Found> kindOf(String text) {
        if (ColumnEvidence.isAmbiguousPoint(text)) {
            return points;
        }
        return ValueSpelling.USUAL.isUndetectedComma(text) ? commas : null;
    }

    private static void add(Map<String, Found> kind, String key, Found found) {
        if (kind.size() < MAX_FIELDS) {
            kind.putIfAbsent(key, found);
        }
    }

    /** Returns the same key for all elements of a list, all values of a map, and all names that match one component. */
    private String key(String field) {
        String key = keys.get(field);
        if (key == null) {
            StringBuilder path = new StringBuilder();
            ValueType type = rows;
            for (String name : LIST_INDEX.matcher(field).replaceAll("").split("\\.", -1)) {
                if (type instanceof ValueType.MapOf map) {
                    type = withoutLists(map.value());
                    path.append('.');
                    if (type instanceof ValueType.Scalar) {
                        break; // The rest is part of a map key with dots.
                    }
                } else {
                    type = withoutLists(typeOf(name, type));
                    path.append(RecordColumns.key(name)).append('.');
                }
            }
            key = path.toString();
            if (keys.size() < MAX_FIELDS) {
                keys.put(field, key);
            }
        }
        return key;
    }

    private static ValueType typeOf(String field, ValueType parent) {
        if (parent instanceof ValueType.Row row) {
            RowClass rowClass = row.rowClass();
            OptionalInt component = RecordColumns.of(rowClass).componentOf(field);
            if (component.isPresent()) {
                return rowClass.properties().get(component.getAsInt()).type();
            }
        }
        return new ValueType.Any();
    }

    private static ValueType withoutLists(ValueType type) {
        return type instanceof ValueType.ListOf list ? withoutLists(list.element()) : type;
    }

    private void searchInput() {
        String own = current.get().name();
        long left = MAX_SEARCHED_CHARS;
        for (FilePiece file : input.get()) {
            if (file.name().equals(own)) {
                search(file, Long.MAX_VALUE, MAX_SEARCHED_CHARS);
            } else if (left > 0) {
                left -= OPEN_CHARS + search(file, Long.MAX_VALUE, left);
            }
        }
    }

    /** Returns the number of characters that were searched. */
    private long search(FilePiece file, long maxObjects, long maxChars) {
        long[] objects = {0};
        long[] chars = {0};
        LineScan.forEachObject(file, options, line -> {
            try (JsonParser json = factory.createParser(ObjectReadContext.empty(), line)) {
                json.nextToken();
                visit(json, "", file.name());
            } catch (JacksonException e) {
                // The job reports or skips the line.
            }
            chars[0] += line.length();
            return ++objects[0] < maxObjects && chars[0] < maxChars;
        });
        return chars[0];
    }

    /** Reads the value at the current token to its end. */
    private void visit(JsonParser json, String field, String file) {
        if (json.currentToken() == JsonToken.START_OBJECT) {
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String below = AnyValue.below(field, json.currentName());
                json.nextToken();
                visit(json, below, file);
            }
        } else if (json.currentToken() == JsonToken.START_ARRAY) {
            while (json.nextToken() != null && json.currentToken() != JsonToken.END_ARRAY) {
                visit(json, field, file);
            }
        } else if (json.currentToken() == JsonToken.VALUE_STRING) {
            Map<String, Found> kind = kindOf(json.getString());
            if (kind != null) {
                add(kind, key(field), new Found(file, json.getString()));
            }
        }
    }
}
