package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.DistinctValues;
import io.evenkeel.internal.vector.Vector;

/**
 * Assigns equal ids to the equal strings of a flat dictionary, such as the fields of a split line, so that a memo can
 * recognise them. Any other register passes unchanged. Confined to the task's thread.
 */
final class InternedStrings implements VectorProgram.Step {
    private final int strings;
    private final long maxBytes;
    private final Vector interned = new Vector();
    private DistinctValues distinct = new DistinctValues(Concatenation.STRINGS);

    /** @param maxBytes the length of the distinct strings at which it starts a new dictionary */
    InternedStrings(int strings, long maxBytes) {
        this.strings = strings;
        this.maxBytes = maxBytes;
    }

    @Override
    public Vector run(Vector[] registers, int count) {
        Vector given = registers[strings];
        if (!given.dictionary().isFlat() || !given.dictionary().isUtf8()) {
            return given;
        }
        Dictionary known = distinct.dictionary();
        if (known.start(known.size()) + (long) Long.BYTES * known.size() > maxBytes) {
            distinct = new DistinctValues(Concatenation.STRINGS);
        }
        System.arraycopy(distinct.ids(given, count, true).words(count), 0, interned.open(count), 0, count);
        interned.use(distinct.dictionary());
        return interned;
    }
}
