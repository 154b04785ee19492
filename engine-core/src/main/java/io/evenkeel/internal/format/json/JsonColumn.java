package io.evenkeel.internal.format.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.BadRow;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.file.ColumnSink;
import io.evenkeel.internal.format.file.MissingColumnException;
import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.text.DetectedText;
import io.evenkeel.internal.format.text.LinesOfFile;
import io.evenkeel.internal.format.text.TextOptions;
import io.evenkeel.internal.record.RecordColumns;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** One field of the objects of a file, for tools that inspect a single file. Confined to one call. */
public final class JsonColumn {

    private static final int MAX_NAMES = 1_000;

    private final String file;
    private final List<String> path;

    /** The partition value from the file's path; null if the column is a field of the objects. */
    private final @Nullable PathColumn fixed;

    private final JsonFactory factory = JsonObjects.factory();
    private final Set<String> names = new LinkedHashSet<>();
    private boolean isFound;

    /** Whether the field of the current object is an object or a list; an error unless the row is bad anyway. */
    private boolean isNested;

    private JsonColumn(DetectedText file, @Nullable String column) {
        this.file = file.file().name();
        this.path = column == null ? List.of() : List.of(column.split("\\.", -1));
        this.fixed = column == null ? null : file.file().column(column).orElse(null);
        this.isFound = column == null || fixed != null;
        file.file().columns().forEach(known -> names.add(known.name()));
    }

    /**
     * Emits the field's values as strings in object order, and null for objects without it.
     *
     * @param column its name, or the dotted path of a nested field; null to emit a null for each object
     * @return the number of unreadable lines that were skipped
     * @throws MissingColumnException after the last null, if no object has the field; the message lists the existing
     *     fields
     */
    public static long read(
            DetectedText file, @Nullable String column, TextOptions options, BadRows badRows, ColumnSink values) {
        JsonColumn reading = new JsonColumn(file, column);
        long bad = 0;
        try (LinesOfFile lines = new LinesOfFile(file.text(), options)) {
            while (lines.advance()) {
                String line = lines.line();
                if (line.isBlank()) {
                    continue;
                }
                try {
                    values.accept(reading.value(line));
                } catch (BadValueException e) {
                    badRows.take(e.requireSkippable(
                            new BadRow(reading.file, lines.place(), e.field(), e.value(), e.reason())));
                    bad++;
                }
            }
        } catch (IOException e) {
            throw file.text().piece().failed(0, e);
        }
        if (!reading.isFound) {
            throw new MissingColumnException(
                    ErrorCode.MALFORMED_INPUT,
                    reading.file + ": no column '" + column + "'; its columns are "
                            + RecordColumns.shown(List.copyOf(reading.names)));
        }
        return bad;
    }

    private @Nullable String value(String line) throws BadValueException {
        try (JsonParser json = factory.createParser(ObjectReadContext.empty(), line)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new BadValueException("", JsonObjects.excerpt(line), "it is not a JSON object");
            }
            isNested = false;
            String value = field(json, 0);
            if (json.nextToken() != null) {
                throw new BadValueException("", JsonObjects.excerpt(line), "unexpected data after the object");
            }
            if (isNested) {
                throw new EngineException(
                        ErrorCode.MALFORMED_INPUT,
                        file + ": '" + String.join(".", path)
                                + "' is an object or a list, so it cannot be a key; name a scalar field");
            }
            return fixed == null ? value : fixed.value();
        } catch (JacksonException e) {
            throw new BadValueException("", JsonObjects.excerpt(line), JsonObjects.reason(e));
        }
    }

    /**
     * Returns the field's value as a string; null if it is null or absent. The parser is inside the object, and reads
     * it to its end.
     */
    private @Nullable String field(JsonParser json, int depth) {
        String value = null;
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            if (depth == 0 && names.size() < MAX_NAMES) {
                names.add(name);
            }
            JsonToken token = json.nextToken();
            boolean isOurs = depth < path.size() && name.equals(path.get(depth));
            boolean isLast = depth == path.size() - 1;
            if (isOurs && !isLast && token == JsonToken.START_OBJECT) {
                value = field(json, depth + 1);
            } else if (isOurs && isLast) {
                isFound = true;
                value = text(json, token);
            } else {
                json.skipChildren();
            }
        }
        return value;
    }

    private @Nullable String text(JsonParser json, @Nullable JsonToken token) {
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        if (token == JsonToken.START_OBJECT || token == JsonToken.START_ARRAY) {
            isNested = true;
            json.skipChildren();
            return null;
        }
        return json.getString();
    }
}
