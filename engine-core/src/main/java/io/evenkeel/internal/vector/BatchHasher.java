package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Computes the {@link StructuralHash} of the rows of a batch, column by column. Confined to the task's thread. */
public final class BatchHasher {
    private final Vector hashes = new Vector();

    /** Holds the hashes of a component while a record is hashed. */
    private @Nullable BatchHasher ofParts;

    /** Returns the hashes that the rows have as objects. The array is valid until the next call. */
    public long[] of(Batch rows) {
        return of(rows, null);
    }

    /** Returns the hashes. That of a row whose null flag is 0 is meaningless. */
    private long[] of(Batch rows, @Nullable Vector isPresent) {
        int count = rows.size();
        long[] into = hashes.open(count);
        RowType rowType = rows.rowType();
        Vector first = rows.column(0);
        switch (rowType.kind()) {
            case NUMBER -> ofBoxes(PrimitiveKind.of(rowType.type()), first.words(count), count, into);
            case ENCODED -> first.dictionary().hash(first.words(count), count, into);
            case LOGICAL -> rows.logical().hash(count, into);
            case NULLABLE -> ofNulls(first, count, of(rows.part(0), first));
            case PARTS -> {
                if (rowType.isBean()) {
                    ofBeans(rows, isPresent, into);
                } else {
                    ofRecords(rows, into);
                }
            }
        }
        return into;
    }

    private static void ofBoxes(PrimitiveKind kind, long[] words, int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = kind == PrimitiveKind.INT
                    ? StructuralHash.ofInteger(words[row])
                    : kind == PrimitiveKind.LONG
                            ? StructuralHash.ofLong(words[row])
                            : StructuralHash.hash(kind.boxed(words[row]));
        }
    }

    private static void ofNulls(Vector isThere, int count, long[] into) {
        if (isThere.isAlwaysSet()) {
            return;
        }
        long ofNull = StructuralHash.hash(null);
        for (int row = 0; row < count; row++) {
            into[row] = isThere.get(row) == 0 ? ofNull : into[row];
        }
    }

    private static void ofBeans(Batch rows, @Nullable Vector isPresent, long[] into) {
        for (int row = 0; row < rows.size(); row++) {
            into[row] = isPresent != null && isPresent.get(row) == 0 ? 0 : StructuralHash.hash(rows.value(row));
        }
    }

    private void ofRecords(Batch rows, long[] into) {
        BatchHasher inner = ofParts == null ? new BatchHasher() : ofParts;
        ofParts = inner;
        boolean isList = rows.rowType().isListOrRow();
        Arrays.fill(
                into,
                0,
                rows.size(),
                isList
                        ? rows.rowType().parts().size()
                        : StructuralHash.ofRecord(rows.rowType().type()));
        for (int i = 0; i < rows.rowType().parts().size(); i++) {
            Batch part = rows.part(i);
            step(part.rowType().codec() == null ? inner.ofPrimitives(part) : inner.of(part), rows.size(), into);
        }
        finish(rows.size(), isList, into);
    }

    /** Returns words that are equal for equal primitive components. */
    private long[] ofPrimitives(Batch part) {
        long[] words = part.column(0).words(part.size());
        PrimitiveKind kind = PrimitiveKind.of(part.rowType().type());
        if (kind != PrimitiveKind.DOUBLE && kind != PrimitiveKind.FLOAT) {
            return words;
        }
        long[] bits = hashes.open(part.size());
        for (int row = 0; row < part.size(); row++) {
            bits[row] = StructuralHash.bits(((Number) kind.boxed(words[row])).doubleValue());
        }
        return bits;
    }

    private static void step(long[] words, int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = StructuralHash.step(into[row], words[row]);
        }
    }

    private static void finish(int count, boolean isList, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = isList ? StructuralHash.mix(into[row]) : StructuralHash.finish(into[row]);
        }
    }
}
