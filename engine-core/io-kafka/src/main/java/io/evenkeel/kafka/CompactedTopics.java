package io.evenkeel.kafka;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/** Determines whether compaction may remove records from the ranges that a job reads. Stateless. */
final class CompactedTopics {

    private CompactedTopics() {}

    /** A topic whose settings this user may not read counts as compacted. */
    static boolean mayAffect(Admin admin, List<OffsetRange> ranges) {
        List<ConfigResource> topics = ranges.stream()
                .filter(range -> !range.isEmpty())
                .map(range -> new ConfigResource(
                        ConfigResource.Type.TOPIC, range.part().topic()))
                .distinct()
                .toList();
        return !topics.isEmpty()
                && KafkaFailures.ifAvailable(
                                "reading the settings of the topics",
                                admin.describeConfigs(topics).all())
                        .map(configs -> configs.values().stream().anyMatch(CompactedTopics::mayBeCompacted))
                        .orElse(true);
    }

    private static boolean mayBeCompacted(Config topic) {
        return Optional.ofNullable(topic.get(TopicConfig.CLEANUP_POLICY_CONFIG))
                .map(ConfigEntry::value)
                .map(policy -> policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT))
                .orElse(true);
    }
}
