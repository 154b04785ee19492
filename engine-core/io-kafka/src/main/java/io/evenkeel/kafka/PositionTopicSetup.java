package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.LoggerFactory;

/** Creates a position topic, or checks one that exists. Confined to the driver's thread. */
record PositionTopicSetup(Admin admin, String topic) {

    private static final int REPLICAS = 3;

    /** Returns whether the topic was missing. Not all brokers may know it yet then. */
    boolean createIfMissing() {
        return KafkaFailures.asking("preparing the topic " + topic, () -> {
            if (exists()) {
                expiry().ifPresent(problem ->
                        LoggerFactory.getLogger(PositionTopicSetup.class).warn("{}", problem));
                return false;
            }
            // The brokers' default is one replica, so a lost disk would lose the position.
            short replicas = (short)
                    Math.min(REPLICAS, admin.describeCluster().nodes().get().size());
            Optional<Throwable> failure = create(Optional.of(replicas));
            if (failure.isPresent() && !(failure.get() instanceof AuthorizationException)) {
                failure = create(Optional.empty()); // The cluster's policy may require its own default.
            }
            if (failure.isPresent()) {
                throw forAdministrators("created", failure.get());
            }
            return true;
        });
    }

    private boolean exists() throws InterruptedException, ExecutionException {
        try {
            admin.describeTopics(List.of(topic)).allTopicNames().get();
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return false;
            }
            if (e.getCause() instanceof TopicAuthorizationException denied) {
                throw forAdministrators("described", denied);
            }
            throw e;
        }
    }

    private Optional<Throwable> create(Optional<Short> replicas) throws InterruptedException {
        NewTopic wanted = new NewTopic(topic, Optional.of(1), replicas)
                .configs(Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT));
        try {
            admin.createTopics(List.of(wanted)).all().get();
            return Optional.empty();
        } catch (ExecutionException e) {
            return e.getCause() instanceof TopicExistsException ? Optional.empty() : Optional.ofNullable(e.getCause());
        }
    }

    /**
     * Returns a warning if retention will delete the position. Empty also if this user may not read the topic's
     * settings.
     */
    Optional<String> expiry() {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return KafkaFailures.ifAvailable(
                        "reading the settings of " + topic,
                        admin.describeConfigs(List.of(resource)).all())
                .map(configs -> configs.get(resource))
                .filter(config ->
                        value(config, TopicConfig.CLEANUP_POLICY_CONFIG).contains(TopicConfig.CLEANUP_POLICY_DELETE))
                .map(config -> value(config, TopicConfig.RETENTION_MS_CONFIG))
                .filter(retention -> !retention.equals("-1"))
                .map(retention -> "The position in " + topic + " expires after " + retention
                        + " ms without a run. To keep it: " + compactionCommand(topic));
    }

    private static String value(Config config, String name) {
        return Optional.ofNullable(config.get(name)).map(ConfigEntry::value).orElse("");
    }

    static String compactionCommand(String topic) {
        return "kafka-configs.sh --alter --topic " + topic + " --add-config cleanup.policy=compact";
    }

    private EngineException forAdministrators(String action, Throwable cause) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "the position topic " + topic + " cannot be " + action + " (" + Thrown.textOf(cause)
                        + "). An administrator can create it with: kafka-topics.sh --create --topic " + topic
                        + " --partitions 1 --config cleanup.policy=compact, and grant access with: kafka-acls.sh --add"
                        + " --allow-principal User:NAME --operation Read --operation Write --topic " + topic,
                cause);
    }
}
