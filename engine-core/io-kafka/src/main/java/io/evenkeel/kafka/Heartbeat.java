package io.evenkeel.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FenceProducersOptions;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;

/**
 * Shows other attempts, and other runs of the same name, that the writer of an open transaction is alive, so that they abort only transactions of dead
 * programs. A beat increments the producer epoch of a second transactional id. Correctness does not depend on it: a writer that is
 * mistaken for dead is fenced and writes nothing. Thread-safe.
 */
final class Heartbeat implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** A writer that is silent for this long counts as dead. */
    private static final Duration SILENCE = Duration.ofSeconds(4);

    private static final Duration POLL = Duration.ofMillis(100);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "evenkeel-kafka-heartbeat");
        thread.setDaemon(true);
        return thread;
    });

    /** Beats until it is closed. */
    Heartbeat(Admin admin, String transactionalId) {
        FenceProducersOptions options = new FenceProducersOptions().timeoutMs(Math.toIntExact(SILENCE.toMillis()));
        Future<?> unused = timer.scheduleWithFixedDelay(
                () -> admin.fenceProducers(List.of(idOf(transactionalId)), options),
                INTERVAL.toMillis(),
                INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /** A name cannot contain a slash, so this is not the id of another name. */
    private static String idOf(String transactionalId) {
        return transactionalId + "/heartbeat";
    }

    /** Returns whether the id has an open transaction whose writer is alive. Returns at once if none is open. */
    static boolean isWriting(Admin admin, String transactionalId) {
        return isBeating(admin, transactionalId, Set.of(TransactionState.ONGOING));
    }

    /**
     * Returns whether the id has a live writer, which may still be computing its first message: the coordinator learns
     * of a transaction only with that. Takes seconds for a writer that ended before it, so it is meant for further
     * attempts of a task.
     */
    static boolean isAlive(Admin admin, String transactionalId) {
        return lastBeat(admin, transactionalId).isPresent()
                ? isBeating(admin, transactionalId, Set.of(TransactionState.ONGOING, TransactionState.EMPTY))
                : isWriting(admin, transactionalId);
    }

    private static boolean isBeating(Admin admin, String transactionalId, Set<TransactionState> open) {
        if (!isIn(admin, transactionalId, open)) {
            return false;
        }
        Optional<Integer> first = lastBeat(admin, transactionalId);
        long since = System.nanoTime();
        while (System.nanoTime() - since < SILENCE.toNanos()) {
            KafkaFailures.pause("waiting for the transaction " + transactionalId, POLL);
            boolean hasBeaten = !lastBeat(admin, transactionalId).equals(first);
            boolean isOpen = isIn(admin, transactionalId, open);
            if (hasBeaten || !isOpen) {
                return isOpen;
            }
        }
        return false;
    }

    private static boolean isIn(Admin admin, String transactionalId, Set<TransactionState> states) {
        return describe(admin, transactionalId)
                .filter(transaction -> states.contains(transaction.state()))
                .isPresent();
    }

    private static Optional<Integer> lastBeat(Admin admin, String transactionalId) {
        return describe(admin, idOf(transactionalId)).map(TransactionDescription::producerEpoch);
    }

    /** Returns empty if the id is unknown, this user may not see it, or the brokers are older than 3.0. */
    static Optional<TransactionDescription> describe(Admin admin, String id) {
        return KafkaFailures.ifAvailable(
                "describing the transaction " + id,
                admin.describeTransactions(List.of(id)).description(id));
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
