package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;

/** Detects topics that were deleted and created again since a job was planned. A consumer knows only their names. Stateless. */
final class RecreatedTopics {

    private RecreatedTopics() {}

    /** Checks ranges after they were read. Ids are never reused, so a topic that still has its id had it all the time. */
    static void requireNone(ClientSettings settings, List<OffsetRange> ranges) {
        List<TopicPart> parts =
                ranges.stream().map(OffsetRange::part).filter(TopicPart::hasId).toList();
        if (parts.isEmpty()) {
            return;
        }
        try (Admin admin = settings.admin()) {
            List<String> names = parts.stream().map(TopicPart::topic).distinct().toList();
            Map<String, KafkaFuture<TopicDescription>> topics =
                    admin.describeTopics(names).topicNameValues();
            for (TopicPart part : parts) {
                boolean isSame = KafkaFailures.ifAvailable(
                                "looking up " + part.topic(), Objects.requireNonNull(topics.get(part.topic())))
                        .map(now -> part.isOfSameTopic(
                                new TopicPart(now.name(), now.topicId().toString(), part.partition())))
                        .orElse(true);
                if (!isSame) {
                    throw new EngineException(
                            ErrorCode.INPUT_UNREADABLE,
                            "the topic " + part.topic() + " was deleted and created again after its offsets were"
                                    + " fixed; define the input again");
                }
            }
        }
    }
}
