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
 * Reads Kafka topics. Set options, then call {@link #records}, {@link #maps}, {@link #values} or {@link #messages}.
 * Immutable: each option returns a new reader.
 *
 * <p>The offset ranges are fixed when the dataset is created. The records of a Kafka partition keep their order in the
 * dataset, and span several of its partitions if there are many.
 */
public final class KafkaReader {

    private final TopicSelection topics;
    private final ClientSettings settings;
    private final Span span;
    private final Manner manner;
    private final Cut cut;

    /** The range that is read. */
    private record Span(KafkaOffsets from, KafkaOffsets to, Optional<String> name) {}

    private record Manner(IsolationLevel isolation, LostRecords lost, BadRows badRows) {}

    /**
     * @param minPartitions 0 for the default
     */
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

    /** Sets the comma-separated bootstrap servers: {@code host:9092}. */
    public KafkaReader bootstrap(String servers) {
        return with(settings.withBootstrap(servers));
    }

    /** Sets a Kafka consumer setting, such as {@code security.protocol}. No message shows its value. */
    public KafkaReader setting(String name, String value) {
        return with(settings.with(Map.of(name, value)));
    }

    /** Sets several Kafka consumer settings. */
    public KafkaReader settings(Map<String, String> several) {
        return with(settings.with(several));
    }

    /** Sets the start; the default is the earliest record. */
    public KafkaReader from(KafkaOffsets start) {
        return with(new Span(start, span.to(), span.name()));
    }

    /** Sets the start by timestamp. */
    public KafkaReader from(Instant start) {
        return from(KafkaOffsets.at(start));
    }

    /** Sets the exclusive end; the default is after the latest record that exists now. */
    public KafkaReader to(KafkaOffsets end) {
        return with(new Span(span.from(), end, span.name()));
    }

    /** Sets the exclusive end by timestamp. */
    public KafkaReader to(Instant end) {
        return to(KafkaOffsets.at(end));
    }

    /**
     * Starts where the last run of this name whose output was written ended; {@link #from} sets the start of the first
     * run. The position advances together with the dataset's output: files, a database, or topics. It advances once, so
     * a second output of the same rows needs its own name. An action without an output, such as {@code count()}, does
     * not advance it.
     *
     * @param name such as {@code daily-report}; programs that use the same name share the position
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

    /**
     * Reads each partition of a topic by one task, so that its records are in one partition of the dataset, in their
     * order.
     */
    public KafkaReader wholePartitions() {
        return with(new Cut(false, cut.minPartitions()));
    }

    /** Sets the minimum number of partitions; the default is twice the task slots. Small inputs yield fewer. */
    public KafkaReader minPartitions(int partitions) {
        if (partitions < 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "at least 1 partition is required, not " + partitions);
        }
        return with(new Cut(cut.areCut(), partitions));
    }

    /**
     * Skips records whose key or value can't be read in its format. They are counted among the malformed inputs of the
     * job. By default, such a record fails the job.
     */
    public KafkaReader skipBadRows() {
        return with(new BadRows.Skip());
    }

    /** Skips bad records and adds them to a list, with topic, offset, value and reason. */
    public KafkaReader collectBadRows(CollectionAccumulator<BadRow> rows) {
        return with(new BadRows.Collect(rows));
    }

    private KafkaReader with(BadRows badRows) {
        return with(new Manner(manner.isolation(), manner.lost(), badRows));
    }

    /** Returns the values, which are JSON objects, as records of a class; see {@link KafkaFormat#json}. */
    public <R> Dataset<R> records(EngineSession session, Class<R> type) {
        return values(session, KafkaFormat.json(type));
    }

    /** Returns the values, which are JSON objects, as maps. */
    public Dataset<Map<String, Object>> maps(EngineSession session) {
        return values(session, KafkaFormat.jsonMaps());
    }

    /** Returns the values. Tombstones, the records without a value, are skipped. */
    public <V> Dataset<V> values(EngineSession session, KafkaFormat<V> format) {
        return read(session, new MessageMaker.Values<>(format));
    }

    /** Returns the complete records, with keys and metadata. */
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
