package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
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
 * Ensures that partitions have a transaction's end marker. Brokers acknowledge a commit once it is certain and write
 * the markers afterwards, so an immediate reader could miss the messages of some partitions. Brokers 4.3 and 4.4 skip
 * partitions that have no leader at that moment, such as all single-replica partitions while their broker restarts
 * (KAFKA-20734); this class writes their markers. Stateless.
 */
final class TransactionEnd {

    private static final Set<TransactionState> ENDING =
            Set.of(TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT);

    private static final Set<TransactionState> ENDED =
            Set.of(TransactionState.COMPLETE_COMMIT, TransactionState.COMPLETE_ABORT);

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final long PAUSE_MILLIS = 5;

    private TransactionEnd() {}

    /** A partition in which a finished transaction is still open. */
    private record LeftOpen(TopicPartition partition, ProducerState producer) {}

    /** Like {@link #settle}, after a commit, which is valid even if markers are missing. */
    static void await(Admin admin, String id, Set<String> topics) {
        try {
            settle(admin, id, topics);
        } catch (EngineException e) {
            log().warn("All messages are written, but not all readers see them yet: {}", Thrown.textOf(e));
        }
    }

    /**
     * Waits until readers of these topics see all of an id's last transaction if it was committed, or none of it if it
     * was aborted. The outcome is lost if another transaction of this id starts before this call.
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
        } catch (InterruptedException e) { // The caller sees the interrupt.
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw KafkaFailures.of("checking how the transaction " + id + " ended", e.getCause());
            }
            // There was none, the brokers are older than 3.0, or this user is not authorized.
            log().debug("Cannot determine how the transaction {} ended: {}", id, Thrown.textOf(e.getCause()));
        }
    }

    /** Returns the partitions of the topics that this user may read: brokers don't describe the producers of others. */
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
                if (e.getCause() instanceof UnknownTopicOrPartitionException) { // It is about to be created.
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

    /**
     * Returns the partitions in which the last transaction is open, or one before it; a newer one of the same id has a
     * higher epoch.
     */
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
        return Collections.unmodifiableList(left);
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
                            "A broker had left the transaction {} open in {}; it is now {}, as in the other partitions",
                            id,
                            partition,
                            isCommitted ? "committed" : "aborted");
        }
    }

    /**
     * Returns the error for a transaction whose outcome is no longer known. Aborting it may lose or duplicate rows, so
     * an operator must decide.
     */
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
