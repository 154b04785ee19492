package io.evenkeel.internal.plan.adapt;

import java.util.List;

/**
 * Decides how the tasks of a stage read the shuffles before it, once these are complete. A pure function: no I/O, no
 * clock, the same plan for the same statistics. The plan is checked by {@link ReadPlan#check} and never requested again.
 * Thread-safe.
 */
@FunctionalInterface
public interface AdaptiveRules {

    /** Rules that leave every plan as it is. */
    AdaptiveRules NONE = (site, statistics) -> ReadPlan.asPlanned(site, List.of());

    /** Returns whether jobs need {@linkplain ReadSite#isAuxiliary auxiliary stages} for these rules. */
    default boolean usesAuxiliaryStages() {
        return false;
    }

    /** Returns whether the tasks of a scan start in descending order of size. */
    default boolean startsLargestFirst() {
        return false;
    }

    /** Decides on one site. */
    ReadPlan plan(ReadSite site, RuntimeStatistics statistics);
}
