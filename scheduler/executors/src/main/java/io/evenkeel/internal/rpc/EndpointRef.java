package io.evenkeel.internal.rpc;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An endpoint of this process or another one, to send to. Messages from one thread arrive in order. Thread-safe. */
public interface EndpointRef {

    /** Sends a message, and does not wait; it is lost if the peer is. */
    void send(Object message);

    /** Sends a large message, blocking while the peer has a large backlog. */
    void sendInTurn(Object message) throws InterruptedException;

    /** Sends a request, without retries; the reply fails if the peer is gone. */
    CompletableFuture<@Nullable Object> ask(Object question);

    /** Sends a request that fails after a timeout. */
    default CompletableFuture<@Nullable Object> ask(Object question, Duration patience) {
        return ask(question).orTimeout(patience.toNanos(), TimeUnit.NANOSECONDS);
    }
}
