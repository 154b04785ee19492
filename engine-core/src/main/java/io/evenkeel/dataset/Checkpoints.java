package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.checkpoint.CheckpointOutput;
import io.evenkeel.internal.checkpoint.CheckpointSource;
import io.evenkeel.internal.checkpoint.LostRows;
import io.evenkeel.internal.format.file.JobOutput;
import io.evenkeel.internal.format.file.WrittenPart;
import io.evenkeel.internal.optimizer.SchemaLineage;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.SourceNode;
import io.evenkeel.storage.StorageLevel;
import java.util.ArrayList;
import java.util.List;

/** Checkpoints datasets and truncates their lineage. Stateless. */
final class Checkpoints {

    private Checkpoints() {}

    /** Writes the rows to a directory, and returns a node that reads them from there. */
    static PlanNode reliable(EngineSession session, PlanNode node, String directory, CallSite site) {
        JobOutput output = JobOutput.prepare(directory, false, List.of());
        try {
            List<WrittenPart> parts = new ArrayList<>();
            session.<Object, WrittenPart>run(
                    node, CheckpointOutput.of(output), site, (partition, part) -> parts.add(part));
            output.commitCounted(parts, node.partitions(), List.of());
            return new SourceNode(
                    session.newNode(),
                    site,
                    new CheckpointSource(
                            output.location(), parts, SchemaLineage.of(node).orElse(null)),
                    MovingPositions.of(node).all(),
                    SchemaLineage.ofCheckpoint(node));
        } catch (RuntimeException | Error e) {
            output.abort(e);
            throw e;
        }
    }

    /** Caches the rows on the executors, and returns a node without lineage that reads them from there. */
    static PlanNode local(EngineSession session, PlanNode node, StorageLevel level, CallSite site) {
        if (!level.usesDisk()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": rows that can't be recomputed need a storage level that uses disk, not " + level);
        }
        session.requireMemory(level, site);
        PlanNode input = session.optimizer().pruneCacheInput(session.optimizer().withCachedData(node));
        CacheNode computing = new CacheNode(session.newNode(), site, input, level, CacheNode.Kind.CHECKPOINT);
        session.announce(computing);
        session.setUnrepeatable(computing);
        int kept = run(session, computing, site);
        if (kept != node.partitions()) {
            session.unpersist(computing);
            throw new EngineException(
                    ErrorCode.DISK_FAILED,
                    site + ": only " + kept + " of " + node.partitions()
                            + " partitions are stored, because a disk failed (evenkeel.local.dirs) or an executor was"
                            + " lost; see the log. Try again, or use checkpoint(directory)");
        }
        SourceNode lost = new SourceNode(
                session.newNode(),
                site,
                new LostRows(
                        node.partitions(),
                        site.toString(),
                        SchemaLineage.of(node).orElse(null)),
                MovingPositions.of(node).all(),
                SchemaLineage.ofCheckpoint(node));
        CacheNode cut = new CacheNode(computing.id(), site, lost, level);
        session.track(cut);
        return cut;
    }

    /** Computes all partitions, and returns the number that were cached. */
    private static int run(EngineSession session, CacheNode computing, CallSite site) {
        try {
            session.<Object, Long>run(computing, Actions.count(), site, (partition, rows) -> {});
            return session.kept(computing);
        } catch (RuntimeException | Error e) {
            session.unpersist(computing);
            throw e;
        }
    }
}
