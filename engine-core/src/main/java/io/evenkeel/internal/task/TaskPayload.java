package io.evenkeel.internal.task;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A program or split on its way from the driver to tasks, each of which gets a private copy of whatever in it is mutable. An
 * {@link ImmutableGraph} is serialized only if it leaves the JVM. Anything else is serialized at once, so that tasks do not see
 * later changes. Thread-safe: one lock.
 */
public final class TaskPayload {

    private final @Nullable ImmutableGraph graph;

    @GuardedBy("this")
    private byte @Nullable [] bytes;

    private TaskPayload(@Nullable ImmutableGraph graph, byte @Nullable [] bytes) {
        this.graph = graph;
        this.bytes = bytes;
    }

    /**
     * Returns the payload of a value. A function that compares objects by identity gets copies, as it would on a cluster.
     *
     * @param serialized serializes the value; called only if it cannot be shared
     */
    public static TaskPayload of(Object value, Supplier<byte[]> serialized) {
        ImmutableGraph graph = ImmutableGraph.of(value)
                .filter(found -> !found.comparesIdentity())
                .orElse(null);
        return new TaskPayload(graph, graph == null ? serialized.get() : null);
    }

    /** Returns the payload of bytes from {@link JavaBytes}, which must not change. */
    public static TaskPayload ofBytes(byte[] bytes) {
        return new TaskPayload(null, bytes);
    }

    /** Returns a supplier of the payload of a split that has arrived as bytes, or of null. */
    public static Supplier<@Nullable TaskPayload> ofSplit(byte @Nullable [] bytes) {
        return () -> bytes == null ? null : ofBytes(bytes);
    }

    /** Returns the serialized form, which is always the same array. */
    public synchronized byte[] bytes() {
        if (bytes == null) {
            bytes = JavaBytes.write(Objects.requireNonNull(graph).root());
        }
        return bytes;
    }

    /** Returns whether tasks in this JVM share its immutable objects. */
    boolean isShared() {
        return graph != null;
    }

    /** Returns whether another payload is this one, or has the same array of bytes. */
    @SuppressWarnings("ReferenceEquality") // comparing the contents would take too long
    boolean isSameAs(TaskPayload other) {
        return this == other || (!isShared() && !other.isShared() && bytes() == other.bytes());
    }

    /**
     * Returns the value for one task.
     *
     * @param parts receives each of the user's functions and each object that was copied; perhaps others too
     */
    Object open(ClassLoader loader, Consumer<Object> parts) {
        return graph == null ? JavaBytes.read(bytes(), loader, parts) : graph.open(parts);
    }
}
