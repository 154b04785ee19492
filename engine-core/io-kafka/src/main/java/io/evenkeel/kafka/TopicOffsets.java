package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.kafka.KafkaOffsets.Otherwise;
import io.evenkeel.kafka.KeptPosition.Pending;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines the current offset ranges that a run reads from the selected topics. Confined to the driver's thread. */
final class TopicOffsets {

    private final Admin admin;
    private final TopicSelection topics;
    private final IsolationLevel isolation;
    private final LostRecords lost;

    TopicOffsets(Admin admin, TopicSelection topics, IsolationLevel isolation, LostRecords lost) {
        this.admin = admin;
        this.topics = topics;
        this.isolation = isolation;
        this.lost = lost;
    }

    /**
     * Returns the range to read in each partition, in order.
     *
     * @param from the start, if nothing was read before
     * @param to the end
     * @param last the stored position
     */
    List<OffsetRange> find(KafkaOffsets from, KafkaOffsets to, Optional<KeptPosition> last) {
        Map<TopicPart, Long> earliest = offsets(partitions(), OffsetSpec.earliest());
        Map<TopicPart, Long> latest = offsets(earliest.keySet(), OffsetSpec.latest());
        if (last.isPresent() && !earliest.keySet().stream().allMatch(TopicPart::hasId)) {
            log().warn("Brokers before 2.8 have no topic ids: a topic that is recreated between runs may go unnoticed");
        }
        if (last.isPresent() && last.get().pending().isPresent()) {
            return again(last.get().pending().get(), earliest);
        }
        Map<TopicPart, Long> begins;
        if (last.isPresent() && !last.get().isNone()) {
            begins = continued(last.get(), earliest, latest);
        } else {
            from.requireBefore(to);
            begins = said(from, earliest, latest, Otherwise.EARLIEST);
        }
        Map<TopicPart, Long> ends = said(to, earliest, latest, Otherwise.LATEST);
        List<OffsetRange> ranges = new ArrayList<>();
        earliest.forEach((part, first) -> {
            long begin = begins.getOrDefault(part, first);
            long end = Math.max(begin, ends.getOrDefault(part, begin));
            ranges.add(new OffsetRange(part, lost.check(new OffsetRange(part, begin, end), first), end));
        });
        return ranges;
    }

    /**
     * Returns the ranges of a run that may or may not have been written. All records of a topic that was deleted since
     * are lost.
     */
    private List<OffsetRange> again(Pending run, Map<TopicPart, Long> earliest) {
        Map<TopicPartition, TopicPart> current = byPartition(earliest.keySet());
        List<OffsetRange> ranges = new ArrayList<>();
        for (OffsetRange range : run.ranges()) {
            TopicPart now = current.get(range.part().asKafkas());
            if (now == null && !range.isEmpty() && !isDeleted(range.part().topic())) {
                throw new EngineException(
                        ErrorCode.INPUT_NOT_FOUND,
                        "the last run of this name read " + range.part()
                                + " and has to be repeated first, but that partition is not among "
                                + topics.describe());
            }
            long first = now != null && now.isOfSameTopic(range.part()) ? earliest.getOrDefault(now, 0L) : range.end();
            ranges.add(new OffsetRange(range.part(), lost.check(range, first), range.end()));
        }
        return ranges;
    }

    /**
     * Returns the topics of a stored position that no longer exist. One that this user may not see does not count as
     * deleted.
     */
    Set<String> deletedTopics(KeptPosition position, List<OffsetRange> read) {
        Set<String> unread = new HashSet<>(position.topics());
        read.forEach(range -> unread.remove(range.part().topic()));
        return unread.stream().filter(this::isDeleted).collect(Collectors.toSet());
    }

    private boolean isDeleted(String topic) {
        return KafkaFailures.asking("looking up the topic " + topic, () -> {
            try {
                admin.describeTopics(List.of(topic)).allTopicNames().get();
                return false;
            } catch (ExecutionException e) {
                return e.getCause() instanceof UnknownTopicOrPartitionException;
            }
        });
    }

    private static Map<TopicPartition, TopicPart> byPartition(Collection<TopicPart> parts) {
        return parts.stream().collect(Collectors.toMap(TopicPart::asKafkas, part -> part));
    }

    /**
     * Returns the offsets at which a run continues. A partition or topic created since the last run starts at offset 0,
     * so that records which expired in between count as lost. Only a topic that the program has added to its list
     * starts at its earliest offset.
     */
    private Map<TopicPart, Long> continued(
            KeptPosition last, Map<TopicPart, Long> earliest, Map<TopicPart, Long> latest) {
        Map<TopicPartition, TopicPart> stored = byPartition(last.offsets().keySet());
        Set<String> storedTopics = last.topics();
        Map<TopicPart, Long> begins = new HashMap<>();
        earliest.forEach((part, first) -> {
            TopicPart before = stored.get(part.asKafkas());
            long begin = 0;
            if (before != null && before.isOfSameTopic(part)) {
                begin = last.offsets().getOrDefault(before, 0L);
            } else if (before != null && part.partition() == 0) {
                log().warn("The topic {} was recreated since the last run: it is read from offset 0", part.topic());
            } else if (topics instanceof TopicSelection.Named && !storedTopics.contains(part.topic())) {
                begin = first;
            }
            if (begin > latest.getOrDefault(part, begin)) {
                throw new EngineException(
                        ErrorCode.INPUT_UNREADABLE,
                        part + " ends at offset " + latest.get(part) + " and was read up to " + begin
                                + ": Kafka has lost records, and new records at the same offsets cannot"
                                + " be distinguished from them");
            }
            begins.put(part, begin);
        });
        return begins;
    }

    private Map<TopicPart, Long> said(
            KafkaOffsets wanted, Map<TopicPart, Long> earliest, Map<TopicPart, Long> latest, Otherwise all) {
        if (wanted.time().isPresent()) {
            Map<TopicPart, Long> found = new HashMap<>(offsets(
                    earliest.keySet(),
                    OffsetSpec.forTimestamp(timestampOf(wanted.time().get()))));
            found.replaceAll((part, offset) -> offset < 0 ? latest.getOrDefault(part, 0L) : offset);
            return found;
        }
        wanted.requireAmong(earliest.keySet());
        Otherwise otherwise = wanted.otherwise() == Otherwise.ALL ? all : wanted.otherwise();
        Map<TopicPart, Long> found = new HashMap<>(otherwise == Otherwise.LATEST ? latest : earliest);
        found.replaceAll((part, offset) -> {
            OptionalLong given = wanted.of(part.topic(), part.partition());
            long last = latest.getOrDefault(part, 0L);
            if (given.isPresent() && given.getAsLong() > last) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        part + " ends at offset " + last + ", before the requested " + given.getAsLong());
            }
            return given.orElse(offset);
        });
        return found;
    }

    /**
     * Returns the first record timestamp that is not before a time. Negative timestamps are special values in the
     * protocol.
     */
    private static long timestampOf(Instant time) {
        if (time.isBefore(Instant.EPOCH)) {
            return 0;
        }
        return time.isBefore(Instant.ofEpochMilli(Long.MAX_VALUE))
                ? time.plusNanos(999_999).toEpochMilli()
                : Long.MAX_VALUE;
    }

    private static Logger log() {
        return LoggerFactory.getLogger(TopicOffsets.class);
    }

    private Collection<TopicPart> partitions() {
        List<String> names;
        if (topics instanceof TopicSelection.Matching matching) {
            names = matching.among(
                    KafkaFailures.get("listing the topics", admin.listTopics().names()));
            if (names.isEmpty()) {
                throw new EngineException(
                        ErrorCode.INPUT_NOT_FOUND, "there is no topic whose name matches " + topics.describe());
            }
        } else {
            names = ((TopicSelection.Named) topics).names();
        }
        List<TopicPart> parts = new ArrayList<>();
        admin.describeTopics(names).topicNameValues().forEach((name, described) -> {
            TopicDescription topic = KafkaFailures.get("looking up " + name, described);
            topic.partitions()
                    .forEach(partition ->
                            parts.add(new TopicPart(name, topic.topicId().toString(), partition.partition())));
        });
        return parts;
    }

    private Map<TopicPart, Long> offsets(Collection<TopicPart> parts, OffsetSpec spec) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        parts.forEach(part -> wanted.put(part.asKafkas(), spec));
        ListOffsetsResult result = admin.listOffsets(wanted, new ListOffsetsOptions(isolation));
        Map<TopicPart, Long> offsets = new TreeMap<>();
        for (TopicPart part : parts) {
            offsets.put(
                    part,
                    KafkaFailures.get("looking up the offsets of " + part, result.partitionResult(part.asKafkas()))
                            .offset());
        }
        return offsets;
    }
}
