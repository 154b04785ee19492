package io.evenkeel.internal.combine;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.sort.ExternalSorter;
import io.evenkeel.internal.sort.RecordCursor;
import io.evenkeel.internal.sort.RecordList;
import io.evenkeel.internal.sort.SortedRecords;
import io.evenkeel.internal.sort.SpillableRecords;
import io.evenkeel.internal.spill.SpillContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * The values of one key, in the order they came. They may be more than fit into memory; they are read as often as wanted,
 * also inside their own iteration. Valid until the next key is asked for: after that, using them fails with an {@link
 * IllegalStateException} instead of showing another key's values.
 *
 * <p>Confined to the task's thread.
 */
public final class GroupValues<V> extends Detachable implements Iterable<V> {

    /** Values that take no more than this are sorted as objects. */
    private static final int FEW_BYTES = 64 << 10;

    private static final int FEW_VALUES = 8 << 10;

    /** So many are, whatever they take, where all are in memory anyway. */
    private static final int FEW_MADE = 1 << 9;

    private final KeyGroups<?> groups;
    private final long group;
    private final RecordList records;
    private final Codec<V> codec;

    /** Known also when the values have gone, for messages. */
    private final long count;

    /** Makes the values faster than the codec does; null if nothing does. */
    private final @Nullable Iterable<V> made;

    GroupValues(KeyGroups<?> groups, RecordList records, Codec<V> codec) {
        this(groups, records, codec, null);
    }

    GroupValues(KeyGroups<?> groups, RecordList records, Codec<V> codec, @Nullable Iterable<V> made) {
        this.made = made;
        this.groups = groups;
        this.group = groups.ordinal();
        this.records = records;
        this.count = records.count();
        this.codec = codec;
    }

    /** How many values there are. */
    public long count() {
        checkCurrent();
        return count;
    }

    private void checkCurrent() {
        if (groups.ordinal() != group) {
            throw new IllegalStateException(
                    "the values of a key are valid until the next key; copy what is needed longer");
        }
    }

    /**
     * The values in an order; equal ones as they came. Where they are many, they are valid as long as these.
     *
     * @param kept empty; holds many values, encoded, until the caller clears it
     */
    public Iterable<V> sorted(Comparator<? super V> order, SpillContext spills, SpillableRecords kept)
            throws IOException {
        List<V> few = few();
        if (few != null) {
            few.sort(order);
            return few;
        }
        ByteReader left = new ByteReader();
        ByteReader right = new ByteReader();
        ExternalSorter sorter =
                new ExternalSorter(spills, (one, oneOffset, oneLength, other, otherOffset, otherLength) -> {
                    left.reset(one, oneOffset, oneLength);
                    right.reset(other, otherOffset, otherLength);
                    return order.compare(codec.read(left), codec.read(right));
                });
        try (sorter) {
            try (RecordCursor cursor = records.open()) {
                while (cursor.next()) {
                    sorter.insert(0, cursor.array(), cursor.offset(), cursor.length());
                }
            }
            SortedRecords sorted = sorter.sorted();
            while (sorted.next()) {
                kept.append(sorted.array(), sorted.offset(), sorted.length());
            }
        }
        return new GroupValues<>(groups, kept, codec);
    }

    /** All values, if they are small together; else null. */
    private @Nullable List<V> few() throws IOException {
        if (made != null && count <= FEW_MADE) {
            return detached();
        }
        List<V> few = new ArrayList<>();
        ByteReader reader = new ByteReader();
        long bytes = 0;
        try (RecordCursor cursor = records.open()) {
            while (cursor.next()) {
                bytes += cursor.length();
                if (bytes > FEW_BYTES || few.size() == FEW_VALUES) {
                    return null;
                }
                reader.reset(cursor.array(), cursor.offset(), cursor.length());
                few.add(codec.read(reader));
            }
        }
        return few;
    }

    /** How many they are: they can be read only while the key is at hand, and may be more than a message can hold. */
    @Override
    public String toString() {
        return count + (count == 1 ? " value" : " values");
    }

    /** The values in a list. */
    @Override
    public List<V> detached() {
        List<V> copy = new ArrayList<>();
        forEach(copy::add);
        return copy;
    }

    /** The values from the first one on. Reading problems are thrown as {@link UncheckedIOException}. */
    @Override
    public Iterator<V> iterator() {
        checkCurrent();
        return made == null ? new Values(records.open()) : new Checked(made.iterator());
    }

    private final class Checked implements Iterator<V> {
        private final Iterator<V> values;

        Checked(Iterator<V> values) {
            this.values = values;
        }

        @Override
        public boolean hasNext() {
            checkCurrent();
            return values.hasNext();
        }

        @Override
        public V next() {
            checkCurrent();
            return values.next();
        }
    }

    private final class Values implements Iterator<V> {

        private final RecordCursor cursor;
        private final ByteReader reader = new ByteReader();

        /** Whether the cursor stands on a value not given yet; not known yet if null. */
        private @Nullable Boolean more;

        Values(RecordCursor cursor) {
            this.cursor = cursor;
        }

        @Override
        public boolean hasNext() {
            checkCurrent();
            Boolean known = more;
            if (known == null) {
                known = advance();
                more = known;
            }
            return known;
        }

        private boolean advance() {
            try {
                if (cursor.next()) {
                    return true;
                }
                cursor.close();
                return false;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public V next() {
            if (!hasNext()) {
                throw new NoSuchElementException("there are no more values");
            }
            more = null;
            reader.reset(cursor.array(), cursor.offset(), cursor.length());
            return codec.read(reader);
        }
    }
}
