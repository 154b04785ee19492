package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.ConditionRewrites;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import java.io.Serializable;
import java.util.List;
import org.apache.parquet.schema.MessageType;

/** The Java representation of the rows that are read. Immutable; serialized with the stage. */
public sealed interface RowShape<R> extends Serializable
        permits RowShape.OfRecords, ChosenColumns, FilteredShape, BoundShape {

    /**
     * Returns how the rows of a file are read.
     *
     * @param columns the stored columns
     * @param path the partition columns, which take precedence
     * @param metadata the entries of the footer
     * @throws BadValueException if the columns cannot be converted
     */
    GroupReading reading(MessageType columns, List<PathColumn> path, FileMetadata metadata);

    /** Returns the same shape without its predicate. */
    default RowShape<R> unfiltered() {
        return this;
    }

    /** Returns the predicate with the file's column names, comparing values in the types that the rows have. */
    default ConditionNode adapted(ConditionNode condition, List<String> columns) {
        return condition;
    }

    /** Returns the types of the columns that decimals are read from. */
    default DecimalTypes decimalTypes() {
        return DecimalTypes.NONE;
    }

    /** Rows as instances of a row class, or with a schema. */
    record OfRecords<R>(RowClass rows, DecimalTypes decimalTypes, MergedSchema merged) implements RowShape<R> {

        public OfRecords(Class<R> type) {
            this(RowClass.of(type));
        }

        public OfRecords(RowClass rows) {
            this(rows, DecimalTypes.NONE, MergedSchema.NONE);
        }

        Class<?> type() {
            return rows.type();
        }

        /** Rejects a class that is not a readable row class. */
        public OfRecords {
            DataFormat.PARQUET.requireReadable(rows);
        }

        @Override
        public ConditionNode adapted(ConditionNode condition, List<String> columns) {
            RecordColumns components = RecordColumns.of(rows);
            return ConditionRewrites.renamed(
                    condition, name -> components.resolve(name, columns).orElse(name));
        }

        @Override
        public GroupReading reading(MessageType columns, List<PathColumn> path, FileMetadata metadata) {
            return merged.applyTo(
                    ColumnVisitor.typesOf(rows), metadata.applyTo(RecordReading.of(rows, columns, path, "")));
        }
    }
}
