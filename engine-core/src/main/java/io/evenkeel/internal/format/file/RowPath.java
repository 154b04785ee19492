package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.Shareable;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.TypeMapping;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.time.Duration;
import java.time.temporal.TemporalAccessor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory of a row in a partitioned output: {@code dt=2026-12-01/country=DE}, which {@link PathColumn} parses.
 * Thread-safe: a race can only lose cached values.
 */
public final class RowPath<T> implements SerializableFunction<T, String>, Shareable {

    private static final String ESCAPED = "\"#%'*/:=?\\{[]^\u007F";

    private static final int MAX_KNOWN = 1 << 12;
    private static final Object NULL = new Object();

    private final List<String> columns;
    private final List<String> fields;
    private transient volatile @Nullable Caches caches;

    /** @param directories for each column, the directories of recent immutable values, and under {@link #NULL} of null */
    private record Caches(Map<Class<?>, List<Property>> accessors, List<Map<Object, String>> directories) {}

    /**
     * The paths of rows that are records, maps, lists or arrays.
     *
     * @param columns the partition columns
     * @param fields the names of the values of lists and arrays
     */
    public RowPath(List<String> columns, List<String> fields) {
        this.columns = List.copyOf(columns);
        this.fields = List.copyOf(fields);
    }

    @Override
    public String apply(T row) {
        String path = "";
        for (int i = 0; i < columns.size(); i++) {
            String directory = knownDirectory(i, TypeMapping.storedForm(value(row, i)));
            path = i == 0 ? directory : path + "/" + directory;
        }
        return path;
    }

    private String knownDirectory(int column, @Nullable Object value) {
        if (value != null && !(value instanceof Enum<?> || ConstantClasses.isValue(value.getClass()))) {
            return directory(columns.get(column), value);
        }
        Map<Object, String> known = caches().directories().get(column);
        Object key = value == null ? NULL : value;
        String directory = known.get(key);
        if (directory == null) {
            if (known.size() >= MAX_KNOWN) {
                known.clear();
            }
            directory = directory(columns.get(column), value);
            known.put(key, directory);
        }
        return directory;
    }

    private static String directory(String column, @Nullable Object value) {
        StringBuilder name = new StringBuilder(column.startsWith(".") ? "%2E" : "");
        escape(column.startsWith(".") ? column.substring(1) : column, name);
        name.append('=');
        Optional<String> text = text(value, column);
        if (text.isEmpty()) {
            name.append(PathColumn.NOTHING);
        } else if (text.get().codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "a value of the partition column '" + column + "' has an unpaired surrogate, such as half an emoji"
                            + " left by substring, which the name of a directory cannot hold");
        } else if (text.get().equals(PathColumn.NOTHING)) {
            name.append("%5F").append(PathColumn.NOTHING, 1, PathColumn.NOTHING.length());
        } else {
            escape(text.get(), name);
        }
        return name.toString();
    }

    /** Returns a test of whether the row at an index is known to have the path of the row before it. */
    IntPredicate continues(SelectedRows rows) {
        Schema schema = rows.schema();
        if (schema != null && !columns.stream().allMatch(schema::has)) {
            return row -> false;
        }
        IntPredicate all = row -> true;
        for (Property property : schema == null ? accessors(rows.type()) : columnsOf(schema)) {
            FieldValues values = new FieldValues(property);
            values.load(rows);
            all = all.and(values::repeats);
        }
        return all;
    }

    private List<Property> columnsOf(Schema schema) {
        List<Property> all = RowClass.of(schema).properties();
        return columns.stream().map(column -> all.get(schema.indexOf(column))).toList();
    }

    /** Returns the types of a row's partition values, except for those that go to the null directory. */
    PartitionTypes types(T row) {
        Map<String, ScalarType> types = new HashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            Object value = TypeMapping.storedForm(value(row, i));
            if (value != null && !"".equals(value)) {
                types.put(columns.get(i), ScalarType.of(value.getClass()).orElse(ScalarType.STRING));
            }
        }
        return new PartitionTypes(types);
    }

    private @Nullable Object value(T row, int place) {
        String column = columns.get(place);
        if (row instanceof Record) {
            return accessors(row.getClass()).get(place).get(row);
        }
        if (row instanceof Row values) {
            return values.get(column);
        }
        if (row instanceof Map<?, ?> map) {
            return map.get(column);
        }
        int field = fields.indexOf(column);
        if (row instanceof List<?> list && field >= 0 && field < list.size()) {
            return list.get(field);
        }
        if (row instanceof Object[] array && field >= 0 && field < array.length) {
            return array[field];
        }
        if (row != null && (caches().accessors().containsKey(row.getClass()) || RowClass.isRowClass(row.getClass()))) {
            return accessors(row.getClass()).get(place).get(row);
        }
        throw new EngineException(ErrorCode.INVALID_ARGUMENT, "a row has no column '" + column + "': " + row);
    }

    private List<Property> accessors(Class<?> type) {
        Map<Class<?>, List<Property>> known = caches().accessors();
        List<Property> found = known.get(type);
        return found != null ? found : known.computeIfAbsent(type, this::find);
    }

    private Caches caches() {
        Caches known = caches;
        if (known == null) {
            known = new Caches(
                    new ConcurrentHashMap<>(),
                    Stream.<Map<Object, String>>generate(ConcurrentHashMap::new)
                            .limit(columns.size())
                            .toList());
            caches = known;
        }
        return known;
    }

    private List<Property> find(Class<?> type) {
        return columns.stream()
                .map(column -> RowClass.of(type)
                        .property(column)
                        .orElseThrow(() -> new EngineException(
                                ErrorCode.INVALID_ARGUMENT,
                                type.getName() + " has no column '" + column + "'; its columns are "
                                        + RecordColumns.shown(
                                                RecordColumns.of(type).names()))))
                .toList();
    }

    private static Optional<String> text(@Nullable Object value, String column) {
        if (value == null) {
            return Optional.empty();

        } else if (value instanceof Enum<?> constant) {
            return Optional.of(constant.name());
        }
        boolean isText = value instanceof CharSequence
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Character
                || value instanceof TemporalAccessor
                || value instanceof Duration
                || value instanceof UUID;
        if (!isText) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "column '" + column + "' has a " + value.getClass().getTypeName()
                            + ", which can't be a partition value");
        }
        return Optional.of(value.toString());
    }

    private static void escape(String text, StringBuilder path) {
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter < ' ' || ESCAPED.indexOf(letter) >= 0) {
                path.append('%').append("%02X".formatted((int) letter));
            } else {
                path.append(letter);
            }
        }
    }
}
