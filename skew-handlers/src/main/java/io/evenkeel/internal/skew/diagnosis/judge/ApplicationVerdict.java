package io.evenkeel.internal.skew.diagnosis.judge;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The verdict on one application.
 *
 * @param source the file or directory it was read from
 * @param engineVersion of Evenkeel, if it wrote the log; else empty
 * @param headline the verdict in one sentence
 * @param complete whether the log holds the application from its start to its end
 * @param startedAt milliseconds since 1970; 0 if unknown
 * @param millis from start to end, as far as the log shows
 * @param stages attempts of which at least one task ended
 * @param idleStages attempts of which none did
 * @param estimates how long it would take with other numbers of executors
 * @param graphs of those queries that matter most
 * @param lanes how busy the executors were
 * @param warnings what is missing or corrupt in the log
 * @param findings the failure first, then the largest saving first
 * @param recoverableMillis what the replay saves without all findings
 */
public record ApplicationVerdict(
        String source,
        String id,
        String name,
        String sparkVersion,
        String engineVersion,
        boolean complete,
        String headline,
        Severity severity,
        long startedAt,
        long millis,
        List<StageVerdict> stages,
        int idleStages,
        CriticalPath criticalPath,
        List<Estimate> estimates,
        List<PlanGraph> graphs,
        List<ExecutorLane> lanes,
        List<Observation> observations,
        List<String> warnings,
        Outcome outcome,
        Optional<Failure> failure,
        Timeline timeline,
        List<Finding> findings,
        long recoverableMillis) {

    private static final DateTimeFormatter MINUTES =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Copies the lists. */
    public ApplicationVerdict {
        stages = List.copyOf(stages);
        findings = List.copyOf(findings);
        estimates = List.copyOf(estimates);
        graphs = List.copyOf(graphs);
        lanes = List.copyOf(lanes);
        observations = List.copyOf(observations);
        warnings = List.copyOf(warnings);
    }

    /** Returns the engine that wrote the log, and its version. */
    public String engine() {
        return engineVersion.isEmpty() ? "Spark " + sparkVersion : "Evenkeel " + engineVersion;
    }

    /** Returns whether its tasks ran in the driver, which has cores but no executors. */
    public boolean isLocal() {
        return lanes.stream().allMatch(lane -> lane.executor().equals("driver"));
    }

    /** Returns its start time, to the minute; empty if the log lacks it. */
    public String began() {
        return startedAt <= 0 ? "" : MINUTES.format(Instant.ofEpochMilli(startedAt)) + " UTC";
    }

    /** Returns the stages whose class costs too little for a finding, most time first. */
    public List<StageVerdict> minorStages() {
        Set<Integer> reported = findings.stream()
                .filter(finding -> finding.worst().isPresent() || finding.kind() == FindingKind.FAILED)
                .flatMap(finding -> finding.stages().stream())
                .collect(Collectors.toSet());
        return stages.stream()
                .filter(stage -> stage.isFinding() && !reported.contains(stage.stageId()))
                .sorted(Comparator.comparingLong(StageVerdict::recoverableMillis)
                        .reversed()
                        .thenComparing(StageVerdict::stageClass)
                        .thenComparing(Comparator.comparingLong(StageVerdict::skewMillis)
                                .reversed())
                        .thenComparingInt(StageVerdict::stageId))
                .toList();
    }

    /** Returns the stages that read hot keys without much harm, this time. */
    public List<StageVerdict> unharmedByHotKeys() {
        Set<Integer> reported = findings.stream()
                .filter(finding -> finding.worst().isPresent())
                .flatMap(finding -> finding.stages().stream())
                .collect(Collectors.toSet());
        return stages.stream()
                .filter(stage ->
                        !reported.contains(stage.stageId()) && !stage.hotKeys().isEmpty())
                .toList();
    }

    /** Returns the observations that no finding covers. */
    public List<Observation> notes() {
        return observations.stream()
                .filter(note -> failure.isEmpty() || note.kind() != ObservationKind.FAILED_ATTEMPTS)
                .filter(note -> findings.stream()
                        .noneMatch(finding ->
                                finding.kind().name().equals(note.kind().name())))
                .toList();
    }

    /** Returns the kind of what the headline reports, as JSON names it. */
    public String headlineKind() {
        return findings.isEmpty() ? "none" : findings.get(0).kind().key();
    }

    /** Returns the lines that the skew extension logged for its rewrites. */
    public List<String> rewrites() {
        return observations.stream()
                .filter(observation -> observation.kind() == ObservationKind.SKEW_REWRITE)
                .map(Observation::text)
                .toList();
    }

    /** Returns this verdict with rewrites of the skew extension, which the event log does not have. */
    public ApplicationVerdict withRewrites(List<String> lines) {
        List<Observation> all = new ArrayList<>(observations);
        lines.forEach(line -> all.add(new Observation(ObservationKind.SKEW_REWRITE, line, 0, List.of())));
        return new ApplicationVerdict(
                source,
                id,
                name,
                sparkVersion,
                engineVersion,
                complete,
                headline,
                severity,
                startedAt,
                millis,
                stages,
                idleStages,
                criticalPath,
                estimates,
                graphs,
                lanes,
                all,
                warnings,
                outcome,
                failure,
                timeline,
                findings,
                recoverableMillis);
    }
}
