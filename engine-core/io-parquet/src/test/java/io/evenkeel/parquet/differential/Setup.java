package io.evenkeel.parquet.differential;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.SessionBuilder;
import io.evenkeel.parquet.differential.Coverage.Path;
import java.util.Map;
import java.util.Set;

/** The settings that a program runs with. Thresholds are lowered so that the rules apply to small files. */
enum Setup {
    OPTIMIZER_OFF(Map.of("evenkeel.optimizer.enabled", "false")),
    ALL_RULES(Map.of()),
    NO_SMALL_SIDE(Map.of("evenkeel.join.broadcast.maxFiles", "0b", "evenkeel.optimizer.subpartitions", "3")),
    ABANDONED_BROADCAST(Map.of("evenkeel.skew.broadcast.threshold", "1k")),
    WITHOUT_EXCHANGE_REMOVAL(excluding("RemoveRedundantExchange")),
    WITHOUT_PRUNING(excluding("PruneColumns")),
    WITHOUT_BROADCAST(excluding("BroadcastSmallSide")),
    WITHOUT_RUNTIME_FILTER(excluding("AddRuntimeFilter")),
    WITHOUT_CALL_ELIMINATION(excluding("EliminatePureCalls")),
    WITHOUT_VECTORIZATION(excluding("Vectorize"));

    @SuppressWarnings("ImmutableEnumChecker") // made by Map.of
    private final Map<String, String> settings;

    Setup(Map<String, String> settings) {
        this.settings = settings;
    }

    /** The setup with the optimizer on in which the program of a seed runs. */
    static Setup of(long seed) {
        ClassSource random = new ClassSource(~seed);
        return random.oneIn(5)
                ? random.pick(
                        WITHOUT_EXCHANGE_REMOVAL,
                        WITHOUT_PRUNING,
                        WITHOUT_BROADCAST,
                        WITHOUT_RUNTIME_FILTER,
                        WITHOUT_CALL_ELIMINATION,
                        WITHOUT_VECTORIZATION)
                : random.pick(
                        ALL_RULES, ALL_RULES, ALL_RULES, ALL_RULES, NO_SMALL_SIDE, NO_SMALL_SIDE, ABANDONED_BROADCAST);
    }

    Set<Path> forbiddenPaths() {
        return switch (this) {
            case OPTIMIZER_OFF -> Set.of(Path.VECTORIZED, Path.PRUNED_PLAN, Path.BROADCAST, Path.RUNTIME_FILTER);
            case NO_SMALL_SIDE, WITHOUT_BROADCAST -> Set.of(Path.BROADCAST);
            case WITHOUT_PRUNING -> Set.of(Path.PRUNED_PLAN);
            case WITHOUT_RUNTIME_FILTER -> Set.of(Path.RUNTIME_FILTER);
            case WITHOUT_VECTORIZATION -> Set.of(Path.VECTORIZED);
            case ALL_RULES, ABANDONED_BROADCAST, WITHOUT_EXCHANGE_REMOVAL, WITHOUT_CALL_ELIMINATION -> Set.of();
        };
    }

    SessionBuilder builder() {
        SessionBuilder builder = EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.default.parallelism", "2")
                .config("evenkeel.task.maxFailures", "1")
                .config("evenkeel.optimizer.poisonPrunedColumns", "true")
                .config("evenkeel.text.minSplitSize", "1m")
                .config("evenkeel.join.broadcast.minOtherFiles", "0b")
                .config("evenkeel.join.keyFilter.minOtherFiles", "0b");
        settings.forEach(builder::config);
        return builder;
    }

    private static Map<String, String> excluding(String rule) {
        return Map.of("evenkeel.optimizer.excludedRules", rule);
    }
}
