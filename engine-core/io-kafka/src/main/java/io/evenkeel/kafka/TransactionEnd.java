package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees to it that partitions know how a transaction ended. Brokers answer a commit when it is certain, and tell the partitions behind
 * that: who reads at once would find some of them without the messages. Brokers 4.3 and 4.4 forget partitions that have no leader just
 * then, such as all that have one copy while their broker starts again (KAFKA-20734); these are told here. Stateless.
 */
final class TransactionEnd {

    private static final Set<TransactionState> ENDING =
            Set.of(TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT);

    private static final Set<TransactionState> ENDED =
            Set.of(TransactionState.COMPLETE_COMMIT, TransactionState.COMPLETE_ABORT);

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final long PAUSE_MILLIS = 5;

    private TransactionEnd() {}

    /** A partition in which a transaction is open that has ended. */
    private record LeftOpen(TopicPartition partition, ProducerState producer) {}

    /** The same as {@link #settle} behind a commit, which stands whatever partitions know. */
    static void await(Admin admin, String id, Set<String> topics) {
        try {
            settle(admin, id, topics);
        } catch (EngineException e) {
            log().warn("All messages are written, but not all readers see them yet: {}", Thrown.textOf(e));
        }
    }

    /**
     * Returns when readers of these topics see all of the last transaction of an id that was committed, or nothing of an aborted one.
     * Whoever begins another one of this id without that can't find out any more.
     */
    static void settle(Admin admin, String id, Set<String> topics) {
        long since = System.nanoTime();
        try {
            while (true) {
                TransactionDescription last =
                        admin.describeTransactions(List.of(id)).description(id).get();
                if (!ENDING.contains(last.state())) {
                    List<LeftOpen> left = last.state() == TransactionState.ONGOING
                            ? List.of()
                            : leftOpen(admin, last, partitions(admin, topics));
                    if (left.isEmpty()) {
                        return;
                    }
                    end(admin, id, last, left);
                }
                if (System.nanoTime() - since > PATIENCE.toNanos()) {
                    throw new EngineException(
                            ErrorCode.BROKER_FAILED,
                            "the transaction " + id + " has ended, but not all partitions have recorded that after "
                                    + PATIENCE.toSeconds() + " s: is a broker down?");
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException e) { // Whoever called sees it.
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw KafkaFailures.of("checking how the transaction " + id + " ended", e.getCause());
            }
            // There was none, brokers before 3.0 can't be asked, others may not let this user.
            log().debug("Cannot determine how the transaction {} ended: {}", id, Thrown.textOf(e.getCause()));
        }
    }

    /** Those of topics that this user may read: of others brokers don't tell who writes there. */
    private static List<TopicPartition> partitions(Admin admin, Set<String> topics)
            throws InterruptedException, ExecutionException {
        List<TopicPartition> partitions = new ArrayList<>();
        for (KafkaFuture<TopicDescription> described : admin.describeTopics(
                        topics, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .topicNameValues()
                .values()) {
            TopicDescription topic;
            try {
                topic = described.get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof UnknownTopicOrPartitionException) { // It is about to be made.
                    continue;
                }
                throw e;
            }
            Set<AclOperation> allowed = topic.authorizedOperations();
            if (allowed == null || allowed.contains(AclOperation.READ)) {
                topic.partitions().forEach(info -> partitions.add(new TopicPartition(topic.name(), info.partition())));
            }
        }
        return partitions;
    }

    /** Those where the last transaction is open, or one before it; a newer one of the same id has a higher epoch. */
    private static List<LeftOpen> leftOpen(Admin admin, TransactionDescription last, List<TopicPartition> partitions)
            throws InterruptedException, ExecutionException {
        if (partitions.isEmpty()) {
            return List.of();
        }
        int ended = ENDED.contains(last.state()) ? last.producerEpoch() : last.producerEpoch() - 1;
        List<LeftOpen> left = new ArrayList<>();
        Map<TopicPartition, PartitionProducerState> states =
                admin.describeProducers(partitions).all().get();
        states.forEach((partition, state) -> state.activeProducers().stream()
                .filter(producer -> producer.producerId() == last.producerId()
                        && producer.currentTransactionStartOffset().isPresent()
                        && producer.producerEpoch() <= ended)
                .forEach(producer -> left.add(new LeftOpen(partition, producer))));
        return left;
    }

    private static void end(Admin admin, String id, TransactionDescription last, List<LeftOpen> left)
            throws InterruptedException {
        boolean isCommitted = last.state() == TransactionState.COMPLETE_COMMIT;
        for (LeftOpen open : left) {
            TopicPartition partition = open.partition();
            // Coordinators raise the epoch by one when they end a transaction, those before 4.0 do not.
            boolean isLast =
                    ENDED.contains(last.state()) && open.producer().producerEpoch() >= last.producerEpoch() - 1;
            if (!isLast) {
                throw leftOpen(
                        partition,
                        open.producer().currentTransactionStartOffset().orElse(0));
            }
            Optional<Throwable> failure = EndMarker.write(admin, partition, open.producer(), last, isCommitted);
            if (failure.isPresent()) {
                throw new EngineException(
                        ErrorCode.BROKER_FAILED,
                        "a broker has left the transaction " + id + " open in " + partition + ", though it is "
                                + (isCommitted ? "committed" : "aborted")
                                + " (KAFKA-20734, in brokers 4.3 and 4.4), and readers wait there. The next"
                                + " start ends it if this user has the permission: kafka-acls.sh --add"
                                + " --allow-principal User:NAME --operation Alter --cluster ("
                                + Thrown.textOf(failure.get()) + ")",
                        failure.get());
            }
            log().warn(
                            "A broker had left the transaction {} open in {}; it is {} now, as it is elsewhere",
                            id,
                            partition,
                            isCommitted ? "committed" : "aborted");
        }
    }

    /** One of which nobody knows any more how it ended. To abort it may lose rows or double them, so that is for people to decide. */
    static EngineException leftOpen(TopicPartition partition, long offset) {
        return new EngineException(
                ErrorCode.BROKER_FAILED,
                "the topic " + partition.topic() + " has a hanging transaction from offset " + offset + " of partition "
                        + partition.partition() + ", and the broker no longer reports how it ended. First check whether"
                        + " the output has the rows of the last run. Then end it with"
                        + " kafka-transactions.sh abort --topic " + partition.topic() + " --partition "
                        + partition.partition() + " --start-offset " + offset
                        + ", and any others that kafka-transactions.sh find-hanging lists");
    }

    private static Logger log() {
        return LoggerFactory.getLogger(TransactionEnd.class);
    }
}
