package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.BadRow;
import io.evenkeel.internal.error.Interrupts;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.json.BadValueException;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

/**
 * The rows of ranges of offsets, in order. A range is complete when the consumer reaches its end; the number of records
 * is not known in advance. Confined to the task's thread.
 */
final class RangeRecords<R> implements Records<R> {

    private static final Duration POLL = Duration.ofMillis(200);

    /** The maximum time for which a partition that has more records may return none. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final int EXCERPT = 200;

    private final Consumer<byte[], byte[]> consumer;
    private final Iterator<OffsetRange> ranges;
    private final MessageMaker.Making<R> maker;
    private final LostRecords lost;
    private final BadRows badRows;
    private final TaskContext context;
    private final Runnable finalCheck;
    private final LongSupplier nanoClock;
    private boolean hasEnded;
    private @Nullable OffsetRange range;
    private TopicPartition partition = new TopicPartition("", 0);
    private Iterator<ConsumerRecord<byte[], byte[]>> records = Collections.emptyIterator();
    private long lastProgress;

    /** @param finalCheck runs once after the last record, and throws if the records are invalid */
    RangeRecords(
            Consumer<byte[], byte[]> consumer,
            List<OffsetRange> ranges,
            MessageMaker.Making<R> maker,
            LostRecords lost,
            BadRows badRows,
            TaskContext context,
            Runnable finalCheck,
            LongSupplier nanoClock) {
        this.finalCheck = finalCheck;
        this.nanoClock = nanoClock;
        this.consumer = consumer;
        this.ranges = ranges.iterator();
        this.maker = maker;
        this.lost = lost;
        this.badRows = badRows;
        this.context = context;
    }

    @Override
    public boolean tryAdvance(Sink<? super R> sink) throws Exception {
        while (records.hasNext() || poll()) {
            R row = next();
            if (row != null) {
                sink.accept(row);
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean forEachRemaining(Sink<? super R> sink) throws Exception {
        while (records.hasNext() || poll()) {
            R row = next();
            if (row != null && !sink.accept(row)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the row of the next record; null if the record is skipped or is after the range. */
    private @Nullable R next() {
        ConsumerRecord<byte[], byte[]> record = records.next();
        OffsetRange current = range;
        if (current == null || record.offset() >= current.end()) {
            records = Collections.emptyIterator();
            range = null;
            return null;
        }
        context.counters()
                .addRead(1, Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize()));
        try {
            return maker.make(record);
        } catch (BadValueException e) {
            badRows.take(new BadRow(
                    record.topic(),
                    "partition " + record.partition() + ", offset " + record.offset(),
                    e.field(),
                    e.value().isEmpty() ? excerpt(record.value()) : e.value(),
                    e.reason()));
            context.counters().addMalformedInputs(1);
            return null;
        }
    }

    private static String excerpt(byte @Nullable [] value) {
        return value == null
                ? ""
                : new String(value, 0, Math.min(value.length, EXCERPT), StandardCharsets.UTF_8)
                        + (value.length > EXCERPT ? "…" : "");
    }

    /** Polls for more records, moving to the next range when one is complete; returns false after the last one. */
    private boolean poll() {
        try {
            return Interrupts.aside(this::pollAside);
        } catch (InterruptException e) {
            context.checkCancelled();
            throw new EngineException(ErrorCode.TASK_INTERRUPTED, "reading " + partition + " was interrupted", e);
        } catch (KafkaException e) {
            throw KafkaFailures.of("reading " + partition, e);
        }
    }

    private boolean pollAside() {
        lastProgress = nanoClock.getAsLong(); // The time that downstream functions took is not the broker's.
        while (true) {
            context.checkCancelled();
            OffsetRange current = range;
            if (current == null || consumer.position(partition) >= current.end()) {
                if (!ranges.hasNext()) {
                    if (!hasEnded) {
                        finalCheck.run();
                        hasEnded = true;
                    }
                    return false;
                }
                begin(ranges.next());
                continue;
            }
            long before = consumer.position(partition);
            try {
                records = consumer.poll(POLL).iterator();
            } catch (OffsetOutOfRangeException e) {
                readOnBehindLost(current, before);
                continue;
            }
            if (records.hasNext()) {
                return true;
            }
            awaitProgress(before);
        }
    }

    private void begin(OffsetRange next) {
        range = next;
        partition = next.part().asKafkas();
        consumer.assign(List.of(partition));
        consumer.seek(partition, next.start());
        lastProgress = nanoClock.getAsLong();
    }

    /**
     * Skipped records and transaction markers are interleaved with the visible ones, so the position shows progress.
     */
    private void awaitProgress(long before) {
        if (consumer.position(partition) > before) {
            lastProgress = nanoClock.getAsLong();
        } else if (nanoClock.getAsLong() - lastProgress > PATIENCE.toNanos()) {
            throw new EngineException(
                    ErrorCode.BROKER_FAILED,
                    "Kafka has returned no records of " + partition + " from offset " + before + " for "
                            + PATIENCE.toSeconds() + " s, though it had records up to " + range
                            + " when the job was planned");
        }
    }

    /** Retention has deleted the next records. */
    private void readOnBehindLost(OffsetRange current, long before) {
        long earliest = consumer.beginningOffsets(List.of(partition)).getOrDefault(partition, before);
        if (earliest <= before) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    current.part() + " now ends before offset " + before + ": Kafka has lost records");
        }
        consumer.seek(partition, lost.check(new OffsetRange(current.part(), before, current.end()), earliest));
    }

    @Override
    public void close() {
        records = Collections.emptyIterator();
        Interrupts.aside(() -> {
            try (maker) {
                consumer.close();
            }
            return true;
        });
    }
}
