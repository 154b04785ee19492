package io.evenkeel.internal.format.scan;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.ChildValues;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The batch of a scan whose row class has a constructor or setters with code of their own. That code may reject or change
 * values, so it runs for every row, on all its columns. The pipeline gets one column, of the row objects.
 *
 * <p>A row can be far larger than its stored values, so a batch is delivered in pieces of limited size. The rows beyond the
 * first piece are created twice: to find a rejected one while the reader knows its location, and for their piece. Rows with
 * mutable values are held instead, whatever their size. Confined to one thread.
 */
final class ConstructingBatch extends ScanBatch {
    /** The class of the unmodifiable lists that scans create. */
    private static final Class<?> SCANNED_LIST =
            ((ChildValues) position -> null).list(0, 0).getClass();

    private final RowClass rowClass;
    private final RecordLoops objectLoops;
    private final VectorWriter objects;

    /** Rows of later pieces, by position, that are not created again because their constructor may have modified a value. */
    private final Map<Integer, Object> retained = new HashMap<>();

    /** The positions in the batch of the rows that {@link #objects} holds. */
    private int pieceStart;

    private int pieceEnd;
    private @Nullable RowCreationException rejection;

    /** @param values the layout of arrays with the value of each property */
    ConstructingBatch(ScanLayout values, RowClass rowClass) {
        super(values);
        this.rowClass = rowClass;
        this.objectLoops = RecordLoops.of(new RowForm.Column(0, rowClass.type()));
        this.objects = new VectorWriter(rowClass.type(), VectorWriter.Usage.FLAT, new ObjectSizes());
    }

    /** Prunes nothing, since the constructor needs all columns. */
    @Override
    void readFor(ColumnSink sink) {}

    @Override
    public int added(int rows) {
        int count = 0;
        while (count < rows && construct(size() + count)) {
            count++;
        }
        grow(count);
        return count;
    }

    /** Creates a row, and adds it to the piece if that has room. Returns false if the row was rejected. */
    private boolean construct(int position) {
        try {
            Object[] values = (Object[]) vectors.value(position);
            Object row = rowClass.construct(values);
            if (!isPieceFull()) {
                addToPiece(row);
            } else if (Arrays.stream(values).anyMatch(ConstructingBatch::mayChange)) {
                retained.put(position, row);
            }
            return true;
        } catch (RowCreationException e) {
            rejection = e;
            return false;
        }
    }

    private static boolean mayChange(@Nullable Object value) {
        if (!ValueCopier.mayChange(value)) {
            return false;
        } else if (value instanceof Record record) {
            return RecordShape.of(record.getClass()).components().stream()
                    .anyMatch(part -> mayChange(part.valueOf(record)));
        }
        return !(value instanceof List<?> list && list.getClass() == SCANNED_LIST)
                || list.stream().anyMatch(ConstructingBatch::mayChange);
    }

    @Override
    public RowCreationException rejection() {
        return rejection != null ? rejection : super.rejection();
    }

    @Override
    public void add(Object row) {
        addToPiece(row);
        grow(1);
    }

    private void addToPiece(Object row) {
        objects.set(pieceEnd++ - pieceStart, row);
    }

    private boolean isPieceFull() {
        return objects.batchBytes() >= Batch.MAX_BYTES;
    }

    @Override
    boolean hasMaxBytes() {
        return super.hasMaxBytes() || isPieceFull();
    }

    @Override
    ColumnRows rows() {
        return new ColumnRows(objectLoops, new Vector[] {objects.vector()}, pieceEnd - pieceStart, null);
    }

    @Override
    int firstPosition() {
        return pieceStart;
    }

    @Override
    public void clear() {
        objects.nextBatch(pieceEnd - pieceStart);
        if (pieceEnd >= size()) {
            pieceEnd = 0;
            super.clear();
        }
        pieceStart = pieceEnd;
        while (pieceEnd < size() && !isPieceFull()) {
            Object row = retained.remove(pieceEnd);
            if (row != null) {
                addToPiece(row);
            } else if (!construct(pieceEnd)) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        rowClass.title() + " rejects values that it has accepted before",
                        rejection());
            }
        }
    }
}
