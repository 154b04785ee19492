package io.evenkeel.internal.codegen;

import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.TableLayout;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts rows in columns to {@link Row}s without creating them, if their values are already those of a schema's columns. Confined to
 * one call.
 */
public final class TableProjection {
    private final Schema schema;
    private final List<RowForm> columns = new ArrayList<>();

    private TableProjection(Schema schema) {
        this.schema = schema;
    }

    /** Returns the form of the rows that have the {@link TableLayout#values} of others; empty if a value may be converted or rejected. */
    public static Optional<RowForm> of(RowForm rows, TableLayout layout, Schema schema) {
        TableProjection projection = new TableProjection(schema);
        return projection.add(rows, layout)
                ? Optional.of(new RowForm.Elements(Row.class, projection.columns, schema))
                : Optional.empty();
    }

    private boolean add(RowForm form, TableLayout layout) {
        if (layout instanceof TableLayout.Sides sides) {
            return form instanceof RowForm.Struct pair
                    && pair.valueType() == Pair.class
                    && add(pair.parts().get(0), sides.key())
                    && add(pair.parts().get(1), sides.value());
        } else if (layout instanceof TableLayout.Named named) {
            List<String> names = List.copyOf(named.types().keySet());
            return form instanceof RowForm.Struct struct
                    ? addProperties(struct, names)
                    : form instanceof RowForm.Elements row && addColumns(row, names);
        }
        return addValue(form);
    }

    private boolean addColumns(RowForm.Elements row, List<String> names) {
        Schema own = row.schema();
        if (own == null || !own.names().equals(names)) {
            return false;
        }
        for (int i = 0; i < own.size(); i++) {
            if (!own.column(i).type().equals(schema.column(columns.size()).type())) {
                return false;
            }
            columns.add(row.parts().get(i));
        }
        return true;
    }

    private boolean addProperties(RowForm.Struct struct, List<String> names) {
        Class<?> type = struct.valueType();
        if (type == Pair.class
                || Map.class.isAssignableFrom(type)
                || List.class.isAssignableFrom(type)
                || !struct.hasPlainProperties()) {
            return false;
        }
        List<Property> properties = RowClass.of(type).properties();
        boolean fits = properties.stream().map(Property::column).toList().equals(names);
        for (int i = 0; fits && i < names.size(); i++) {
            fits = addValue(
                    struct.parts().get(struct.shape().indexOf(properties.get(i).fieldName())));
        }
        return fits;
    }

    private boolean addValue(RowForm value) {
        columns.add(value);
        return SchemaRowCode.hasType(value, schema.column(columns.size() - 1).type());
    }
}
