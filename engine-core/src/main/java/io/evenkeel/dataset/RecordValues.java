package io.evenkeel.dataset;

import io.evenkeel.internal.codegen.PropertyReader;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Schema;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads records whose components are the columns of a schema, in order, without reflection. Thread-safe: threads may race to
 * replace an immutable reader.
 */
final class RecordValues implements Serializable {
    private static final long serialVersionUID = 1;

    /** @param code null unless the class is such a record */
    private record Reader(
            Class<?> type,
            List<Property> properties,
            @Nullable PropertyReader code) {}

    private final Schema schema;

    /** For the class of the first record. */
    private transient @Nullable Reader first;

    RecordValues(Schema schema) {
        this.schema = schema;
    }

    /** Returns the arguments of {@link Row#of} for such a record; null for any other object. */
    @Nullable
    Object @Nullable [] of(@Nullable Object row) {
        if (!(row instanceof Record record)) {
            return null;
        }
        Reader reader = first;
        if (reader == null) {
            reader = readerOf(record);
            first = reader;
        }
        PropertyReader code = reader.code();
        if (code == null || reader.type() != record.getClass()) {
            return null;
        }
        @Nullable Object[] values = new Object[schema.size()];
        code.read(record, values);
        for (int i = 0; i < values.length; i++) {
            values[i] = reader.properties().get(i).forColumn(values[i]);
        }
        return values;
    }

    private Reader readerOf(Record record) {
        Class<?> type = record.getClass();
        if (record instanceof Pair<?, ?>
                || record instanceof Map<?, ?>
                || record instanceof List<?>
                || !RowClass.isRowClass(type)) {
            return new Reader(type, List.of(), null);
        }
        List<Property> properties = RowClass.of(type).properties();
        boolean matches = properties.stream().map(Property::column).toList().equals(schema.names());
        return new Reader(
                type, properties, matches ? PropertyReader.of(type, properties).orElse(null) : null);
    }
}
