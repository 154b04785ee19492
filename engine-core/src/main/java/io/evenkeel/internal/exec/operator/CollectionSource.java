package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The rows of a collection, copied when the source is created and split into slices. A task gets its own slice only.
 * Immutable.
 */
public final class CollectionSource<T> implements RowSource<T> {

    private final int partitions;
    private final int rows;

    /** Stays at the driver: a slice is sent as the split of its task. */
    private final transient List<EncodedRows> slices;

    private CollectionSource(int partitions, int rows, List<EncodedRows> slices) {
        this.partitions = partitions;
        this.rows = rows;
        this.slices = slices;
    }

    /**
     * Copies the rows.
     *
     * @throws io.evenkeel.error.EngineException if one of them can't be encoded
     */
    public static <T> CollectionSource<T> of(Collection<? extends T> rows, int partitions, CodecRegistry codecs) {
        List<T> all = new ArrayList<>(rows);
        List<EncodedRows> slices = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            slices.add(EncodedRows.encode(
                    all.subList(bound(i, partitions, all.size()), bound(i + 1, partitions, all.size())), codecs));
        }
        return new CollectionSource<>(partitions, all.size(), slices);
    }

    /** Returns the length of the encoded rows. Only the driver knows it. */
    public long bytes() {
        return slices.stream().mapToLong(slice -> slice.bytes().length).sum();
    }

    private static int bound(int partition, int partitions, int rows) {
        return (int) ((long) rows * partition / partitions);
    }

    @Override
    public Optional<long[]> places() {
        return Optional.of(IntStream.range(0, partitions)
                .mapToLong(partition -> bound(partition + 1, partitions, rows) - bound(partition, partitions, rows))
                .toArray());
    }

    @Override
    public String describe() {
        return "collection of " + rows + " rows";
    }

    @Override
    public int partitions() {
        return partitions;
    }

    @Override
    public Serializable split(int partition) {
        return slices.get(partition);
    }

    @Override
    @SuppressWarnings("unchecked") // the slice has the collection's element type
    public Records<T> open(Serializable split, TaskContext context) {
        List<T> slice = (List<T>) ((EncodedRows) split).decode(context.codecs());
        context.counters().addRead(slice.size(), 0);
        return new IteratorRecords<>(slice.iterator());
    }
}
