package io.evenkeel.internal.skew.diagnosis.replay;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The schedule of an application, from which every claimed saving is computed. Immutable. */
public final class Replay {

    private final List<Phase> phases = new ArrayList<>();
    private final Map<StageLoad, Phase> phaseOf = new HashMap<>();

    /** Accepts all stage attempts, in any order. */
    public Replay(List<StageLoad> stages) {
        List<StageLoad> overlapping = new ArrayList<>();
        long end = Long.MIN_VALUE;
        for (StageLoad stage : stages.stream()
                .sorted(Comparator.comparingLong(StageLoad::start))
                .toList()) {
            if (stage.start() >= end) {
                close(overlapping);
            }
            overlapping.add(stage);
            end = Math.max(end, stage.end());
        }
        close(overlapping);
    }

    private void close(List<StageLoad> overlapping) {
        if (!overlapping.isEmpty()) {
            Phase phase = new Phase(overlapping);
            phases.add(phase);
            overlapping.forEach(stage -> phaseOf.put(stage, phase));
            overlapping.clear();
        }
    }

    /** Returns the phases in the order in which they ran. */
    public List<Phase> phases() {
        return Collections.unmodifiableList(phases);
    }

    /** Returns how many milliseconds earlier the application ends if these stages are replaced. */
    public long saving(Map<StageLoad, StageLoad> replaced) {
        return replaced.keySet().stream()
                .map(phaseOf::get)
                .distinct()
                .mapToLong(phase -> Math.max(0, phase.saving(stage -> replaced.getOrDefault(stage, stage))))
                .sum();
    }

    /** Returns how many milliseconds earlier it ends with {@code factor} times the cores; negative for fewer. */
    public long savingWithCores(double factor) {
        return phases.stream()
                .mapToLong(phase -> phase.saving(stage -> stage.withCores(factor)))
                .sum();
    }
}
