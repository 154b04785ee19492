package io.evenkeel.internal.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.file.PathColumn;
import io.evenkeel.internal.record.RecordColumns;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads objects as records: each component from its field, as {@link RecordColumns} finds it; other fields are left alone.
 * Confined to one thread.
 */
final class RecordReader implements ValueReader, RowReader {

    /** How many names are remembered; objects that are tables have new ones on each line. */
    private static final int KNOWN_NAMES = 1_000;

    private static final int NONE = -1;

    private final String title;
    private final RecordColumns columns;
    private final String[] names;
    private final ValueReader[] readers;
    private final Map<String, Integer> loose = new HashMap<>();
    private final Constructor<?> constructor;

    /** What all rows of the file have, at the places of components; null for those that are read from fields. */
    private final @Nullable PathColumn[] path;

    private RecordReader(Class<?> type, Constructor<?> constructor) {
        this.title = type.getSimpleName();
        this.constructor = constructor;
        this.columns = RecordColumns.of(type);
        this.names = columns.names().toArray(String[]::new);
        RecordComponent[] components = type.getRecordComponents();
        this.readers = new ValueReader[components.length];
        this.path = new PathColumn[components.length];
        for (int i = 0; i < components.length; i++) {
            readers[i] = ValueReader.of(
                    components[i].getGenericType(), "component '" + components[i].getName() + "' of " + type.getName());
        }
    }

    /**
     * The reader of a record class.
     *
     * @throws EngineException if it has a component that can't be read, or contains itself
     */
    static RecordReader of(Class<?> type) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return new RecordReader(type, constructor);
        } catch (ReflectiveOperationException e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "records of " + type.getName() + " can't be made: " + e, e);
        } catch (StackOverflowError e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, type.getName() + " contains itself, which can't be read from JSON", e);
        }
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
            throw new BadValueException(field, AnyValue.shown(json, token), "it is no object");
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
                values[i] = readers[i].ofText(column.value(), column.name());
            } else if (!found[i]) {
                values[i] = near != null && near.has(i)
                        ? near.value(i, columns, field)
                        : readers[i].missing(AnyValue.below(field, names[i]));
            }
        }
        return make(values, field);
    }

    /** Whether all components are single values; only then the methods for columns below may be asked. */
    boolean isFlat() {
        return Arrays.stream(readers).allMatch(reader -> reader instanceof OfScalar);
    }

    int components() {
        return readers.length;
    }

    Class<?> type(int component) {
        return ((OfScalar) readers[component]).plain();
    }

    /** The component that a field is read as where no other field stands for it; -1 if there is none. */
    int componentOf(String name) {
        int place = columns.exactly(name).orElse(loosely(name));
        return place >= 0 && path[place] == null ? place : NONE;
    }

    /** What a component is whose field has a text, or none. */
    @Nullable
    Object value(int component, @Nullable String text) throws BadValueException {
        PathColumn column = path[component];
        return readers[component].ofText(column == null ? text : column.value(), names[component]);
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
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            throw new BadValueException(
                    field,
                    Arrays.toString(values),
                    "the constructor of " + title + " refused it: " + Thrown.textOf(e.getCause()));
        } catch (ReflectiveOperationException e) {
            throw new EngineException(ErrorCode.INTERNAL, "a record can't be made: " + e, e);
        }
    }
}
