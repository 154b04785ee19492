package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.RowClass;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.Type;

/** Checks the schemas of an input before the job starts. Stateless. */
public final class SchemaChecks {
    private SchemaChecks() {}

    /** Rejects reading a column whose name occurs twice in its group. */
    static void requireUniqueNames(GroupType read, GroupType stored, String place) {
        Set<String> seen = new HashSet<>();
        for (Type field : stored.getFields()) {
            if (!seen.add(field.getName()) && read.containsField(field.getName())) {
                throw new BadValueException(
                        ColumnReading.below(place, field.getName()),
                        "the file has several columns of the same name; read only other columns, or rename them");
            }
        }
        for (Type field : read.getFields()) {
            if (!field.isPrimitive()) {
                requireUniqueNames(
                        field.asGroupType(),
                        stored.getType(field.getName()).asGroupType(),
                        ColumnReading.below(place, field.getName()));
            }
        }
    }

    /**
     * Rejects a property that no file has a column for, which is more likely a typing error than an added column.
     * Returns the shape with the decimal types and the merged schema of the files.
     */
    public static <R> RowShape<R> checked(RowShape.OfRecords<R> shape, Footers files) {
        StoredDecimals decimals = new StoredDecimals();
        requireColumns(shape.rows(), files, decimals);
        MergedSchema merged = MergedSchema.of(shape, ColumnVisitor.typesOf(shape.rows()), files);
        return new RowShape.OfRecords<>(shape.rows(), decimals.result(), merged);
    }

    private static void requireColumns(RowClass type, Footers files, StoredDecimals decimals) {
        if (files.read().isEmpty()) {
            return;
        }
        Coverage coverage = new Coverage(new RowShape.OfRecords<>(type));
        files.read().forEach(file -> decimals.add(type.valueType(), coverage.add(file), List.of()));
        if (!coverage.missing.isEmpty()) {
            for (Footer file : files.skipped()) {
                try {
                    coverage.add(file);
                } catch (EngineException e) {
                    // A file that is not read need not fit the class.
                }
            }
        }
        coverage.missing.values().stream().findFirst().ifPresent(message -> {
            throw new EngineException(ErrorCode.MALFORMED_INPUT, message);
        });
    }

    /** Which properties, by their path of positions, have a column in some file, and the errors for the others. */
    private static final class Coverage {
        private final Set<String> found = new HashSet<>();
        private final Map<String, String> missing = new LinkedHashMap<>();

        private final RowShape<?> shape;

        Coverage(RowShape<?> shape) {
            this.shape = shape;
        }

        /** Returns how the file is read. */
        GroupReading add(Footer file) {
            GroupReading reading = ParquetSource.reading(file.file(), file.columns(), file.metadata(), shape);
            add(reading, "", file);
            return reading;
        }

        private void add(ColumnReading reading, String path, Footer file) {
            if (reading instanceof FixedReading fixed && fixed.missing() != null) {
                if (!found.contains(path)) {
                    missing.putIfAbsent(path, file.file().path() + ": " + fixed.missing());
                }
                return;
            }
            found.add(path);
            missing.remove(path);
            List<ColumnReading> children = children(reading);
            for (int i = 0; i < children.size(); i++) {
                add(children.get(i), path + "/" + i, file);
            }
        }

        private static List<ColumnReading> children(ColumnReading reading) {
            if (reading instanceof GroupReading group) {
                return group.parts();

            } else if (reading instanceof ListReading list) {
                return List.of(list.element());
            } else if (reading instanceof RepeatedReading list) {
                return List.of(list.element());
            }
            return reading instanceof MapReading map ? map.entry() : List.of();
        }
    }
}
