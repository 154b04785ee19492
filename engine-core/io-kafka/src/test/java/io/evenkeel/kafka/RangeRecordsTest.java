package io.evenkeel.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.file.BadRows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads from a mock consumer with a simulated clock. */
@Tag("integration")
class RangeRecordsTest {

    private static final TopicPart PART = new TopicPart("orders", "id", 0);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
    private final AtomicLong nanos = new AtomicLong();

    private RangeRecords<String> twoRecords() throws Exception {
        RecordedTask task = new RecordedTask(0, 0);
        return new RangeRecords<>(
                consumer,
                List.of(new OffsetRange(PART, 0, 2)),
                new MessageMaker.Values<>(KafkaFormat.text()).open(task, ClientSettings.none()),
                new LostRecords(false),
                new BadRows.Refuse(),
                task,
                () -> {},
                nanos::get);
    }

    private void pollReturns(long offset) {
        consumer.schedulePollTask(() -> consumer.addRecord(
                new ConsumerRecord<>(PART.topic(), 0, offset, new byte[0], new byte[] {(byte) ('0' + offset)})));
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void theTimeOfDownstreamFunctionsIsNotTheBrokers() throws Exception {
        pollReturns(0);
        consumer.scheduleNopPollTask();
        pollReturns(1);
        List<String> rows = new ArrayList<>();
        try (RangeRecords<String> records = twoRecords()) {
            records.forEachRemaining(row -> {
                pass(Duration.ofHours(1));
                return rows.add(row);
            });
        }
        assertThat(rows).containsExactly("0", "1");
    }

    @Test
    void aSilentBrokerFailsTheTask() throws Exception {
        pollReturns(0);
        consumer.schedulePollTask(() -> pass(Duration.ofSeconds(61)));
        try (RangeRecords<String> records = twoRecords()) {
            assertThatThrownBy(() -> records.forEachRemaining(row -> true)).hasMessageContaining("from offset 1");
        }
    }

    @Test
    void tasksStaySmallWhenFewSlotsAreKnown() {
        assertThat(KafkaSource.deal(List.of(new OffsetRange(PART, 0, 100_000_000)), 2, true))
                .hasSize(50);
        assertThat(KafkaSource.deal(List.of(new OffsetRange(PART, 0, 1L << 50)), 2, true))
                .hasSizeLessThanOrEqualTo(10_001);
    }
}
