package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads objects as records: each component from its field, as {@link RecordColumns} finds it; other fields are ignored.
 * Confined to one thread.
 */
final class RecordReader implements ValueReader, RowReader {

    /** The maximum number of cached names; objects that are used as maps have new ones on each line. */
    private static final int KNOWN_NAMES = 1_000;

    private static final int NONE = -1;

    private final RowClass rowClass;
    private final RecordColumns columns;
    private final String[] names;
    private final ValueReader[] readers;
    private final Map<String, Integer> loose = new HashMap<>();

    /** The file's partition values by component index; null for components that are read from fields. */
    private final @Nullable PathColumn[] path;

    RecordReader(RowClass rowClass, ValueSpelling spelling, NumberStrings numbers) {
        this.rowClass = rowClass;
        this.columns = RecordColumns.of(rowClass);
        this.names = columns.names().toArray(String[]::new);
        this.readers = rowClass.properties().stream()
                .map(property -> rowClass.isInferred()
                        ? InferredValue.of(property.type(), property.decimal().orElse(null), spelling, numbers)
                        : ValueReader.of(property.type(), spelling, numbers))
                .toArray(ValueReader[]::new);
        this.path = new PathColumn[names.length];
    }

    /**
     * Returns the reader of a row class.
     *
     * @throws io.evenkeel.error.EngineException if it has a property that can't be read
     */
    static RecordReader of(RowClass type, TimeFormats times, NumberStrings numbers) {
        return new RecordReader(DataFormat.JSON.requireReadable(type), ValueSpelling.USUAL.withTimes(times), numbers);
    }

    @Override
    public void startFile(List<PathColumn> found) {
        Arrays.fill(path, null);
        for (PathColumn column : found) {
            int place = columns.exactly(column.name())
                    .orElse(columns.loosely(column.name()).orElse(NONE));
            if (place >= 0) {
                path[place] = column;
            }
        }
    }

    @Override
    public @Nullable Object read(JsonParser json, JsonToken token, String field) throws BadValueException {
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        if (token != JsonToken.START_OBJECT) {
            throw new BadValueException(field, AnyValue.shown(json, token), "it is not an object");
        }
        @Nullable Object[] values = new Object[readers.length];
        boolean[] found = new boolean[readers.length];
        NearFields near = null;
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            JsonToken next = AnyValue.whole(json.nextToken());
            int place = columns.exactly(name).orElse(NONE);
            if (place >= 0 && path[place] != null) {
                json.skipChildren();
                continue;
            }
            if (place >= 0) {
                values[place] = readers[place].read(json, next, AnyValue.below(field, name));
                found[place] = true;
                continue;
            }
            if (rowClass.isInferred() && next != JsonToken.VALUE_NULL) {
                throw new BadValueException(
                        AnyValue.below(field, name), AnyValue.shown(json, next), "the field is new");
            }
            int alike = loosely(name);
            if (alike >= 0 && !found[alike] && path[alike] == null) {
                near = near == null ? new NearFields(readers.length) : near;
                near.read(json, next, name, alike, readers[alike], AnyValue.below(field, name));
            } else {
                json.skipChildren();
            }
        }
        for (int i = 0; i < values.length; i++) {
            PathColumn column = path[i];
            if (column != null) {
                values[i] = readers[i].ofPath(column.value(), column.name());
            } else if (!found[i]) {
                values[i] = near != null && near.has(i)
                        ? near.value(i, columns, field)
                        : readers[i].missing(AnyValue.below(field, names[i]));
            }
        }
        return make(values, field);
    }

    RowClass rowClass() {
        return rowClass;
    }

    /** Returns whether a field contradicts an inferred schema, unless it is null. */
    boolean isNew(String name) {
        return rowClass.isInferred() && columns.exactly(name).isEmpty();
    }

    Property property(int component) {
        return rowClass.properties().get(component);
    }

    ValueReader reader(int component) {
        return readers[component];
    }

    int components() {
        return readers.length;
    }

    /** Returns the component that a field maps to unless another field takes precedence; -1 if there is none. */
    int componentOf(String name) {
        int place = columns.exactly(name).orElse(loosely(name));
        return place >= 0 && path[place] == null ? place : NONE;
    }

    /** Returns the stored value of a component whose field is missing or null: that of the path, if it has one. */
    @Nullable
    Object absent(int component) throws BadValueException {
        PathColumn column = path[component];
        return column == null
                ? readers[component].missing(names[component])
                : readers[component].ofPath(column.value(), names[component]);
    }

    private int loosely(String name) {
        Integer known = loose.get(name);
        if (known == null) {
            known = columns.loosely(name).orElse(NONE);
            if (loose.size() < KNOWN_NAMES) {
                loose.put(name, known);
            }
        }
        return known;
    }

    private Object make(@Nullable Object[] values, String field) throws BadValueException {
        try {
            return rowClass.create(values);
        } catch (RowCreationException e) {
            throw new BadValueException(field, Arrays.toString(values), e.reason());
        }
    }
}
