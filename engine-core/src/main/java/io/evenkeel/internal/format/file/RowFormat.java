package io.evenkeel.internal.format.file;

import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Serializable;
import java.util.Optional;
import java.util.function.Supplier;

/** Encodes rows as the bytes of a file. Immutable; travels with the tasks. */
public interface RowFormat<T> extends Serializable {

    /** Returns the file extension, such as {@code .csv}; may be empty. */
    String suffix();

    /** Starts a file. The writer takes over the stream and closes it. */
    RowWriter<T> open(OutputStream target, TaskContext context) throws IOException;

    /** Returns the format for rows whose decimals are known to fit these types, which are found on demand. Called at the driver. */
    default RowFormat<T> withDecimalTypes(Supplier<DecimalTypes> types) {
        return this;
    }

    /** Returns the class or schema that all rows are declared to have. */
    default Optional<RowClass> rowClass() {
        return Optional.empty();
    }

    /** Returns whether it writes instants to timestamp columns. */
    default boolean hasInstantColumns() {
        return false;
    }

    /** Returns whether its writers encode batches without creating the rows. */
    default boolean encodesColumns() {
        return false;
    }
}
