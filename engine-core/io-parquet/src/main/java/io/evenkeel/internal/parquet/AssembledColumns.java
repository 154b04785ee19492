package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the components that {@link ColumnNode} does not support, such as maps and lists of lists, with the library's record assembly. The file
 * is opened again for that, and only if one of them is used. Confined to one thread; the creator closes it.
 */
final class AssembledColumns implements Closeable {
    private final RowGroups part;
    private final GroupReading reading;
    private final RowClass rowClass;
    private final int[] components;

    /** The components that the open reader returns. */
    private int[] opened = {};

    private @Nullable RowGroupRows rows;

    AssembledColumns(RowGroups part, GroupReading reading, RowClass rowClass, int[] components) {
        this.part = part;
        this.reading = reading;
        this.rowClass = rowClass;
        this.components = components;
    }

    /** Returns whether one of the components that it reads satisfies a predicate. */
    boolean hasAny(IntPredicate condition) {
        for (int component : components) {
            if (condition.test(component)) {
                return true;
            }
        }
        return false;
    }

    /** Reads the wanted components of some rows of a row group, and records a failure in their span. */
    void read(ScanBatch into, int group, RowSpan span) throws IOException {
        if (span.size() == 0 || !hasAny(into::isWanted)) {
            return;
        }
        int[] wanted = Arrays.stream(components).filter(into::isWanted).toArray();
        if (!Arrays.equals(wanted, opened)) {
            close();
            List<ColumnReading> parts =
                    Arrays.stream(wanted).mapToObj(reading.parts()::get).toList();
            rows = RowGroupRows.open(
                    part, GroupReading.of(reading.projection(), parts, values -> convert(wanted, values)));
            opened = wanted;
        }
        for (int index = 0; index < span.size(); index++) {
            try {
                Object[] values = (Object[]) Objects.requireNonNull(rows).at(group, span.row(index));
                for (int component : wanted) {
                    into.column(component).set(span.at() + index, values[component]);
                }
            } catch (EngineException e) {
                span.fail(index, e);
            }
        }
    }

    private Object convert(int[] wanted, @Nullable Object[] stored) {
        @Nullable Object[] values = new Object[reading.parts().size()];
        for (int i = 0; i < wanted.length; i++) {
            Property property = rowClass.properties().get(wanted[i]);
            if (stored[i] == null && property.type().javaClass().isPrimitive()) {
                throw RecordReading.nullIn(property.name(), property);
            }
            values[wanted[i]] = stored[i];
        }
        try {
            rowClass.convert(values);
        } catch (RowCreationException e) {
            throw new BadValueException("", e.reason());
        }
        return values;
    }

    /** Returns the number of bytes read since the last call. */
    long takeBytesRead() {
        return rows == null ? 0 : rows.takeBytesRead();
    }

    @Override
    public void close() throws IOException {
        RowGroupRows open = rows;
        rows = null;
        if (open != null) {
            open.close();
        }
    }
}
