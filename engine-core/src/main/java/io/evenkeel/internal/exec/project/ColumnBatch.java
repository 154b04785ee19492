package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.ValueColumn;
import java.lang.reflect.RecordComponent;
import java.util.BitSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records of one class, taken apart: a column for each component. A record is made when it is asked for.
 *
 * @param columns an array of the component's type where that is primitive, else a {@link ValueColumn}
 * @param bytes what it takes beyond the batches before it that share values with it; 0 where somebody else reckons that
 * @param known the components that were read, null for all: who reads the rows looks at no others
 */
@SuppressWarnings("ArrayRecordComponent") // shared for reading
public record ColumnBatch(
        RecordLoops loops,
        Object[] columns,
        int size,
        long bytes,
        @Nullable BitSet known) implements RowBatch {

    /** Loops of their own don't pay for fewer rows. */
    static final int FEWEST_ROWS = 1 << 9;

    /** Makes less of what is kept; gives how many bytes less it takes. */
    public long pack() {
        long less = 0;
        for (Object column : columns) {
            less += column instanceof ValueColumn values ? values.pack() : 0;
        }
        return less;
    }

    public ColumnBatch withBytes(long reckoned, @Nullable BitSet read) {
        return new ColumnBatch(loops, columns, size, reckoned, read);
    }

    /** A row for messages: the record, or what is known of it. */
    Object shown(int at) {
        return known == null ? row(at) : new KnownPart(loops.shape(), row(at), known);
    }

    /** Some components of a record as text. */
    private record KnownPart(RecordShape shape, Object row, BitSet known) {

        @Override
        public String toString() {
            RecordComponent[] components = shape.type().getRecordComponents();
            String text = known.stream()
                    .mapToObj(i -> components[i].getName() + "="
                            + shape.components().get(i).valueOf(row))
                    .collect(Collectors.joining(", "));
            return shape.type().getSimpleName() + "[" + text + ", …]";
        }
    }

    @Override
    public Object row(int at) {
        return loops.row(columns, at);
    }

    @Override
    public int push(int from, Sink<? super Object> sink) throws Exception {
        return loops.push(columns, from, size, sink);
    }

    @Override
    public int pushColumns(int from, ColumnSink sink) throws Exception {
        return size - from < FEWEST_ROWS ? from : offer(from, sink);
    }

    /** The same, however few they are. */
    int offer(int from, ColumnSink sink) throws Exception {
        int taken = sink.acceptAll(new ColumnRows(this, from));
        return taken < 0 ? ~(from + ~taken) : from + taken;
    }
}
