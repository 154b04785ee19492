package io.evenkeel.kafka;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.exec.operator.SourcePosition;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.file.SplitPlan;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * Reads records from offset ranges that are fixed when the source is created. Large ranges are split, and small ones
 * share a partition. Immutable; the ranges and the position stay at the driver.
 */
final class KafkaSource<R> implements RowSource<R> {

    /** The cost of starting a range, in records read. */
    private static final long OPEN_RECORDS = 2_000;

    /** Smaller ranges are not split. */
    private static final long MIN_RECORDS = 20_000;

    /** A task reads about this many offsets at most, even if few executors have registered yet. */
    private static final long MAX_RECORDS = 2_000_000;

    /** Tasks grow beyond {@link #MAX_RECORDS} instead of exceeding this number: a compacted topic may have vast, empty ranges. */
    private static final long MAX_TASKS = 10_000;

    private final String input;
    private final ClientSettings settings;
    private final Reading<R> reading;
    private final int partitions;
    private final boolean isDeterminate;
    private final transient @Nullable List<List<OffsetRange>> splits;
    private final transient @Nullable KafkaPosition position;

    /** The options for reading and converting records. */
    record Reading<R>(IsolationLevel isolation, LostRecords lost, BadRows badRows, MessageMaker<R> maker)
            implements Serializable {}

    /** The ranges that one partition reads. */
    private record Split(List<OffsetRange> ranges) implements Serializable {}

    KafkaSource(
            String input,
            ClientSettings settings,
            Reading<R> reading,
            List<List<OffsetRange>> splits,
            boolean isDeterminate,
            @Nullable KafkaPosition position) {
        this.isDeterminate = isDeterminate;
        this.input = input;
        this.settings = settings;
        this.reading = reading;
        this.partitions = splits.size();
        this.splits = List.copyOf(splits);
        this.position = position;
    }

    /**
     * Assigns ranges to partitions, in order.
     *
     * @param minPartitions the minimum number of partitions
     * @param areCut whether a range may be split
     */
    static List<List<OffsetRange>> deal(List<OffsetRange> ranges, int minPartitions, boolean areCut) {
        List<OffsetRange> full =
                ranges.stream().filter(range -> !range.isEmpty()).toList();
        long total = full.stream().mapToLong(OffsetRange::length).sum();
        long largest = Math.max(MAX_RECORDS, total / MAX_TASKS);
        long target = Math.min(largest, Math.max(MIN_RECORDS, total / minPartitions));
        List<OffsetRange> pieces = new ArrayList<>();
        full.forEach(range -> pieces.addAll(areCut ? cut(range, target) : List.of(range)));
        return SplitPlan.pack(pieces, piece -> piece.length() + OPEN_RECORDS, minPartitions, MIN_RECORDS, largest);
    }

    private static List<OffsetRange> cut(OffsetRange range, long target) {
        long count = (range.length() + target - 1) / target;
        List<OffsetRange> pieces = new ArrayList<>();
        long start = range.start();
        for (long i = 1; i <= count; i++) {
            long end = i == count ? range.end() : range.start() + range.length() / count * i;
            pieces.add(new OffsetRange(range.part(), start, end));
            start = end;
        }
        return pieces;
    }

    @Override
    public String describe() {
        return "kafka " + input;
    }

    @Override
    public boolean isDeterminate() {
        return isDeterminate;
    }

    @Override
    public int partitions() {
        return partitions;
    }

    @Override
    public Optional<SourcePosition> position() {
        return Optional.ofNullable(position);
    }

    @Override
    public long[] boundaries() {
        return IntStream.range(0, partitions)
                .mapToLong(partition -> ((Split) split(partition))
                        .ranges().stream()
                                .map(range -> range.part() + " " + range.start() + " " + range.end())
                                .toList()
                                .hashCode())
                .toArray();
    }

    @Override
    public Serializable split(int partition) {
        if (splits == null) {
            throw new IllegalStateException("the ranges of " + describe() + " are only available on the driver");
        }
        return new Split(new ArrayList<>(splits.get(partition)));
    }

    @Override
    public Records<R> open(Serializable split, TaskContext context) throws Exception {
        if (((Split) split).ranges().isEmpty()) {
            return new IteratorRecords<>(Collections.emptyIterator());
        }
        MessageMaker.Making<R> maker = reading.maker().open(context, settings);
        try {
            Consumer<byte[], byte[]> consumer = settings.consumer(reading.isolation());
            return new RangeRecords<>(
                    consumer,
                    ((Split) split).ranges(),
                    maker,
                    reading.lost(),
                    reading.badRows(),
                    context,
                    () -> RecreatedTopics.requireNone(settings, ((Split) split).ranges()),
                    System::nanoTime);
        } catch (RuntimeException e) {
            Closing.after(e, maker);
            throw e;
        }
    }
}
