package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Estimate;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import java.util.ArrayList;
import java.util.List;

/** Describes how long an application would take with more or fewer executors. Stateless. */
final class Estimates {

    private Estimates() {}

    /** Returns a sentence; empty without stages. */
    static String of(ApplicationVerdict application) {
        List<String> parts = new ArrayList<>();
        for (Estimate estimate : application.estimates()) {
            String many = times(estimate.factor());
            String first = "with " + many + (application.isLocal() ? " the cores" : " the executors")
                    + " it would take about ";
            parts.add((parts.isEmpty() ? first : "with " + many + " ") + Words.time(estimate.millis()));
        }
        return parts.isEmpty() ? "" : Words.sentence(String.join(", ", parts));
    }

    private static String times(double factor) {
        return factor == 0.5
                ? "half"
                : factor == 2 ? "twice" : Math.round(factor) == 10 ? "ten times" : factor + " times";
    }
}
