package io.evenkeel.internal.format.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.InputListing;
import io.evenkeel.internal.format.text.LineScan;
import io.evenkeel.internal.format.text.TextOptions;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.format.text.TypeInference;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Infers the schema of JSON files from the first objects of each, at the driver. Confined to one thread. */
public final class JsonSchema {

    /** Nested objects with more distinct names are maps. */
    private static final int MAX_STRUCT_FIELDS = 200;

    private static final int MAX_COLUMNS = 10_000;

    private enum Kind {
        BOOLEAN,
        NUMBER,
        STRING,
        LIST,
        OBJECT
    }

    private final JsonFactory factory = JsonObjects.factory();
    private final String input;
    private final ValueSpelling spelling;
    private final Values rows = new Values();
    private long sampled;

    private JsonSchema(String input, TimeFormats times) {
        this.input = input;
        this.spelling = ValueSpelling.USUAL.withTimes(times);
    }

    /** Returns the schema that a sample of about this many objects has. Bad rows are left to the job. */
    public static Schema infer(String input, TextOptions options, TimeFormats times, long objects) {
        JsonSchema inference = new JsonSchema(input, times);
        List<FilePiece> files = InputListing.list(input);
        for (int i = 0; i < files.size() && inference.rows.fields.size() <= MAX_COLUMNS; i++) {
            long end = inference.sampled + TypeInference.share(objects - inference.sampled, files.size() - i);
            LineScan.forEachObject(files.get(i), options, line -> inference.add(line) && inference.sampled < end);
        }
        return TypeInference.withPartitionColumns(inference.result(), files);
    }

    private Schema result() {
        if (rows.fields.size() > MAX_COLUMNS) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the objects of " + input + " have more than " + MAX_COLUMNS
                            + " different fields; read them with maps(), or pass a schema");
        }
        return rows.schema();
    }

    /** Adds an object, and returns whether there is room for more. */
    private boolean add(String line) {
        sampled += line.isBlank() ? 0 : 1;
        if (isObject(line)) {
            try (JsonParser json = factory.createParser(ObjectReadContext.empty(), line)) {
                json.nextToken();
                rows.addFields(json, Integer.MAX_VALUE);
            }
        }
        return rows.fields.size() <= MAX_COLUMNS;
    }

    private boolean isObject(String line) {
        try (JsonParser json = factory.createParser(ObjectReadContext.empty(), line)) {
            boolean isObject = json.nextToken() == JsonToken.START_OBJECT;
            json.skipChildren();
            return isObject && json.nextToken() == null;
        } catch (JacksonException e) {
            return false;
        }
    }

    /** The values observed at one path of the objects. */
    private final class Values {

        private final Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        private final TypeInference numbers = new TypeInference(TypeInference.NUMBERS);
        private final TypeInference strings = new TypeInference(TypeInference.TIMES);
        private final Map<String, Values> fields = new LinkedHashMap<>();

        /** The elements of lists, or the values of the fields for which there was no room. */
        private @Nullable Values others;

        /** Whether a string was more than a word for NaN or an infinity, which is how those are written. */
        private boolean hasText;

        void add(JsonParser json) {
            JsonToken token = json.currentToken();
            if (token == JsonToken.START_OBJECT) {
                addFields(json, MAX_STRUCT_FIELDS);
            } else if (token == JsonToken.START_ARRAY) {
                kinds.add(Kind.LIST);
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    others().add(json);
                }
            } else if (token == JsonToken.VALUE_STRING) {
                kinds.add(Kind.STRING);
                strings.addQuoted(json.getString(), spelling);
                hasText |= !TypeInference.isQuotedNotFinite(json.getString());
                if (!hasText) {
                    numbers.add(json.getString(), type -> ValueSpelling.USUAL);
                }
            } else if (token.isNumeric()) {
                kinds.add(Kind.NUMBER);
                numbers.add(json.getString(), type -> ValueSpelling.USUAL);
            } else if (token.isBoolean()) {
                kinds.add(Kind.BOOLEAN);
            }
        }

        void addFields(JsonParser json, int limit) {
            kinds.add(Kind.OBJECT);
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                json.nextToken();
                field(name, limit).add(json);
            }
        }

        private Values field(String name, int limit) {
            boolean hasRoom = fields.size() < limit || fields.containsKey(name);
            return hasRoom ? fields.computeIfAbsent(name, unused -> new Values()) : others();
        }

        private Values others() {
            if (others == null) {
                others = new Values();
            }
            return others;
        }

        Schema schema() {
            List<Schema.Column> columns = new ArrayList<>();
            fields.forEach((name, values) -> columns.add(new Schema.Column(name, values.type())));
            return Schema.of(columns);
        }

        ColumnType type() {
            if (kinds.contains(Kind.NUMBER) && kinds.size() == (kinds.contains(Kind.STRING) && !hasText ? 2 : 1)) {
                return numbers.type().equals(ColumnType.STRING) ? ColumnType.ANY : numbers.type();
            } else if (kinds.size() > 1) {
                return ColumnType.ANY;
            } else if (kinds.contains(Kind.BOOLEAN)) {
                return ColumnType.BOOLEAN;
            } else if (kinds.contains(Kind.LIST)) {
                return ColumnType.list(others().type());
            } else if (kinds.contains(Kind.OBJECT)) {
                return others == null && !fields.isEmpty() ? ColumnType.struct(schema()) : mapType();
            }
            return strings.type();
        }

        private ColumnType mapType() {
            Values all = new Values();
            fields.values().forEach(all::addAll);
            all.addAll(others());
            return ColumnType.map(ColumnType.STRING, all.type());
        }

        /** Merges the values observed at another path. */
        private void addAll(Values other) {
            kinds.addAll(other.kinds);
            numbers.addAll(other.numbers);
            strings.addAll(other.strings);
            hasText |= other.hasText;
            other.fields.forEach(
                    (name, values) -> field(name, MAX_STRUCT_FIELDS).addAll(values));
            if (other.others != null) {
                others().addAll(other.others);
            }
        }
    }
}
