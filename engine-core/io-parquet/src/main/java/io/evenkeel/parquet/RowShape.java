package io.evenkeel.parquet;

import io.evenkeel.file.Condition;
import io.evenkeel.internal.file.PathColumn;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.text.ConditionRewrites;
import java.io.Serializable;
import java.util.List;
import org.apache.parquet.schema.MessageType;

/** What becomes of the rows of files. Immutable; travels with the stage. */
sealed interface RowShape<R> extends Serializable permits RowShape.OfRecords, ChosenColumns, FilteredShape {

    /**
     * How the rows of a file are read.
     *
     * @param columns that stand in the file
     * @param path those that stand in its path; their values count more
     * @throws BadValueException if they can't be
     */
    GroupReading reading(MessageType columns, List<PathColumn> path);

    /** A condition that names the columns of a file as the file does, and compares them as the rows have them. */
    default Condition adapted(Condition condition, List<String> columns) {
        return condition;
    }

    /** The types of the columns that decimals are read from. */
    default DecimalTypes decimalTypes() {
        return DecimalTypes.NONE;
    }

    /** Rows as instances of a row class. */
    record OfRecords<R>(Class<R> type, DecimalTypes decimalTypes) implements RowShape<R> {

        OfRecords(Class<R> type) {
            this(type, DecimalTypes.NONE);
        }

        /** Refuses what is no record. */
        public OfRecords {
            DataFormat.PARQUET.requireReadable(type);
        }

        @Override
        public Condition adapted(Condition condition, List<String> columns) {
            RecordColumns components = RecordColumns.of(type);
            return ConditionRewrites.renamed(
                    condition, name -> components.resolve(name, columns).orElse(name));
        }

        @Override
        public GroupReading reading(MessageType columns, List<PathColumn> path) {
            return RecordReading.of(RowClass.of(type), columns, path, "");
        }
    }
}
