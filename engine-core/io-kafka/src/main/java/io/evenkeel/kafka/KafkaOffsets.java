package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The start or end offset of a read in each partition of the topics. Immutable. */
public final class KafkaOffsets {

    /** The default for a partition without an explicit offset. */
    enum Otherwise {
        EARLIEST,
        LATEST,
        /** The earliest offset for a start, the latest for an end. */
        ALL
    }

    private final Otherwise otherwise;
    private final Optional<Instant> time;
    private final Map<String, Map<Integer, Long>> byTopic;

    private KafkaOffsets(Otherwise otherwise, Optional<Instant> time, Map<String, Map<Integer, Long>> byTopic) {
        this.otherwise = otherwise;
        this.time = time;
        this.byTopic = byTopic;
    }

    /** Returns the offsets of the earliest available records. */
    public static KafkaOffsets earliest() {
        return new KafkaOffsets(Otherwise.EARLIEST, Optional.empty(), Map.of());
    }

    /** Returns the offsets after the last records that exist when the reader is created. */
    public static KafkaOffsets latest() {
        return new KafkaOffsets(Otherwise.LATEST, Optional.empty(), Map.of());
    }

    /** Returns the offsets of the first records at or after a time; the end of a partition that has none. */
    public static KafkaOffsets at(Instant time) {
        return new KafkaOffsets(Otherwise.LATEST, Optional.of(time), Map.of());
    }

    /**
     * Returns an offset for each partition of the only topic. Partitions without one are read in full.
     *
     * @param byPartition the first record that is read, or the first one that is not
     */
    public static KafkaOffsets of(Map<Integer, Long> byPartition) {
        return ofTopics(Map.of("", byPartition));
    }

    /** Returns offsets for the partitions of several topics, by topic name. */
    public static KafkaOffsets ofTopics(Map<String, Map<Integer, Long>> byTopic) {
        byTopic.forEach((topic, byPartition) -> byPartition.forEach((partition, offset) -> {
            if (offset < 0) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "offsets begin at 0, and that of partition " + partition + " is " + offset);
            }
        }));
        return new KafkaOffsets(Otherwise.ALL, Optional.empty(), Map.copyOf(byTopic));
    }

    Otherwise otherwise() {
        return otherwise;
    }

    Optional<Instant> time() {
        return time;
    }

    /** Rejects an end before this start, if both are times. */
    void requireBefore(KafkaOffsets end) {
        if (time.isPresent() && end.time.isPresent() && time.get().isAfter(end.time.get())) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the starting offset " + time.get() + " is after the ending offset " + end.time.get());
        }
    }

    /** Rejects offsets of partitions that are not read: they may be meant for ones that are. */
    void requireAmong(Collection<TopicPart> parts) {
        Set<String> topics = parts.stream().map(TopicPart::topic).collect(Collectors.toCollection(TreeSet::new));
        if (byTopic.containsKey("") && topics.size() > 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "KafkaOffsets.of specifies offsets of one topic, but several are read: " + topics
                            + "; use ofTopics");
        }
        byTopic.forEach((topic, byPartition) -> byPartition.keySet().forEach(partition -> {
            if (parts.stream()
                    .noneMatch(part -> part.partition() == partition
                            && (topic.isEmpty() || part.topic().equals(topic)))) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "an offset is given for partition " + partition
                                + (topic.isEmpty() ? "" : " of " + topic) + ", which is not among the " + parts.size()
                                + " partitions of " + topics);
            }
        }));
    }

    OptionalLong of(String topic, int partition) {
        Map<Integer, Long> byPartition = byTopic.getOrDefault(topic, byTopic.getOrDefault("", Map.of()));
        Long offset = byPartition.get(partition);
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }
}
