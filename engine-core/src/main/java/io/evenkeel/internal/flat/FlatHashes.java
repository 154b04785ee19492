package io.evenkeel.internal.flat;

import io.evenkeel.internal.codec.Shredding;
import io.evenkeel.internal.codec.StructuralHash;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The {@link StructuralHash} of flat rows, column by column. Confined to the task's thread. */
public final class FlatHashes {
    private final FlatColumn hashes = new FlatColumn();

    /** Has those of the components while a record is hashed. */
    private @Nullable FlatHashes ofParts;

    /** The hashes that the rows have as objects; good until the next call. */
    public long[] of(FlatRows rows) {
        int count = rows.size();
        long[] into = hashes.open(count);
        Shredding shredding = rows.shredding();
        FlatColumn first = rows.column(0);
        switch (shredding.kind()) {
            case NUMBER -> ofBoxes(WordKind.of(shredding.type()), first.words(count), count, into);
            case ENCODED -> lookUp(first.pool().hashes(rows.codec()), first.words(count), count, into);
            case NULLABLE -> ofNulls(first, count, of(rows.part(0)));
            case PARTS -> ofRecords(rows, into);
        }
        return into;
    }

    private static void ofBoxes(WordKind kind, long[] words, int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = kind == WordKind.INT
                    ? StructuralHash.ofInteger(words[row])
                    : kind == WordKind.LONG
                            ? StructuralHash.ofLong(words[row])
                            : StructuralHash.hash(kind.boxed(words[row]));
        }
    }

    private static void lookUp(long[] known, long[] numbers, int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = known[(int) numbers[row]];
        }
    }

    private static void ofNulls(FlatColumn isThere, int count, long[] into) {
        if (isThere.isConstant() && isThere.get(0) != 0) {
            return;
        }
        long ofNull = StructuralHash.hash(null);
        for (int row = 0; row < count; row++) {
            into[row] = isThere.get(row) == 0 ? ofNull : into[row];
        }
    }

    private void ofRecords(FlatRows rows, long[] into) {
        FlatHashes inner = ofParts == null ? new FlatHashes() : ofParts;
        ofParts = inner;
        Arrays.fill(
                into, 0, rows.size(), StructuralHash.ofRecord(rows.shredding().type()));
        for (int i = 0; i < rows.shredding().parts().size(); i++) {
            FlatRows part = rows.part(i);
            step(part.shredding().codec() == null ? inner.ofPrimitives(part) : inner.of(part), rows.size(), into);
        }
        finish(rows.size(), into);
    }

    /** Numbers that are equal for equal components. */
    private long[] ofPrimitives(FlatRows part) {
        long[] words = part.column(0).words(part.size());
        WordKind kind = WordKind.of(part.shredding().type());
        if (kind != WordKind.DOUBLE && kind != WordKind.FLOAT) {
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

    private static void finish(int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = StructuralHash.finish(into[row]);
        }
    }
}
