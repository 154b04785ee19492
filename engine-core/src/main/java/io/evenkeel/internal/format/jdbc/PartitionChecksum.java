package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.RoundedValues;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.operator.TaskContext;
import java.security.SecureRandom;
import java.util.List;

/**
 * A checksum of the rows of one partition, whatever their order and the last digits of their doubles.
 * A resumed run compares it with that of the interrupted one, to
 * see whether rows have moved between partitions. Confined to the task's thread.
 *
 * <p>Its {@link RunNote#ROWS note} has the partition in as many low bits as the number of partitions needs, and the checksum in the
 * others. So the notes of a run are distinct, as the ledger's primary key requires.
 */
final class PartitionChecksum {

    private final Codec<Object> codec;
    private final ByteWriter encoded = new ByteWriter(256);
    private final int partition;
    private final int partitionBits;
    private long sum;
    private boolean isKnown = true;

    PartitionChecksum(TaskContext context, int partitions) {
        this.codec = context.codecs().tagged();
        this.partition = context.partition().value();
        this.partitionBits = Integer.SIZE - Integer.numberOfLeadingZeros(partitions - 1);
    }

    @SuppressWarnings("NullAway") // the tagged codec takes null
    void add(Object row) {
        if (!isKnown) {
            return;
        }
        try {
            encoded.reset();
            codec.write(RoundedValues.of(DetachedRows.detach(row)), encoded);
            sum += StructuralHash.hashBytes(encoded.array(), 0, encoded.position());
        } catch (RuntimeException e) {
            // A row that cannot be serialised can still be written, but the run cannot be resumed.
            isKnown = false;
            sum = new SecureRandom().nextLong();
        }
    }

    /** Returns what the ledger stores. */
    int note() {
        return RunNote.ROWS.with((int) sum << partitionBits | partition);
    }

    /** Returns whether the ledger has another checksum for this partition. */
    boolean differsFrom(List<Integer> parts) {
        int mask = (1 << partitionBits) - 1;
        return RunNote.ROWS
                .findAll(parts)
                .anyMatch(noted -> (noted & mask) == partition && noted != RunNote.kept(note()));
    }
}
