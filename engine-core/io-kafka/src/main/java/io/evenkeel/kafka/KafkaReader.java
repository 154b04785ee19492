package io.evenkeel.kafka;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.BadRow;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.stats.CollectionAccumulator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * Says how topics are read; ends with {@link #records}, {@link #maps}, {@link #values} or {@link #messages}. Immutable: each call
 * gives a new one.
 *
 * <p>Which records are read is fixed when the dataset is made. Those of a partition lie in one order in the dataset, over several of
 * its partitions where there are many.
 */
public final class KafkaReader {

    private final TopicSelection topics;
    private final ClientSettings settings;
    private final Span span;
    private final Manner manner;
    private final Cut cut;

    /** From where to where is read. */
    private record Span(KafkaOffsets from, KafkaOffsets to, Optional<String> name) {}

    private record Manner(IsolationLevel isolation, LostRecords lost, BadRows badRows) {}

    /** @param minPartitions 0 for the usual number */
    private record Cut(boolean areCut, int minPartitions) {}

    KafkaReader(TopicSelection topics) {
        this(
                topics,
                ClientSettings.none(),
                new Span(KafkaOffsets.earliest(), KafkaOffsets.latest(), Optional.empty()),
                new Manner(IsolationLevel.READ_COMMITTED, new LostRecords(false), new BadRows.Refuse()),
                new Cut(true, 0));
    }

    private KafkaReader(TopicSelection topics, ClientSettings settings, Span span, Manner manner, Cut cut) {
        this.topics = topics;
        this.settings = settings;
        this.span = span;
        this.manner = manner;
        this.cut = cut;
    }

    private KafkaReader with(ClientSettings changed) {
        return new KafkaReader(topics, changed, span, manner, cut);
    }

    private KafkaReader with(Span changed) {
        return new KafkaReader(topics, settings, changed, manner, cut);
    }

    private KafkaReader with(Manner changed) {
        return new KafkaReader(topics, settings, span, changed, cut);
    }

    private KafkaReader with(Cut changed) {
        return new KafkaReader(topics, settings, span, manner, changed);
    }

    /** The brokers to ask first, with commas between them: {@code host:9092}. */
    public KafkaReader bootstrap(String servers) {
        return with(settings.withBootstrap(servers));
    }

    /** A setting of Kafka's consumer, such as {@code security.protocol}. No message shows its value. */
    public KafkaReader setting(String name, String value) {
        return with(settings.with(Map.of(name, value)));
    }

    /** The same for several. */
    public KafkaReader settings(Map<String, String> several) {
        return with(settings.with(several));
    }

    /** Where reading begins; at the earliest record unless said. */
    public KafkaReader from(KafkaOffsets start) {
        return with(new Span(start, span.to(), span.name()));
    }

    /** The same by time. */
    public KafkaReader from(Instant start) {
        return from(KafkaOffsets.at(start));
    }

    /** Where reading ends, which is not read itself; behind the latest record that is there now unless said. */
    public KafkaReader to(KafkaOffsets end) {
        return with(new Span(span.from(), end, span.name()));
    }

    /** The same by time. */
    public KafkaReader to(Instant end) {
        return to(KafkaOffsets.at(end));
    }

    /**
     * Begins where the last run of a name ended whose output was written; {@link #from} says where the first one begins. The name moves
     * on together with the output of the dataset: files, a database, or topics. It moves on once: a second output of the same rows needs
     * a name of its own. What only computes, such as {@code count()}, moves nothing.
     *
     * @param name such as {@code daily-report}; programs that use the same one are runs of each other
     */
    public KafkaReader sinceLastRun(String name) {
        return with(new Span(span.from(), span.to(), Optional.of(name)));
    }

    /** Reads records of transactions that are still open, or were aborted, too. */
    public KafkaReader readUncommitted() {
        return with(new Manner(IsolationLevel.READ_UNCOMMITTED, manner.lost(), manner.badRows()));
    }

    /**
     * Skips records that Kafka has deleted before they were read, and logs their offsets. By default they fail the job.
     * The dataset is then {@link Dataset#indeterminate}, like one of a compacted topic.
     */
    public KafkaReader allowLostRecords() {
        return with(new Manner(manner.isolation(), new LostRecords(true), manner.badRows()));
    }

    /** Reads each partition of a topic by one task, so that its records lie in one partition of the dataset, in their order. */
    public KafkaReader wholePartitions() {
        return with(new Cut(false, cut.minPartitions()));
    }

    /** How many partitions are wanted at least; twice the task slots unless said. Few records give fewer. */
    public KafkaReader minPartitions(int partitions) {
        if (partitions < 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "at least 1 partition is required, not " + partitions);
        }
        return with(new Cut(cut.areCut(), partitions));
    }

    /**
     * Leaves out records whose key or value can't be read in its format. They are counted among the malformed inputs of the job. Unless
     * said, such a record fails the job.
     */
    public KafkaReader skipBadRows() {
        return with(new BadRows.Skip());
    }

    /** The same, and puts them into a list, with topic, offset, value and reason. */
    public KafkaReader collectBadRows(CollectionAccumulator<BadRow> rows) {
        return with(new BadRows.Collect(rows));
    }

    private KafkaReader with(BadRows badRows) {
        return with(new Manner(manner.isolation(), manner.lost(), badRows));
    }

    /** The values, which are JSON objects, as records of a class; see {@link KafkaFormat#json}. */
    public <R> Dataset<R> records(EngineSession session, Class<R> type) {
        return values(session, KafkaFormat.json(type));
    }

    /** The values, which are JSON objects, as maps. */
    public Dataset<Map<String, Object>> maps(EngineSession session) {
        return values(session, KafkaFormat.jsonMaps());
    }

    /** The values. Records without one are left out: they mark a key as deleted. */
    public <V> Dataset<V> values(EngineSession session, KafkaFormat<V> format) {
        return read(session, new MessageMaker.Values<>(format));
    }

    /** The records with all that they have. */
    public <K, V> Dataset<KafkaRecord<K, V>> messages(
            EngineSession session, KafkaFormat<K> keys, KafkaFormat<V> values) {
        return read(session, new MessageMaker.Whole<>(keys, values));
    }

    private <R> Dataset<R> read(EngineSession session, MessageMaker<R> maker) {
        int wanted = cut.minPartitions() == 0 ? session.defaultPartitions() : cut.minPartitions();
        try (Admin admin = settings.admin()) {
            Optional<KafkaPosition.Start> last = span.name().map(name -> KafkaPosition.Start.of(settings, admin, name));
            TopicOffsets offsets = new TopicOffsets(admin, topics, manner.isolation(), manner.lost());
            List<OffsetRange> ranges = offsets.find(span.from(), span.to(), last.map(KafkaPosition.Start::position));
            @Nullable
            KafkaPosition position = last.map(
                            start -> start.withoutTopics(offsets.deletedTopics(start.position(), ranges)))
                    .map(start -> new KafkaPosition(start, ranges))
                    .orElse(null);
            return session.read(new KafkaSource<>(
                    topics.describe(),
                    settings,
                    new KafkaSource.Reading<>(manner.isolation(), manner.lost(), manner.badRows(), maker),
                    KafkaSource.deal(ranges, wanted, cut.areCut()),
                    !manner.lost().areAllowed() && !CompactedTopics.mayAffect(admin, ranges),
                    position));
        }
    }
}
