package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.FieldValues;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.format.table.TableValues;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * Binds a row class to the columns of a table for one data file, with the table's types and field ids. A nullable column
 * without a property is not stored. Confined to one thread.
 */
final class TableWriting {

    /** The scalar columns outside lists and maps, by their paths in the file. */
    private final Map<List<String>, Leaf> leaves = new LinkedHashMap<>();

    RecordWriting row(DataFileFormat format) {
        TableField row = new TableField(-1, "row", format.schema().row(), true);
        return record(format.rows(), row, format.leftOut(), "", List.of());
    }

    Map<List<String>, Leaf> leaves() {
        return leaves;
    }

    /** The path has the stored names of the enclosing groups, and is null inside a list or map. */
    private RecordWriting record(
            RowClass rows, TableField group, Set<Integer> leftOut, String place, @Nullable List<String> path) {
        TableType.Struct struct = (TableType.Struct) group.type();
        List<Integer> places =
                Arrays.stream(TableBinding.places(rows, struct, place)).boxed().toList();
        List<ColumnWriting> columns = new ArrayList<>();
        List<Property> properties = new ArrayList<>();
        for (int i = 0; i < struct.fields().size(); i++) {
            TableField field = struct.fields().get(i);
            String below = ColumnReading.below(place, field.name());
            if (places.contains(i)) {
                Property property = rows.properties().get(places.indexOf(i));
                ColumnWriting column = value(property.type(), field, below, leftOut.contains(field.id()) ? null : path);
                if (!leftOut.contains(field.id())) {
                    columns.add(column);
                    properties.add(property);
                }
            } else if (field.isRequired() || field.hasWriteDefault() || field.initialDefault() != null) {
                throw new BadValueException(
                        below,
                        (field.isRequired() ? "it is required" : "it has a default value") + ", so " + rows.title()
                                + " needs a property for it");
            }
        }
        if (columns.isEmpty()) {
            throw new BadValueException(place, rows.title() + " has no property that data files store");
        }
        return new RecordWriting(
                TableColumns.group(
                        group, columns.stream().map(ColumnWriting::column).toList()),
                columns,
                properties);
    }

    private ColumnWriting value(ValueType given, TableField field, String place, @Nullable List<String> parent) {
        List<String> path = parent == null
                ? null
                : Stream.concat(parent.stream(), Stream.of(field.storedName())).toList();
        if (field.type() instanceof TableType.Struct && given instanceof ValueType.Row row) {
            return record(row.rowClass(), field, Set.of(), place, path);
        } else if (field.type() instanceof TableType.ListOf list && given instanceof ValueType.ListOf elements) {
            ColumnWriting element = value(elements.element(), list.element(), place + "[]", null);
            return new ListWriting(
                    TableColumns.group(field, List.of(element.column())), element, new FieldValues(elements.element()));
        } else if (field.type() instanceof TableType.MapOf map && given instanceof ValueType.MapOf entries) {
            ColumnWriting key = value(entries.key(), map.key(), place + ".key", null);
            ColumnWriting value = value(entries.value(), map.value(), place + ".value", null);
            return new MapWriting(TableColumns.group(field, List.of(key.column(), value.column())), key, value, place);
        } else if (field.type() instanceof TableType.Scalar type
                && given instanceof ValueType.Scalar scalar
                && TableValues.accepts(type.kind(), scalar.kind())) {
            Leaf leaf = new Leaf(field, type, place);
            if (path != null) {
                leaves.put(path, leaf);
            }
            return leaf;
        }
        throw new BadValueException(
                place,
                "it is a " + field.type() + ", to which a " + given.javaClass().getSimpleName() + " can't be written");
    }

    /** Writes a scalar column, and counts its NaNs. */
    static final class Leaf implements ColumnWriting {
        private final int id;
        private final TableType.Scalar type;
        private final PrimitiveType column;
        private final String place;
        private final ValueEncoder encoder;
        private final ChunkWriter chunk;
        private long nans;

        Leaf(TableField field, TableType.Scalar type, String place) {
            this.id = field.id();
            this.type = type;
            this.column = TableColumns.of(field).asPrimitiveType();
            this.place = place;
            this.encoder = ValueEncoder.of(column);
            this.chunk = new ChunkWriter(encoder);
        }

        @Override
        public Type column() {
            return column;
        }

        @Override
        public void write(Object value, int repetition, int definition, int depth) {
            Object physical;
            try {
                physical = TableColumns.toPhysical(column, TableValues.stored(type, value));
            } catch (IllegalArgumentException | ArithmeticException e) {
                throw new BadValueException(place, "'" + value + "' can't be written: " + e.getMessage());
            }
            if (type.kind().isFloating() && Double.isNaN(((Number) physical).doubleValue())) {
                nans++;
            }
            encoder.addPhysical(physical);
            chunk.addLevels(repetition, definition);
        }

        @Override
        public void writeNull(int repetition, int definition) {
            chunk.addLevels(repetition, definition);
        }

        @Override
        public void addChunks(List<ChunkWriter> chunks) {
            chunks.add(chunk);
        }

        /** Merges the statistics of the column's chunks. */
        WrittenFile.Column statistics(List<ColumnChunkMetaData> chunks) {
            Statistics<?> merged = Statistics.createStats(
                    chunks.isEmpty() ? column : chunks.get(0).getPrimitiveType());
            long bytes = 0;
            boolean hasNullCount = true;
            boolean hasBounds = nans == 0;
            for (ColumnChunkMetaData chunk : chunks) {
                Statistics<?> own = chunk.getStatistics();
                bytes += chunk.getTotalSize();
                hasNullCount &= own.isNumNullsSet();
                hasBounds &= own.hasNonNullValue() || own.getNumNulls() == chunk.getValueCount();
                merged.mergeStatistics(own);
            }
            hasBounds &= merged.hasNonNullValue();
            return new WrittenFile.Column(
                    id,
                    bytes,
                    hasNullCount ? merged.getNumNulls() : -1,
                    nans,
                    hasBounds ? stored(merged.genericGetMin()) : null,
                    hasBounds ? stored(merged.genericGetMax()) : null);
        }

        /** Returns null for a bound that was truncated to something that is no value. */
        private @Nullable Object stored(Object physical) {
            Decoding decoding = Decodings.of(type.kind().javaClass(), column).orElseThrow();
            try {
                return TableValues.stored(type, Decoding.value(decoding, physical));
            } catch (RuntimeException e) {
                return null;
            }
        }
    }
}
