package io.evenkeel.internal.scheduler.process;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.rpc.Peer;
import io.evenkeel.internal.rpc.Protocol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** The protocol between driver and executors: each message has one sender's role. Stateless. */
final class ExecutorProtocol {

    static final String DRIVER = "driver";
    static final String EXECUTOR = "executor";

    /** The one driver of an application. */
    static final Peer THE_DRIVER = new Peer(DRIVER, "0");

    /** The endpoint of an executor that receives the driver's messages. */
    static final String TASKS = "tasks";

    /** The endpoint of an executor that hands out blocks. */
    static final String BLOCKS = "blocks";

    /** The endpoint of an executor that lends its idle slots. */
    static final String SLOTS = "slots";

    private static final int VERSION = 1;

    private ExecutorProtocol() {}

    static Protocol protocol() {
        Map<Class<?>, Set<String>> senders = new HashMap<>();
        add(senders, ToExecutor.class, DRIVER);
        add(senders, ToDriver.class, EXECUTOR);
        add(senders, BetweenExecutors.class, EXECUTOR);
        return new Protocol(VERSION, senders, List.of(new RunTaskForm(), new EndedForm()));
    }

    private static void add(Map<Class<?>, Set<String>> senders, Class<?> family, String role) {
        for (Class<?> message : family.getPermittedSubclasses()) {
            senders.put(message, Set.of(role));
        }
    }

    /** Waits for an answer; a remote failure is rethrown with its error code. */
    static <T> @Nullable T await(CompletableFuture<@Nullable Object> answer, Class<T> type)
            throws InterruptedException {
        try {
            return type.cast(answer.get());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof EngineException known) {
                throw new EngineException(known.code(), String.valueOf(known.getMessage()), known);
            } else if (e.getCause() instanceof OutOfMemoryError error) {
                throw error;
            }
            throw new EngineException(ErrorCode.INTERNAL, "no answer: " + e.getCause(), e);
        }
    }

    /**
     * Waits like {@link #await} for a caller that can't throw {@code InterruptedException}: an interrupt becomes an
     * engine exception.
     */
    static <T> @Nullable T awaitHere(CompletableFuture<@Nullable Object> answer, Class<T> type) {
        try {
            return await(answer, type);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException(ErrorCode.TASK_INTERRUPTED, "interrupted while it waited for an answer", e);
        }
    }
}
