package io.evenkeel.avro;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.ConditionRewrites;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.ValueOrder;
import io.evenkeel.internal.format.text.Values;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.internal.record.ValueType;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericRecord;
import org.jspecify.annotations.Nullable;

/** Binds rows and their predicate to the schema of one file. Confined to one thread. */
final class RowBinding {

    private final AvroRows rows;
    private final Schema projection;
    private final Columns columns;
    private final @Nullable ConditionNode where;
    private final Map<String, Function<GenericRecord, Values>> tested = new HashMap<>();

    /** Takes the partition columns, which have precedence over fields. */
    RowBinding(AvroRows rows, Schema file, List<PathColumn> path, ValueReaders readers) {
        ConditionNode condition = predicateFor(rows, file, path);
        Set<String> compared = condition == null ? Set.of() : Outcomes.columns(condition);
        RecordColumns components = RecordColumns.of(rows.rowClass());
        this.rows = rows;
        this.projection = project(
                file,
                name -> compared.contains(name) || components.componentOf(name).isPresent());
        this.columns =
                new Columns(rows.rowClass(), rows.form() == AvroRows.Form.RECORDS, projection, path, "", readers);
        for (String name : compared) {
            Schema.Field field = projection.getField(name);
            Optional<Values> fixed = Outcomes.ofPath(path, name);
            if (fixed.isPresent() || field == null) {
                tested.put(name, record -> fixed.orElse(Values.NONE));
            } else {
                ValueReaders.Reader reader = readers.of(comparedType(field), field.schema(), name);
                tested.put(name, record -> Values.of(reader.read(record.get(field.pos()))));
            }
        }
        this.where = condition == null ? null : ConditionRewrites.mapLeaves(condition, leaf -> comparable(leaf, path));
    }

    /** Returns the predicate on the columns of one file, which may spell the name of a component in its own way. */
    static @Nullable ConditionNode predicateFor(AvroRows rows, Schema file, List<PathColumn> path) {
        ConditionNode where = rows.where();
        if (where == null || rows.form() != AvroRows.Form.RECORDS) {
            return where;
        }
        RecordColumns components = RecordColumns.of(rows.rowClass());
        List<String> names = names(file, path);
        try {
            return ConditionRewrites.renamed(
                    where, name -> components.resolve(name, names).orElse(name));
        } catch (IllegalArgumentException e) {
            throw new FieldException("", "it has " + e.getMessage());
        }
    }

    /**
     * Keeps only some fields, so that the library skips the others. A record that contains itself keeps all. So does
     * one with aliases: the library would apply those of the kept fields only, and also to the file that declares them.
     */
    private static Schema project(Schema file, Predicate<String> isUsed) {
        List<Schema.Field> used = file.getFields().stream()
                .filter(field -> isUsed.test(field.name()))
                .toList();
        if (file.toString().contains("\"aliases\":")
                || used.stream()
                        .map(field -> field.schema().toString())
                        .anyMatch(type -> type.contains('"' + file.getName() + '"')
                                || type.contains('"' + file.getFullName() + '"'))) {
            return file;
        }
        try {
            return Schema.createRecord(
                    file.getName(),
                    null,
                    file.getNamespace(),
                    false,
                    used.stream()
                            .map(field -> new Schema.Field(field, field.schema()))
                            .toList());
        } catch (AvroRuntimeException e) {
            return file; // the library accepts invalid names and defaults in a file, but not in a new schema
        }
    }

    /** Returns the type in which a predicate reads a field: its own, unless the rows have a UUID as a string. */
    private ValueType comparedType(Schema.Field field) {
        OptionalInt index = RecordColumns.of(rows.rowClass()).componentOf(field.name());
        if (rows.form() == AvroRows.Form.RECORDS
                && index.isPresent()
                && AvroTypes.columnType(field.schema()).javaClass() == UUID.class) {
            ValueType declared =
                    rows.rowClass().properties().get(index.getAsInt()).type();
            if (declared.javaClass() == String.class) {
                return declared;
            }
        }
        return new ValueType.Any();
    }

    private ConditionNode comparable(ConditionNode leaf, List<PathColumn> path) {
        if (leaf instanceof ConditionNode.Compared compared
                && Outcomes.ofPath(path, compared.column()).isEmpty()) {
            Schema.Field field = projection.getField(compared.column());
            Class<?> type = field == null
                    ? Void.class
                    : comparedType(field).javaClass() == String.class
                            ? String.class
                            : AvroTypes.columnType(field.schema()).javaClass();
            return new ConditionNode.Compared(
                    compared.column(),
                    compared.comparison(),
                    ValueOrder.comparable(compared.value(), type, compared.column()));
        }
        return leaf;
    }

    static List<String> names(Schema record, List<PathColumn> path) {
        return Stream.concat(
                        record.getFields().stream().map(Schema.Field::name),
                        path.stream().map(PathColumn::name))
                .distinct()
                .toList();
    }

    /** Returns the schema with which the library reads the file. */
    Schema projection() {
        return projection;
    }

    /** Returns the row of a record, or null if the predicate does not select it. */
    @Nullable
    Object row(GenericRecord record) {
        if (where != null
                && !Outcomes.canBeTrue(
                        where, name -> Objects.requireNonNull(tested.get(name)).apply(record))) {
            return null;
        } else if (rows.form() == AvroRows.Form.RECORDS) {
            return columns.create(record);
        }
        @Nullable Object[] values = columns.values(record);
        if (rows.form() == AvroRows.Form.LISTS) {
            return Collections.unmodifiableList(Arrays.asList(values));
        }
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            map.put(rows.rowClass().properties().get(i).column(), values[i]);
        }
        return Collections.unmodifiableMap(map);
    }

    /** The properties of a row class, each with the field or partition column that it is read from. */
    static final class Columns {
        private final RowClass type;
        private final String place;
        private final List<Property> properties;
        private final int[] positions;
        private final ValueReaders.Reader[] readers;

        /** Matches names as for records if {@code isLoose}, and otherwise exactly. */
        Columns(
                RowClass type,
                boolean isLoose,
                Schema record,
                List<PathColumn> path,
                String place,
                ValueReaders values) {
            this.type = type;
            this.place = place;
            this.properties = type.properties();
            this.positions = new int[properties.size()];
            this.readers = new ValueReaders.Reader[properties.size()];
            List<String> names = names(record, path);
            int[] places = isLoose
                    ? places(names)
                    : properties.stream()
                            .map(Property::column)
                            .mapToInt(names::indexOf)
                            .toArray();
            for (int i = 0; i < places.length; i++) {
                ValueType wanted = properties.get(i).type();
                String name = places[i] < 0 ? "" : names.get(places[i]);
                Optional<PathColumn> fixed = path.stream()
                        .filter(column -> column.name().equals(name))
                        .findFirst();
                positions[i] = places[i] < 0 || fixed.isPresent() ? -1 : places[i];
                if (positions[i] >= 0) {
                    readers[i] = values.of(
                            wanted, record.getFields().get(places[i]).schema(), FieldException.below(place, name));
                } else if (places[i] < 0 && wanted.javaClass().isPrimitive()) {
                    throw new FieldException(
                            place, "it has " + RecordColumns.of(type).missing(i, names));
                } else {
                    Object constant =
                            fixed.map(column -> partitionValue(column, wanted)).orElse(null);
                    readers[i] = unused -> constant;
                }
            }
        }

        private int[] places(List<String> names) {
            try {
                return RecordColumns.of(type).findPresent(names);
            } catch (IllegalArgumentException e) {
                throw new FieldException(place, "it has " + e.getMessage());
            }
        }

        private static @Nullable Object partitionValue(PathColumn column, ValueType wanted) {
            String text = column.value();
            if (text == null || wanted instanceof ValueType.Any) {
                return text;
            }
            return ValueOrder.TextReading.USUAL
                    .read(wanted.javaClass(), text)
                    .orElseThrow(() -> new FieldException(
                            column.name(),
                            "its path has '" + text + "', which can't be a "
                                    + wanted.javaClass().getTypeName()));
        }

        @Nullable
        Object[] values(GenericRecord record) {
            @Nullable Object[] values = new Object[readers.length];
            for (int i = 0; i < values.length; i++) {
                values[i] = readers[i].read(positions[i] < 0 ? null : record.get(positions[i]));
                if (values[i] == null && properties.get(i).type().javaClass().isPrimitive()) {
                    throw new FieldException(
                            FieldException.below(place, properties.get(i).column()),
                            "it is null; "
                                    + RecordColumns.boxedTypeAdvice(
                                            properties.get(i).type().javaClass()));
                }
            }
            return values;
        }

        Object create(GenericRecord record) {
            try {
                return type.create(values(record));
            } catch (RowCreationException e) {
                throw new FieldException(place, e.reason());
            }
        }
    }
}
