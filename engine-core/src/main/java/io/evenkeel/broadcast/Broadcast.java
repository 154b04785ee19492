package io.evenkeel.broadcast;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.id.BroadcastId;
import java.io.Serializable;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A broadcast variable: a read-only value that is sent to each executor once instead of with each task. Functions
 * capture this handle, and the first task that reads the value fetches it for its executor. The value must not be
 * modified, because the tasks of an executor share it.
 *
 * <p>Thread-safe.
 *
 * @param <T> the value type, which a codec must be able to serialize
 */
public final class Broadcast<T> implements Serializable {

    private final BroadcastId id;
    private final String createdAt;

    @SuppressWarnings("UnusedVariable") // the analysis of functions reads it, as it does any captured final field
    private final Class<?> valueClass;

    /** The driver's state; null in tasks. */
    private final transient @Nullable DriverSide<T> driver;

    /** Provides the executor's copy in tasks. */
    private transient @Nullable BroadcastReader reader;

    private transient @Nullable T fetched;

    /** The engine operations behind the driver's handle. */
    public interface Control {

        /** Removes the executors' copies. */
        void unpersist(BroadcastId id);

        /** Removes all copies permanently. */
        void destroy(BroadcastId id, String destroyedAt);

        /** Returns the current call site in the application. */
        String callSite(String operation);

        /** Returns the exception for reading a destroyed broadcast. */
        EngineException destroyed(String createdAt, String destroyedAt);
    }

    /** If several threads destroy the broadcast, the first to set {@code destroyedAt} performs the removal. */
    private record DriverSide<T>(T value, Control control, AtomicReference<String> destroyedAt) {}

    /**
     * Creates the driver's handle.
     *
     * @param createdAt the call site that created the broadcast
     */
    public Broadcast(BroadcastId id, String createdAt, T value, Control control) {
        this.id = id;
        this.createdAt = createdAt;
        // Only the JDK's collections matter, and not every other class can be found by its name.
        this.valueClass = (value instanceof Map<?, ?> || value instanceof Collection<?>)
                        && value.getClass().getClassLoader() == null
                ? value.getClass()
                : Object.class;
        this.driver = new DriverSide<>(value, control, new AtomicReference<>());
    }

    private Broadcast(Broadcast<T> original) {
        this.id = original.id;
        this.createdAt = original.createdAt;
        this.valueClass = original.valueClass;
        this.driver = null;
    }

    /** Returns the id, which is unique within the session. */
    public int id() {
        return id.value();
    }

    /** Returns the id that is unique across sessions. */
    public BroadcastId identity() {
        return id;
    }

    /** Returns a handle without the value, as deserialization does. The engine calls this in a task. */
    public Broadcast<T> detached() {
        return new Broadcast<>(this);
    }

    /** Sets the reader that provides the executor's copy. The engine calls this in a task. */
    public void attach(BroadcastReader executors) {
        reader = executors;
    }

    /**
     * Returns the value.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_ARGUMENT} if the broadcast was destroyed; the message names
     *     the call sites that created and destroyed it
     */
    @SuppressWarnings({"unchecked", "NullAway"}) // what was broadcast is a T, and may be null
    public T value() {
        DriverSide<T> own = driver;
        if (own != null) {
            String destroyed = own.destroyedAt().get();
            if (destroyed != null) {
                throw own.control().destroyed(createdAt, destroyed);
            }
            return own.value();
        }
        T known = fetched;
        if (known == null) {
            BroadcastReader executors = reader;
            if (executors == null) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the broadcast of " + createdAt
                                + " was passed to the task inside a row; let the function capture it");
            }
            known = (T) executors.read(id.value(), createdAt);
            fetched = known;
        }
        return known;
    }

    /** Removes the executors' copies. Later tasks fetch the value again, and tasks that already have it continue. */
    public void unpersist() {
        ofDriver("unpersist").control().unpersist(id);
    }

    /** Removes the value permanently, so that later reads fail. Tasks that already have it continue. Idempotent. */
    public void destroy() {
        DriverSide<T> own = ofDriver("destroy");
        String here = own.control().callSite("destroy");
        if (own.destroyedAt().compareAndSet(null, here)) {
            own.control().destroy(id, here);
        }
    }

    private DriverSide<T> ofDriver(String operation) {
        DriverSide<T> own = driver;
        if (own == null) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "a task can't " + operation + " the broadcast of " + createdAt);
        }
        return own;
    }

    @Override
    public String toString() {
        return "broadcast " + id.value() + " (" + createdAt + ")";
    }
}
