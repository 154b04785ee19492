package io.evenkeel.kafka;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.internals.AbortTransactionHandler;
import org.apache.kafka.clients.admin.internals.AdminApiFuture;
import org.apache.kafka.clients.admin.internals.AdminApiFuture.SimpleAdminApiFuture;
import org.apache.kafka.clients.admin.internals.AdminApiHandler;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Writes a transaction's end marker to a partition, as its coordinator does. Kafka's client can only abort one in this
 * way, so this uses its internal classes, and may fail with another client version. Confined to one thread.
 */
final class EndMarker extends AbortTransactionHandler {

    private final boolean isCommit;

    private EndMarker(AbortTransactionSpec transaction, boolean isCommit) {
        super(transaction, new LogContext());
        this.isCommit = isCommit;
    }

    @Override
    public WriteTxnMarkersRequest.Builder buildBatchedRequest(int broker, Set<TopicPartition> partitions) {
        WriteTxnMarkersRequest.Builder request = super.buildBatchedRequest(broker, partitions);
        request.data.markers().forEach(marker -> marker.setTransactionResult(isCommit));
        return request;
    }

    /**
     * Writes the marker, and waits until the partition has it.
     *
     * @param producer whose transaction is open there
     * @param last the coordinator's description of it
     * @return the failure, if any
     */
    static Optional<Throwable> write(
            Admin admin,
            TopicPartition partition,
            ProducerState producer,
            TransactionDescription last,
            boolean isCommit)
            throws InterruptedException {
        try {
            AbortTransactionSpec transaction = new AbortTransactionSpec(
                    partition,
                    producer.producerId(),
                    (short) last.producerEpoch(),
                    producer.coordinatorEpoch().orElse(0));
            SimpleAdminApiFuture<TopicPartition, Void> told = AdminApiFuture.forKeys(Set.of(partition));
            Method send = admin.getClass()
                    .getDeclaredMethod("invokeDriver", AdminApiHandler.class, AdminApiFuture.class, Integer.class);
            send.setAccessible(true);
            send.invoke(admin, new EndMarker(transaction, isCommit), told, null);
            told.get(partition).get();
            return Optional.empty();
        } catch (ExecutionException | InvocationTargetException e) {
            return Optional.of(e.getCause() == null ? e : e.getCause());
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            return Optional.of(e);
        }
    }
}
