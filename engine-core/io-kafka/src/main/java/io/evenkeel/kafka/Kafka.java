package io.evenkeel.kafka;

import java.util.List;

/**
 * Kafka topics as datasets. Stateless.
 *
 * <pre>{@code
 * record Order(long id, String country, BigDecimal amount) {}
 *
 * Dataset<Order> orders = Kafka.topic("orders")
 *         .bootstrap("localhost:9092")
 *         .sinceLastRun("daily-report")
 *         .records(session, Order.class);
 * orders.writeKafka("large-orders").bootstrap("localhost:9092").save();
 * }</pre>
 *
 * <p>A dataset is written to a topic by {@link io.evenkeel.dataset.Dataset#writeKafka}.
 */
public final class Kafka {

    private Kafka() {}

    /** Returns a reader of a topic. */
    public static KafkaReader topic(String name) {
        return topics(name);
    }

    /** Returns a reader of several topics, which are read as one. */
    public static KafkaReader topics(String... names) {
        return new KafkaReader(new TopicSelection.Named(List.of(names)));
    }

    /**
     * Returns a reader of all topics whose whole names match a regular expression, except Kafka's internal topics and
     * the engine's position topics.
     */
    public static KafkaReader topicsLike(String pattern) {
        return new KafkaReader(TopicSelection.Matching.of(pattern));
    }
}
