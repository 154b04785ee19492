package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FenceProducersOptions;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTxnTimeoutException;

/** Chooses the transaction timeout: the program's setting, or else the longest that the brokers accept. Stateless. */
final class TransactionTimeout {

    private static final String LIMIT = "transaction.max.timeout.ms";

    /** Tried in this order if the limit cannot be read, which needs a permission that writing does not. The first is its default. */
    private static final List<Duration> CANDIDATES = Stream.of(900, 600, 300, 120, 60, 30, 10)
            .map(seconds -> Duration.ofSeconds(seconds))
            .toList();

    private TransactionTimeout() {}

    /** Returns the timeout for a transactional id. May fence the id's current producer. */
    static Duration of(Admin admin, ClientSettings settings, String id) {
        return settings.find(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG)
                .map(TransactionTimeout::parse)
                .or(() -> limit(admin))
                .orElseGet(() -> longestAccepted(admin, id));
    }

    private static Duration parse(String millis) {
        try {
            return Duration.ofMillis(Integer.parseInt(millis.strip()));
        } catch (NumberFormatException e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    ProducerConfig.TRANSACTION_TIMEOUT_CONFIG + " must be a number of milliseconds, not '" + millis
                            + "'",
                    e);
        }
    }

    private static Optional<Duration> limit(Admin admin) {
        Node broker = KafkaFailures.get(
                        "listing the brokers", admin.describeCluster().nodes())
                .iterator()
                .next();
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, broker.idString());
        return KafkaFailures.ifAvailable(
                        "reading the broker's settings",
                        admin.describeConfigs(List.of(resource)).all())
                .map(configs -> configs.get(resource))
                .map(config -> config.get(LIMIT))
                .map(entry -> parse(entry.value()));
    }

    /** Probes with the admin client, because the producer reports a rejected timeout without its error type. */
    static Duration longestAccepted(Admin admin, String id) {
        return KafkaFailures.asking("opening the transaction " + id, () -> {
            for (Duration candidate : CANDIDATES) {
                try {
                    admin.fenceProducers(List.of(id), new FenceProducersOptions().timeoutMs((int) candidate.toMillis()))
                            .all()
                            .get();
                    return candidate;
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof InvalidTxnTimeoutException)) {
                        throw e;
                    }
                }
            }
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the brokers accept no transaction timeout of 10 s or more: set "
                            + ProducerConfig.TRANSACTION_TIMEOUT_CONFIG + " to their " + LIMIT);
        });
    }
}
