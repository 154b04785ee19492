package io.evenkeel.dataset;

import java.util.List;

/** Shows the tests of a reader what a JDBC ledger stores about a dataset, without a database. Stateless. */
public final class Fingerprints {

    private Fingerprints() {}

    /** Returns the hashes that must be equal for an interrupted run to be resumed. */
    public static List<Integer> of(Dataset<?> dataset) {
        RepeatedPlan plan = RepeatedPlan.of(dataset);
        return List.of(plan.hash(), plan.splits().get(0));
    }
}
