package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.plan.adapt.ReadSite;
import java.util.List;

/** A stage as the scheduler sees it: how many tasks, what they read, and whether they can be repeated. Immutable. */
public sealed interface StageSpec permits ShuffleMapStage, ResultStage {

    /** Names the stage in its session; no other stage has this id. */
    StageId id();

    /** Returns the planned number of tasks, one per partition; adaptive reads change the number. */
    int tasks();

    /** Returns the distinct shuffles whose rows every task may read. */
    List<ShuffleId> inputs();

    /**
     * Returns where its tasks read these shuffles, as far as they read each as a whole or in parts; those that are not
     * nested are in the order of partitions.
     */
    List<ReadSite> reads();

    /** Returns the relative size of each task's split; empty unless they are known and matter. */
    List<Long> splitSizes();

    /** Returns whether another run yields the same rows, as a function of the rows of the inputs. */
    Determinism determinism();

    /** Returns its display name, such as the operator that ends it. */
    String name();
}
