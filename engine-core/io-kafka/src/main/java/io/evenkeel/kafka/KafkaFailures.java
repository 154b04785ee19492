package io.evenkeel.kafka;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Translates failures of Kafka's client. Stateless. */
final class KafkaFailures {

    private KafkaFailures() {}

    /** A request to Kafka. */
    @FunctionalInterface
    interface Call<T> {
        T run() throws InterruptedException, ExecutionException;
    }

    /** Creates a client, and reports invalid settings. */
    static <T> T connecting(ClientSettings settings, Supplier<T> client) {
        try {
            return client.get();
        } catch (KafkaException e) {
            String failed = "no connection to Kafka at " + settings.servers() + " can be set up: ";
            List<Throwable> causes = Thrown.causes(e);
            Throwable root = causes.get(causes.size() - 1);
            if (settings.find(SaslConfigs.SASL_JAAS_CONFIG).isPresent() && isFromJaasParser(root)) {
                // The parser quotes the word that it rejects, which may be part of a password. So the cause is dropped.
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        failed + SaslConfigs.SASL_JAAS_CONFIG + " is invalid: "
                                + String.valueOf(root.getMessage()).replaceAll("(?s)'.*'", "'…'")
                                + ". Its form is: MODULE required username=\"NAME\" password=\"SECRET\";"
                                + " with the double quotes and the semicolon");
            }
            throw new EngineException(
                    root instanceof ConfigException ? ErrorCode.INVALID_ARGUMENT : ErrorCode.INVALID_CONFIGURATION,
                    failed + reasons(causes),
                    e);
        }
    }

    private static boolean isFromJaasParser(Throwable failure) {
        return Arrays.stream(failure.getStackTrace())
                .anyMatch(frame -> frame.getClassName().startsWith("org.apache.kafka.common.security.Jaas"));
    }

    /**
     * Returns the two innermost causes, such as "Failed to load SSL keystore" and the missing file. Outer ones only
     * name the client.
     */
    private static String reasons(List<Throwable> causes) {
        int first = Math.max(causes.size() - 2, Math.min(1, causes.size() - 1));
        return causes.subList(first, causes.size()).stream()
                .map(Thrown::textOf)
                .collect(Collectors.joining("; caused by "));
    }

    /**
     * Returns the result of an optional request: empty if the brokers reject it. No answer at all is still a failure.
     */
    static <T> Optional<T> ifAvailable(String what, KafkaFuture<T> future) {
        return asking(what, () -> {
            try {
                return Optional.of(future.get());
            } catch (ExecutionException e) {
                if (e.getCause() instanceof TimeoutException) {
                    throw e;
                }
                return Optional.empty();
            }
        });
    }

    /** Sleeps between two requests. */
    static void pause(String what, Duration time) {
        asking(what, () -> {
            Thread.sleep(time.toMillis());
            return true;
        });
    }

    /** Returns a future's result, or throws its translated failure. */
    static <T> T get(String what, KafkaFuture<T> future) {
        return asking(what, future::get);
    }

    /** Returns a request's result, or throws its translated failure. */
    static <T> T asking(String what, Call<T> call) {
        try {
            return call.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException(ErrorCode.JOB_CANCELLED, what + " was interrupted", e);
        } catch (ExecutionException e) {
            throw of(what, e.getCause() == null ? e : e.getCause());
        } catch (KafkaException e) {
            throw of(what, e);
        }
    }

    /**
     * Returns a failure that names the operation. It is retryable unless the program or its permissions are at fault.
     */
    static EngineException of(String what, Throwable cause) {
        if (cause instanceof EngineException known) {
            return known;
        }
        String advice = "";
        if (Thrown.causes(cause).stream().anyMatch(TimeoutException.class::isInstance)) {
            advice = "; is there a broker at this address, is its advertised address reachable from here"
                    + " (advertised.listeners), and does it require TLS or authentication (security.protocol)?";
        } else if (Thrown.causes(cause).stream().anyMatch(AuthorizationException.class::isInstance)) {
            advice = "; a Kafka administrator can grant the permission with kafka-acls.sh --add";
        }
        List<Throwable> causes = Thrown.causes(cause);
        String reason = Thrown.textOf(causes.get(causes.size() - 1)); // the outer causes add no detail
        String before = advice.isEmpty() || !reason.endsWith(".") ? reason : reason.substring(0, reason.length() - 1);
        return new EngineException(codeOf(cause), what + " failed: " + before + advice, cause);
    }

    private static ErrorCode codeOf(Throwable failure) {
        for (Throwable cause : Thrown.causes(failure)) {
            if (cause instanceof UnknownTopicOrPartitionException) {
                return ErrorCode.INPUT_NOT_FOUND;
            }
            if (cause instanceof AuthenticationException
                    || cause instanceof AuthorizationException
                    || cause instanceof InvalidTopicException
                    || cause instanceof InvalidRecordException
                    || cause instanceof RecordTooLargeException) {
                return ErrorCode.INVALID_ARGUMENT;
            }
            if (cause instanceof InterruptException) {
                return ErrorCode.TASK_INTERRUPTED;
            }
        }
        return ErrorCode.BROKER_FAILED;
    }
}
