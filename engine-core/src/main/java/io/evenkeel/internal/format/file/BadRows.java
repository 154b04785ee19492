package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.BadRow;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.stats.LongAccumulator;
import java.io.Serializable;

/** The policy for rows that can't be read. Immutable. */
public sealed interface BadRows extends Serializable {

    /** Handles one bad row. */
    void take(BadRow row);

    /** Returns whether the rows are added to an accumulator of the program. */
    default boolean isCollected() {
        return this instanceof Collect
                || (this instanceof Counted counted && counted.rows().isCollected())
                || (this instanceof OfInferredSchema inferred
                        && inferred.others().isCollected());
    }

    /** The job fails with {@link ErrorCode#MALFORMED_INPUT}, naming file, position, column and value. */
    record Refuse() implements BadRows {
        @Override
        public void take(BadRow row) {
            // Skipping rows that only lack a value would lose data.
            boolean hasAdvice = row.reason().contains(RecordColumns.BOXED_TYPE_ADVICE);
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    hasAdvice
                            ? row.toString()
                            : row
                                    + "; fix it, or skip such rows with skipBadRows(), on the command line --bad-rows skip");
        }
    }

    /** They are skipped, and counted among the malformed inputs of the job. */
    record Skip() implements BadRows {
        @Override
        public void take(BadRow row) {
            // The reader counts them, and nothing else is needed.
        }
    }

    /**
     * They are skipped, counted, and put into a list.
     *
     * @param rows receives them; its limit is the maximum number of bad rows
     */
    record Collect(CollectionAccumulator<BadRow> rows) implements BadRows {
        @Override
        public void take(BadRow row) {
            rows.add(row);
        }
    }

    /**
     * They are counted separately from lines that were repaired.
     *
     * @param rows the policy that handles them
     */
    record Counted(BadRows rows, LongAccumulator leftOut) implements BadRows {
        @Override
        public void take(BadRow row) {
            rows.take(row);
            leftOut.add(1);
        }
    }

    /**
     * A value that contradicts an inferred schema fails the job, because it is the schema that is wrong.
     *
     * @param others handles the rows that are malformed as a whole
     */
    record OfInferredSchema(BadRows others) implements BadRows {
        @Override
        public void take(BadRow row) {
            if (row.column().isEmpty()) {
                others.take(row);
                return;
            }
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    row + "; this contradicts the schema that was inferred from the first rows. Infer it from all rows"
                            + " with records(reader.schema(Long.MAX_VALUE)), or declare the column with"
                            + " records(reader.schema().with(name, type))");
        }
    }
}
