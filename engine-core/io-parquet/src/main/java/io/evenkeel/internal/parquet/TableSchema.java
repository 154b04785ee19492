package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.io.Serializable;
import java.util.List;
import java.util.stream.Stream;

/**
 * The columns of a table. Immutable.
 *
 * @param matchesById whether columns are found in files by field id, instead of by their stored names
 * @param allowsFilesWithoutIds whether the stored names apply to a file without field ids
 */
public record TableSchema(TableType.Struct row, boolean matchesById, boolean allowsFilesWithoutIds)
        implements Serializable {

    /**
     * Returns a top-level column.
     *
     * @throws EngineException if there is none of this name
     */
    public TableField column(String name) {
        for (TableField field : row.fields()) {
            if (field.name().equals(name)) {
                return field;
            }
        }
        throw new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "the table has no column '" + name + "'; its columns are " + RecordColumns.shown(row.names()));
    }

    /** Returns the column that a name refers to. The name may be that of a property of a row class. */
    public TableField column(String name, RowClass rows) {
        try {
            return column(RecordColumns.of(rows).resolve(name, row.names()).orElse(name));
        } catch (IllegalArgumentException e) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, "the table has " + e.getMessage(), e);
        }
    }

    /** Returns the columns as programs see them. One of an unsupported type is rejected when it is read. */
    public Schema toSchema() {
        return toSchema(row);
    }

    private static Schema toSchema(TableType.Struct struct) {
        return Schema.of(struct.fields().stream()
                .map(field -> new Schema.Column(field.name(), columnType(field.type())))
                .toList());
    }

    private static ColumnType columnType(TableType type) {
        if (type instanceof TableType.Struct struct) {
            return ColumnType.struct(toSchema(struct));
        } else if (type instanceof TableType.ListOf list) {
            return ColumnType.list(columnType(list.element().type()));
        } else if (type instanceof TableType.MapOf map) {
            return ColumnType.map(
                    columnType(map.key().type()), columnType(map.value().type()));
        } else if (type instanceof TableType.Scalar scalar) {
            return scalar.kind() == TableType.Kind.DECIMAL
                    ? ColumnType.decimal(scalar.size(), scalar.scale())
                    : ColumnType.of(scalar.kind().javaClass());
        }
        return ColumnType.ANY;
    }

    /** Returns the fields from a top-level column down to a field in nested rows; empty if there is no such field. */
    public List<TableField> pathTo(int id) {
        return pathTo(id, row);
    }

    private static List<TableField> pathTo(int id, TableType.Struct parent) {
        for (TableField field : parent.fields()) {
            List<TableField> below = field.type() instanceof TableType.Struct nested ? pathTo(id, nested) : List.of();
            if (field.id() == id || !below.isEmpty()) {
                return Stream.concat(Stream.of(field), below.stream()).toList();
            }
        }
        return List.of();
    }
}
