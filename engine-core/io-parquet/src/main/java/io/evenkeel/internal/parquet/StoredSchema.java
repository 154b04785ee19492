package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.text.TypeInference;
import io.evenkeel.internal.record.ColumnTypes;
import io.evenkeel.internal.record.DecimalType;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.UnknownLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;

/** Derives a schema from the footers of Parquet files. Confined to one thread. */
public final class StoredSchema {

    private final Set<String> names = new LinkedHashSet<>();
    private final Map<String, ColumnType> types = new HashMap<>();

    private StoredSchema() {}

    /** Returns the columns of all files in order of first occurrence, followed by the partition columns. */
    public static Schema of(List<FilePiece> files) {
        StoredSchema all = new StoredSchema();
        files.parallelStream().map(Footer::read).forEachOrdered(all::add);
        List<Schema.Column> columns = all.names.stream()
                .map(name -> new Schema.Column(name, all.types.getOrDefault(name, ColumnType.STRING)))
                .toList();
        return TypeInference.withPartitionColumns(Schema.of(columns), files);
    }

    private void add(Footer file) {
        for (Type field : file.columns().getFields()) {
            String name = field.getName();
            names.add(name);
            if (field.getLogicalTypeAnnotation() instanceof UnknownLogicalTypeAnnotation
                    || file.path().stream().anyMatch(column -> column.name().equals(name))) {
                continue;
            }
            types.merge(
                    name,
                    typeOf(field, file),
                    (known, own) -> ColumnTypes.common(known, own)
                            .orElseThrow(
                                    () -> new EngineException(
                                            ErrorCode.INVALID_ARGUMENT,
                                            "column '" + name + "' has the type " + own + " in "
                                                    + file.file().path() + " and " + known
                                                    + " in earlier files; read these files separately, or pass a schema without it")));
        }
    }

    private static ColumnType typeOf(Type stored, Footer file) {
        if (stored.isRepetition(Type.Repetition.REPEATED)) {
            return ColumnType.list(typeOf(Columns.required(stored), file));
        } else if (stored.isPrimitive()) {
            return scalar(stored.asPrimitiveType(), file);
        }
        GroupType group = stored.asGroupType();
        if (ListReading.isList(group)) {
            return ColumnType.list(typeOf(ListReading.elementOf(group), file));
        } else if (MapReading.isMap(group)) {
            List<Type> entry = group.getType(0).asGroupType().getFields();
            return ColumnType.map(
                    typeOf(entry.get(0), file), entry.size() == 2 ? typeOf(entry.get(1), file) : ColumnType.STRING);
        } else if (group.getLogicalTypeAnnotation() != null) {
            throw unreadable(group, file);
        }
        return ColumnType.struct(Schema.of(group.getFields().stream()
                .map(field -> new Schema.Column(field.getName(), typeOf(field, file)))
                .toList()));
    }

    private static ColumnType scalar(PrimitiveType column, Footer file) {
        if (column.getLogicalTypeAnnotation() instanceof DecimalLogicalTypeAnnotation decimal) {
            DecimalType type = new DecimalType(decimal.getPrecision(), decimal.getScale());
            return type.isValid() && !type.equals(DecimalType.DEFAULT)
                    ? ColumnType.decimal(type.precision(), type.scale())
                    : ColumnType.DECIMAL;
        } else if (column.getLogicalTypeAnnotation() instanceof IntLogicalTypeAnnotation integer
                && integer.isSigned()
                && integer.getBitWidth() < Integer.SIZE) {
            return ColumnType.of(integer.getBitWidth() == Byte.SIZE ? Byte.class : Short.class);
        }
        Class<?> type = Decodings.natural(column).orElseThrow(() -> unreadable(column, file));
        return type == Void.class ? ColumnType.STRING : ColumnType.of(type);
    }

    private static EngineException unreadable(Type column, Footer file) {
        return new EngineException(
                ErrorCode.INPUT_UNREADABLE,
                file.file().path() + ": column '" + column.getName() + "' is '" + ColumnReading.shown(column)
                        + "', which can't be read; pass a schema without it");
    }
}
