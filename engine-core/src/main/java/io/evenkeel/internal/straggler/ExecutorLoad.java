package io.evenkeel.internal.straggler;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.id.StageId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The busy slots of one executor, and what the tasks of its recent stages cost. A subtask thread borrows an idle slot
 * without asking the driver, and returns it after its current slice if the driver has filled the slot meanwhile.
 *
 * <p>Thread-safe: an atomic counter, and one lock for the stages.
 */
public final class ExecutorLoad {

    private static final int MAX_STAGES = 64;

    private final StragglerSettings settings;
    private final int slots;
    private final OtherExecutors others;
    private final AtomicInteger busy = new AtomicInteger();

    @GuardedBy("this")
    private final Map<StageId, StageHistory> stages = new LinkedHashMap<>(16, 0.75f, true);

    /** Creates the load of an executor that is alone. */
    public ExecutorLoad(StragglerSettings settings, int slots) {
        this(settings, slots, RemoteSlots.NONE);
    }

    public ExecutorLoad(StragglerSettings settings, int slots, RemoteSlots remote) {
        this.others = new OtherExecutors(remote);
        this.settings = settings;
        this.slots = slots;
    }

    public StragglerSettings settings() {
        return settings;
    }

    public int slots() {
        return slots;
    }

    public OtherExecutors others() {
        return others;
    }

    /** Returns the slots that a straggler could use, including those of other executors. */
    public int clusterSlots() {
        return slots + others.slots().count();
    }

    /** Returns whether tasks on this executor are ever split. */
    public boolean splitsTasks() {
        return settings.isEnabled() && (clusterSlots() > 1 || settings.forcedRows() > 0);
    }

    /** Occupies a slot for a task until {@link #release}, and returns the history of its stage. */
    public synchronized StageHistory start(StageId stage) {
        StageHistory history = stages.computeIfAbsent(stage, id -> new StageHistory());
        if (stages.size() > MAX_STAGES) {
            stages.remove(stages.keySet().iterator().next());
        }
        history.started();
        busy.incrementAndGet();
        return history;
    }

    public void release() {
        busy.decrementAndGet();
    }

    /** Returns how many slots of this executor are idle. */
    public int idleSlots() {
        return Math.max(0, slots - busy.get());
    }

    /** Occupies a slot if one is idle. */
    public boolean tryBorrow() {
        return busy.getAndUpdate(now -> now < slots ? now + 1 : now) < slots;
    }

    /** Releases a borrowed slot if more slots are occupied than exist. */
    public boolean tryYield() {
        return busy.getAndUpdate(now -> now > slots ? now - 1 : now) > slots;
    }
}
