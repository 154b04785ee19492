package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import java.util.Comparator;
import java.util.List;

/**
 * The results of one call of the command.
 *
 * @param applications in the order in which they were read
 * @param refused files that are not event logs
 * @param overview whether many applications were looked for, so that a ranked list is wanted
 */
public record Report(List<ApplicationVerdict> applications, List<Refusal> refused, boolean overview) {

    /** Copies the lists. */
    public Report {
        applications = List.copyOf(applications);
        refused = List.copyOf(refused);
    }

    /** Returns the applications by severity, failures first, then by the time that can be saved. */
    public List<ApplicationVerdict> ranked() {
        return applications.stream()
                .sorted(Comparator.comparing(ApplicationVerdict::severity)
                        .thenComparing(application -> application.failure().isPresent())
                        .thenComparingLong(ApplicationVerdict::recoverableMillis)
                        .reversed()
                        .thenComparing(ApplicationVerdict::source))
                .toList();
    }

    /** A file that is no event log, and why. */
    public record Refusal(String source, String reason) {}
}
