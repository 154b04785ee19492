package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.RoundedValues;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A checksum of the rows of one partition, whatever their order, that of their sets and maps, and the last digits of their doubles.
 * A resumed run compares it with that of the interrupted one, to
 * see whether rows have moved between partitions. Confined to the task's thread.
 *
 * <p>Its {@link RunNote#ROWS note} has the partition in as many low bits as the number of partitions needs, and the checksum in the
 * others. So the notes of a run are distinct, as the ledger's primary key requires. Earlier releases did not round doubles, or
 * hashed sets and maps in their order, so those checksums match too.
 * Rows with the current time get a second note, without those times; one match is enough.
 * A pair of a key and its group counts by the key. Any other group is read like a set, because it may be too large to copy.
 */
final class PartitionChecksum {

    private final Codec<Object> codec;
    private final ByteWriter encoded = new ByteWriter(256);
    private final RowCheck check;
    private final int partition;
    private final int partitionBits;
    private long sum;
    private long exactSum;
    private long orderedSum;
    private long timelessSum;
    private boolean hasCurrentTime;
    private boolean hasUnorderedPart;
    private boolean hasGroup;
    private boolean isKnown = true;

    /** Whether the checksums of earlier releases are needed, and cover every row so far. */
    private boolean hasLegacySums;

    /** @param isCompared whether the partition is written already, so that {@link #differsFrom} will be called */
    PartitionChecksum(TaskContext context, RowCheck check, boolean isCompared) {
        this.check = check;
        this.hasLegacySums = isCompared;
        this.codec = context.codecs().tagged();
        this.partition = context.partition().value();
        this.partitionBits = Integer.SIZE - Integer.numberOfLeadingZeros(check.partitions() - 1);
    }

    void add(Object row) {
        if (!isKnown) {
            return;
        }
        try {
            Object compared = row instanceof Pair<?, ?> pair && DetachedRows.isGroup(pair.value()) ? pair.key() : row;
            hasCurrentTime = false;
            hasUnorderedPart = false;
            hasGroup = false;
            long timeless = stableHash(compared, false);
            long withTimes = hasCurrentTime ? stableHash(compared, true) : timeless;
            timelessSum += timeless;
            sum += withTimes;
            hasLegacySums = hasLegacySums && !hasGroup && addToLegacySums(compared, withTimes);
        } catch (RuntimeException | StackOverflowError e) {
            // A row that cannot be serialised can still be written, but the run cannot be resumed.
            isKnown = false;
            hasLegacySums = false;
            sum = new SecureRandom().nextLong();
            timelessSum = sum;
        }
    }

    /** Returns false if a set or map cannot be serialised, which only these checksums require. */
    private boolean addToLegacySums(@Nullable Object row, long stableHash) {
        try {
            exactSum += hash(row);
            orderedSum += hasUnorderedPart ? hash(RoundedValues.of(row)) : stableHash;
            return true;
        } catch (RuntimeException | StackOverflowError e) {
            return false;
        }
    }

    private long stableHash(@Nullable Object value, boolean keepsTimes) {
        return hash(RoundedValues.replacing(value, part -> standIn(part, keepsTimes)));
    }

    /** Replaces a part of a row that may differ in another JVM. */
    private @Nullable Object standIn(@Nullable Object part, boolean keepsTimes) {
        if (part instanceof Map<?, ?> map) {
            return unorderedHash(map.entrySet(), keepsTimes);
        } else if (part instanceof Set<?> set) {
            return unorderedHash(set, keepsTimes);
        } else if (part instanceof Detachable && part instanceof Iterable<?> group) {
            hasGroup = true;
            return unorderedHash(group, keepsTimes);
        } else if (!keepsTimes && check.isCurrentTime(part)) {
            hasCurrentTime = true;
            return null;
        }
        return part;
    }

    private long unorderedHash(Iterable<?> elements, boolean keepsTimes) {
        hasUnorderedPart = true;
        long total = 0;
        for (Object element : elements) {
            total += stableHash(
                    element instanceof Map.Entry<?, ?> entry ? new Pair<>(entry.getKey(), entry.getValue()) : element,
                    keepsTimes);
        }
        return total;
    }

    @SuppressWarnings("NullAway") // the tagged codec takes null
    private long hash(@Nullable Object row) {
        encoded.reset();
        codec.write(row, encoded);
        return StructuralHash.hashBytes(encoded.array(), 0, encoded.position());
    }

    /** Returns what the ledger stores. */
    int[] notes() {
        return LongStream.of(sum, timelessSum).mapToInt(this::note).distinct().toArray();
    }

    private int note(long checksum) {
        return RunNote.ROWS.with((int) checksum << partitionBits | partition);
    }

    /** Returns whether the ledger has checksums for this partition, and none of them matches. */
    boolean differsFrom(List<Integer> parts) {
        int mask = (1 << partitionBits) - 1;
        List<Integer> stored = RunNote.ROWS
                .findAll(parts)
                .filter(noted -> (noted & mask) == partition)
                .toList();
        LongStream checksums =
                hasLegacySums ? LongStream.of(sum, timelessSum, exactSum, orderedSum) : LongStream.of(sum, timelessSum);
        return !stored.isEmpty() && checksums.noneMatch(checksum -> stored.contains(RunNote.kept(note(checksum))));
    }
}
