package io.evenkeel.internal.plan.adapt;

import io.evenkeel.id.ShuffleId;

/**
 * The statistics that the driver has when the inputs of a stage are complete. Confined to the thread that runs the
 * rules.
 */
public interface RuntimeStatistics {

    /** Returns the size of a complete shuffle. */
    ShuffleVolume volume(ShuffleId shuffle);

    /** Returns the plan of another site, whose inputs must be complete. It is decided at the first request. */
    ReadPlan planOf(ReadSite site);

    /** Returns how many tasks run at a time. */
    int slots();
}
