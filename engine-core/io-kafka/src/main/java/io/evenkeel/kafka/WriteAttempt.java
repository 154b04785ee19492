package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FenceProducersOptions;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * One attempt of the task that writes an output without a position topic. Of all attempts of an output, at most one commits.
 * Confined to the task's thread.
 */
final class WriteAttempt {

    /*
     * Kafka remembers the outcome of a transaction only until its id is initialised again, so each attempt has an id of its own:
     * OUTPUT/NUMBER. The numbers come from the producer epoch of the id OUTPUT/attempts, which the coordinator increments atomically
     * and durably. This needs no topic and no permission beyond those for writing.
     *
     * An attempt draws a number n when it starts, and another one just before it commits. It commits only if that is n + 1. For an
     * attempt with the number m it follows that
     *   - attempt m - 1 can never commit, so its transaction is aborted at once;
     *   - an older attempt may have been allowed to commit. It had flushed by then, so the coordinator knows its transaction. If that
     *     is still open, fencing it would race with the commit and erase the outcome, so attempt m waits until it ends.
     */

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Brokers look for expired transactions periodically, by default every 10 s. */
    private static final Duration EXPIRY_DELAY = Duration.ofMinutes(2);

    private final Admin admin;
    private final String output;
    private final Duration timeout;
    private final int number;

    /**
     * Starts an attempt.
     *
     * @param output the prefix of the transactional ids, unique to one call of {@code save()}
     * @param timeout the transaction timeout
     */
    WriteAttempt(Admin admin, String output, Duration timeout) {
        this.admin = admin;
        this.output = output;
        this.timeout = timeout;
        // Drawing a number is retried for the whole transaction timeout. An unreachable cluster should fail sooner.
        KafkaFailures.get("connecting to Kafka", admin.describeCluster().clusterId());
        this.number = drawNumber();
    }

    /**
     * Waits while the latest attempt is alive. A speculative attempt would otherwise abort it, be slow in turn, and
     * be aborted by the next one.
     *
     * @param checkCancelled called while waiting
     */
    static void awaitLiveAttempt(Admin admin, String output, Runnable checkCancelled) {
        while (Heartbeat.describe(admin, counterOf(output))
                .filter(counter -> Heartbeat.isAlive(admin, output + "/" + counter.producerEpoch()))
                .isPresent()) {
            checkCancelled.run();
        }
    }

    private static String counterOf(String output) {
        return output + "/attempts";
    }

    /** Returns the output that a transactional id belongs to. */
    static String outputOf(String transactionalId) {
        int slash = transactionalId.indexOf('/');
        return slash < 0 ? transactionalId : transactionalId.substring(0, slash);
    }

    String transactionalId() {
        return idOf(number);
    }

    private String idOf(int attempt) {
        return output + "/" + attempt;
    }

    private int drawNumber() {
        String counter = counterOf(output);
        FenceProducersOptions options = new FenceProducersOptions().timeoutMs(Math.toIntExact(timeout.toMillis()));
        return KafkaFailures.get(
                "registering an attempt of the transaction " + output,
                admin.fenceProducers(List.of(counter), options).epochId(counter));
    }

    /**
     * Ends the transactions of all earlier attempts.
     *
     * @param abort aborts the open transaction of an id
     * @param checkCancelled called while waiting
     * @return the id of the one that committed, if any
     */
    Optional<String> endEarlierAttempts(Consumer<String> abort, Runnable checkCancelled) {
        if (number > 0) {
            abort.accept(idOf(number - 1));
        }
        for (int earlier = number - 2; earlier >= 0; earlier--) {
            if (hasCommitted(idOf(earlier), checkCancelled)) {
                return Optional.of(idOf(earlier));
            }
        }
        return Optional.empty();
    }

    private boolean hasCommitted(String id, Runnable checkCancelled) {
        long since = System.nanoTime();
        boolean isLogged = false;
        while (true) {
            TransactionState state = stateOf(id);
            if (state == TransactionState.PREPARE_COMMIT || state == TransactionState.COMPLETE_COMMIT) {
                return true;
            }
            if (state != TransactionState.ONGOING && state != TransactionState.UNKNOWN) {
                return false;
            }
            if (System.nanoTime() - since > timeout.plus(EXPIRY_DELAY).toNanos()) {
                throw unknownOutcome(id, "it is still open after its timeout", null);
            }
            if (!isLogged) {
                LoggerFactory.getLogger(WriteAttempt.class)
                        .warn(
                                "An earlier attempt may be about to commit the transaction {}; waiting up to {} s for it to end",
                                id,
                                timeout.toSeconds());
                isLogged = true;
            }
            checkCancelled.run();
            KafkaFailures.pause("waiting for the transaction " + id, PAUSE);
        }
    }

    private TransactionState stateOf(String id) {
        return KafkaFailures.asking("describing the transaction " + id, () -> {
            try {
                return admin.describeTransactions(List.of(id))
                        .description(id)
                        .get()
                        .state();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof TransactionalIdNotFoundException) {
                    return TransactionState.EMPTY;
                }
                if (e.getCause() instanceof UnsupportedVersionException) {
                    throw unknownOutcome(id, "brokers before 3.0 do not report it", e.getCause());
                }
                throw e;
            }
        });
    }

    private static EngineException unknownOutcome(String id, String reason, @Nullable Throwable cause) {
        return new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                "cannot determine whether an earlier attempt committed the transaction " + id + ": " + reason
                        + ". The topic has either all messages or none; check it before you run the job again",
                cause);
    }

    /**
     * Obtains the right to commit. All messages must have been flushed.
     *
     * @throws EngineException if another attempt has started since this one
     */
    void requireLatest() {
        if (drawNumber() != number + 1) {
            throw new EngineException(
                    ErrorCode.BROKER_FAILED,
                    "another attempt has taken over from the transaction " + transactionalId() + ", which is aborted");
        }
    }
}
