package io.evenkeel.internal.scheduler.task;

import io.evenkeel.id.ExecutorId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The live executors, and how many tasks each can take. Confined to the scheduler's thread. */
final class ExecutorSlots {

    private final Map<ExecutorId, Slots> living = new LinkedHashMap<>();
    /** Names only, and retained for the session: a late registration must not bring an executor back. */
    private final Set<ExecutorId> gone = new LinkedHashSet<>();

    private int free;

    private static final class Slots {
        private final int all;
        private int free;

        private Slots(int all) {
            this.all = all;
            this.free = all;
        }
    }

    void add(ExecutorId executor, int slots) {
        if (!gone.contains(executor) && !living.containsKey(executor)) {
            living.put(executor, new Slots(slots));
            free += slots;
        }
    }

    /** Removes an executor, and returns whether it was alive. */
    boolean lose(ExecutorId executor) {
        gone.add(executor);
        Slots slots = living.remove(executor);
        if (slots == null) {
            return false;
        }
        free -= slots.free;
        return true;
    }

    boolean isLiving(ExecutorId executor) {
        return living.containsKey(executor);
    }

    /** Returns whether no task runs on an executor. */
    boolean isIdle(ExecutorId executor) {
        Slots slots = living.get(executor);
        return slots == null || slots.free == slots.all;
    }

    /** Returns whether there are no other executors than these. */
    boolean areAll(Set<ExecutorId> executors) {
        return executors.containsAll(living.keySet());
    }

    boolean isGone(ExecutorId executor) {
        return gone.contains(executor);
    }

    Set<ExecutorId> living(Predicate<ExecutorId> wanted) {
        return living.keySet().stream().filter(wanted).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the number of live executors. */
    int count() {
        return living.size();
    }

    /** Returns one of these that has a free slot, and is none of {@code avoided} and {@code excluded}. */
    Optional<ExecutorId> chooseOf(Set<ExecutorId> wanted, Set<ExecutorId> avoided, Set<ExecutorId> excluded) {
        return wanted.stream()
                .filter(executor -> !avoided.contains(executor) && !excluded.contains(executor))
                .filter(executor -> living.containsKey(executor) && living.get(executor).free > 0)
                .findFirst();
    }

    /** Returns the total number of slots. */
    int slots() {
        return living.values().stream().mapToInt(slots -> slots.all).sum();
    }

    int free() {
        return free;
    }

    void take(ExecutorId executor) {
        Slots slots = living.get(executor);
        if (slots == null || slots.free == 0) {
            throw new IllegalStateException(executor + " has no free slot");
        }
        slots.free--;
        free--;
    }

    /** Takes all free slots of an executor, and returns their number. */
    int takeAll(ExecutorId executor) {
        Slots slots = Objects.requireNonNull(living.get(executor));
        int taken = slots.free;
        slots.free = 0;
        free -= taken;
        return taken;
    }

    /** Releases slots; has no effect if the executor is gone. */
    void giveBack(ExecutorId executor, int count) {
        Slots slots = living.get(executor);
        if (slots != null) {
            slots.free += count;
            free += count;
        }
    }

    /**
     * Returns the executor with the most free slots, never one of {@code forbidden}, and one of {@code avoided} only
     * when nothing else is free.
     */
    Optional<ExecutorId> choose(Set<ExecutorId> forbidden, Set<ExecutorId> avoided) {
        ExecutorId best = null;
        int bestFree = 0;
        boolean bestAvoided = true;
        for (Map.Entry<ExecutorId, Slots> entry : living.entrySet()) {
            ExecutorId executor = entry.getKey();
            int freeHere = entry.getValue().free;
            if (freeHere == 0 || forbidden.contains(executor)) {
                continue;
            }
            boolean avoid = avoided.contains(executor);
            if (best == null || (bestAvoided && !avoid) || (bestAvoided == avoid && freeHere > bestFree)) {
                best = executor;
                bestFree = freeHere;
                bestAvoided = avoid;
            }
        }
        return Optional.ofNullable(best);
    }
}
