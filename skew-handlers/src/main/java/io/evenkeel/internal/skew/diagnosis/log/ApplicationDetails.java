package io.evenkeel.internal.skew.diagnosis.log;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The details of an application that only the web UI needs. Empty unless requested. Confined to one thread, as the rest
 * of the log.
 */
public final class ApplicationDetails {

    private static final int MAX_ENTRIES = 10_000;

    private final Map<Integer, StageLog> planned = new LinkedHashMap<>();
    private final Map<String, Map<String, String>> environment = new LinkedHashMap<>();
    private final Map<Integer, DatasetLog> datasets = new TreeMap<>();
    private final Map<String, ExecutorPlace> executors = new LinkedHashMap<>();
    private final UiDetails ui = new UiDetails();
    String user = "";

    /**
     * The block manager of an executor.
     *
     * @param address host and port
     */
    public record ExecutorPlace(String address, long memoryBytes) {}

    void plan(StageLog stage) {
        planned.put(stage.id(), stage);
    }

    void environment(String part, Map<String, String> values) {
        environment.put(part, values);
    }

    void dataset(DatasetLog dataset) {
        if (datasets.size() < MAX_ENTRIES || datasets.containsKey(dataset.id())) {
            datasets.put(dataset.id(), dataset);
        }
    }

    void unpersisted(int dataset) {
        datasets.remove(dataset);
    }

    void executor(String id, ExecutorPlace place) {
        if (executors.size() < MAX_ENTRIES) {
            executors.put(id, place);
        }
    }

    /** Forgets the plans of all other stages. */
    void keepPlans(Set<Integer> stages) {
        planned.keySet().retainAll(stages);
        ui.retain(stages);
    }

    /** Returns errors, accumulators and totals. */
    public UiDetails ui() {
        return ui;
    }

    /** Returns a stage as the last job with it planned it, whether it ran or not. */
    public Optional<StageLog> planned(int stage) {
        return Optional.ofNullable(planned.get(stage));
    }

    /** Returns a part of the environment by the name that it has in logs, such as {@code Spark Properties}. */
    public Map<String, String> environment(String part) {
        return Collections.unmodifiableMap(environment.getOrDefault(part, Map.of()));
    }

    /** Returns the persisted datasets. */
    public Collection<DatasetLog> datasets() {
        return Collections.unmodifiableCollection(datasets.values());
    }

    public Optional<ExecutorPlace> executor(String id) {
        return Optional.ofNullable(executors.get(id));
    }

    /** Returns the user who ran the application; empty if the log lacks it. */
    public String user() {
        return user;
    }
}
