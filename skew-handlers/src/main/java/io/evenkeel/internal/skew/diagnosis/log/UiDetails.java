package io.evenkeel.internal.skew.diagnosis.log;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The errors, accumulators and totals of an application, which only the web UI needs. Confined to one thread. */
public final class UiDetails {

    private static final int MAX_ERRORS = 500;
    private static final int MAX_ERRORS_PER_STAGE = 20;
    private static final int MAX_ACCUMULATORS = 1_000;
    private static final int MAX_TASKS_WITH_UPDATES = 100_000;

    /** One attempt of a stage. */
    record StageKey(int id, int attempt) {}

    /**
     * A task attempt's update of an accumulator.
     *
     * @param value the accumulator's value afterwards
     */
    public record Update(long id, String name, String update, String value) {}

    /** The error of a task attempt. */
    public record TaskError(long taskId, int index, int attempt, UiError error) {}

    private final UiTotals totals = new UiTotals();
    private final Map<Integer, UiError> jobErrors = new LinkedHashMap<>();
    private final Map<StageKey, String> stageErrors = new LinkedHashMap<>();
    private final Map<StageKey, List<TaskError>> taskErrors = new LinkedHashMap<>();
    private final Map<StageKey, Map<Long, CounterLog>> stageValues = new HashMap<>();
    private final Map<Long, List<Update>> taskUpdates = new LinkedHashMap<>();
    private final Map<Long, CounterLog> values = new TreeMap<>();

    /** By stage id, the partitions whose updates are included in {@link #values}. */
    private final Map<Integer, Set<Integer>> counted = new HashMap<>();

    UiDetails() {}

    void jobFailed(int job, UiError error) {
        put(jobErrors, job, error, MAX_ERRORS);
    }

    void stageFailed(StageKey stage, String reason) {
        put(stageErrors, stage, reason, MAX_ERRORS);
    }

    /** Retains the first errors of a stage, and always its last one. */
    void taskFailed(StageKey stage, TaskError error) {
        List<TaskError> errors = taskErrors.getOrDefault(stage, new ArrayList<>());
        if (errors.size() == MAX_ERRORS_PER_STAGE) {
            errors.remove(errors.size() - 1);
        }
        errors.add(error);
        put(taskErrors, stage, errors, MAX_ERRORS / 5);
    }

    /**
     * Records the updates of a successful task attempt.
     *
     * @param valuesAreOfStage whether a value covers only its stage, as in this engine's logs, or the application, as in Spark's
     */
    void updated(StageKey stage, long taskId, int partition, List<Update> updates, boolean valuesAreOfStage) {
        put(taskUpdates, taskId, updates, MAX_TASKS_WITH_UPDATES);
        boolean isFirst =
                counted.computeIfAbsent(stage.id(), id -> new HashSet<>()).add(partition);
        for (Update update : updates) {
            CounterLog before = values.get(update.id());
            if (before == null && values.size() == MAX_ACCUMULATORS) {
                continue;
            }
            CounterLog after = new CounterLog(update.id(), update.name(), update.value());
            stageValues.computeIfAbsent(stage, key -> new TreeMap<>()).put(update.id(), after);
            if (!valuesAreOfStage) {
                values.put(update.id(), after);
            } else if (isFirst) {
                String sum = before == null ? update.update() : sum(before.value(), update.update());
                values.put(update.id(), new CounterLog(update.id(), update.name(), sum));
            }
        }
    }

    private static String sum(String first, String second) {
        try {
            return first.matches("-?[0-9]+")
                    ? Long.toString(Long.parseLong(first) + Long.parseLong(second))
                    : Double.toString(Double.parseDouble(first) + Double.parseDouble(second));
        } catch (NumberFormatException e) {
            return second;
        }
    }

    private static <K, V> void put(Map<K, V> map, K key, V value, int max) {
        map.put(key, value);
        if (map.size() > max) {
            map.remove(map.keySet().iterator().next());
        }
    }

    /** Evicts the accumulator values of all other stages. */
    void retain(Set<Integer> stages) {
        stageValues.keySet().removeIf(stage -> !stages.contains(stage.id()));
        counted.keySet().retainAll(stages);
    }

    public UiTotals totals() {
        return totals;
    }

    public UiError jobError(int job) {
        return jobErrors.getOrDefault(job, UiError.UNKNOWN);
    }

    /** Returns the failure reason of a stage in full. */
    public String failureReason(StageLog stage) {
        return stageErrors.getOrDefault(key(stage), stage.failureReason());
    }

    /** Returns some errors of a stage's tasks, in the order in which they occurred. */
    public List<TaskError> taskErrors(StageLog stage) {
        return List.copyOf(taskErrors.getOrDefault(key(stage), List.of()));
    }

    /** Returns the program's accumulators that a stage has updated, also while it runs. */
    public List<CounterLog> accumulators(StageLog stage) {
        return stage.counters().isEmpty()
                ? List.copyOf(stageValues.getOrDefault(key(stage), Map.of()).values())
                : stage.counters();
    }

    /** Returns the program's accumulators, with their values over all stages. */
    public List<CounterLog> accumulators() {
        return List.copyOf(values.values());
    }

    public List<Update> updates(long taskId) {
        return taskUpdates.getOrDefault(taskId, List.of());
    }

    private static StageKey key(StageLog stage) {
        return new StageKey(stage.id(), stage.attempt());
    }
}
