package io.evenkeel.kafka;

import java.io.Serializable;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * A partition of a topic. Immutable; ordered by name and number.
 *
 * @param id assigned by the cluster; a topic that is deleted and recreated gets a new one
 */
record TopicPart(String topic, String id, int partition) implements Serializable, Comparable<TopicPart> {

    /** The id that brokers before 2.8 report for every topic. */
    private static final String NO_ID = Uuid.ZERO_UUID.toString();

    boolean hasId() {
        return !id.equals(NO_ID);
    }

    /** Returns false if the topic was deleted and created again in between. Without ids, the names decide. */
    boolean isOfSameTopic(TopicPart other) {
        return topic.equals(other.topic) && (id.equals(other.id) || !hasId() || !other.hasId());
    }

    TopicPartition asKafkas() {
        return new TopicPartition(topic, partition);
    }

    @Override
    public int compareTo(TopicPart other) {
        int byTopic = topic.compareTo(other.topic);
        return byTopic == 0 ? Integer.compare(partition, other.partition) : byTopic;
    }

    @Override
    public String toString() {
        return "partition " + partition + " of " + topic;
    }
}
