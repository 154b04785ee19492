package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.StageDescription;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.event.EventDetail;
import io.evenkeel.internal.plan.CacheNode;
import io.evenkeel.internal.scheduler.dag.PlannedJob;
import io.evenkeel.internal.scheduler.dag.PlannedStage;
import io.evenkeel.internal.scheduler.dag.ShuffleMapStage;
import io.evenkeel.internal.scheduler.job.RunningJob;
import io.evenkeel.internal.scheduler.task.StageReads;
import io.evenkeel.internal.task.JavaBytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.spark.rdd.RDD;
import org.jspecify.annotations.Nullable;
import scala.reflect.ClassTag$;

/**
 * One job on Spark. It has Spark write the shuffles, concurrently for those whose inputs are complete, and then compute
 * the results. Each stage's reads are thus planned from actual shuffle statistics. Runs on its own thread;
 * {@link #cancel} may be called from any thread.
 */
final class SparkJob implements Runnable {

    /** A dataset for Spark to cache, and the job that computes its rows. */
    record Kept(CacheNode node, PlannedJob rows) {}

    static final String LOST_INDETERMINATE_ROWS =
            "shuffle output was lost after some results were complete, and it cannot be"
                    + " recomputed consistently because its input is indeterminate, as the rows of a query are."
                    + " Run the job again, or call checkpoint() on that input.";

    static final String MIXED_CACHE = "a cached dataset lost partitions, and the recomputed ones do not match the"
            + " others because its input is indeterminate, as the rows of a query are. Call unpersist() before"
            + " you use it again, and checkpoint() instead of cache().";

    private static final String LOST_CHECKPOINT = "a partition of a local checkpoint was lost with its executor or"
            + " removed by unpersist(), and its rows may differ if they are recomputed. cartesian makes one of an"
            + " indeterminate input. checkpoint(directory) survives executor loss.";

    private static final String CONFLICTING_CHECKPOINT = "a partition of a local checkpoint was stored twice because"
            + " an executor was unreachable for a while, and the copies may differ. Create the checkpoint again, or use"
            + " checkpoint(directory).";

    /** Lets Spark fetch adjacent reducers of a map as one block, as it does for Spark SQL. */
    private static final String BATCH_FETCH = "__fetch_continuous_blocks_in_batch_enabled";

    private final SparkSide spark;
    private final EventBus events;
    private final RunningJob job;
    private final List<Kept> kept;
    /** The stages that compute the cached datasets of the plan. */
    private final List<StageId> cachedStages;

    private final PlannedJob planned;
    private final String group;
    private volatile @Nullable String cancelReason;

    /** The job's thread while it may be interrupted; guarded by this object's lock. */
    private @Nullable Thread interruptible;

    SparkJob(
            SparkSide spark,
            EventBus events,
            RunningJob job,
            List<Kept> kept,
            List<StageId> cachedStages,
            PlannedJob planned) {
        this.spark = spark;
        this.events = events;
        this.job = job;
        this.kept = kept;
        this.cachedStages = cachedStages;
        this.planned = planned;
        this.group = "evenkeel-" + spark.session() + "-" + job.id().value();
    }

    /** Ends the job soon. Its own thread cancels Spark's jobs, so that none can be submitted after the cancellation. */
    synchronized void cancel(String reason) {
        cancelReason = reason;
        if (interruptible != null) {
            interruptible.interrupt();
        }
    }

    /** If Spark's scheduler crashes, it stops the context but never ends the jobs that have no running stage. */
    void cancelIfSparkStopped() {
        if (spark.context().sc().isStopped()) {
            cancel("the SparkContext was stopped; see the driver's log for the reason");
        }
    }

    private synchronized void setInterruptible(boolean isInterruptible) {
        interruptible = isInterruptible ? Thread.currentThread() : null;
        boolean unused = Thread.interrupted();
    }

    private void checkCancelled() {
        String reason = cancelReason;
        if (reason != null) {
            throw new EngineException(ErrorCode.JOB_CANCELLED, job.id() + " was cancelled: " + reason);
        }
    }

    @Override
    public void run() {
        Optional<ErrorCode> error = Optional.empty();
        RunningJob.News end = new RunningJob.Succeeded();
        EventDetail detail = null;
        try {
            spark.context().setJobGroup(group, job.description(), true);
            spark.context().setCallSite(job.description());
            spark.context().setLocalProperty(BATCH_FETCH, "true");
            spark.reported().begin(job);
            announce();
            setInterruptible(true);
            checkCancelled();
            spark.paths().check(stages());
            for (Kept dataset : kept) {
                keep(dataset);
            }
            write(planned);
            requireOneVersion(); // a result task may commit to a database or a topic
            answer();
            requireOneVersion();
        } catch (Throwable e) { // an Error too: the caller waits for the end
            EngineException failure = failure(e);
            error = Optional.of(failure.code());
            detail = detail(failure);
            end = new RunningJob.Failed(failure);
        } finally {
            setInterruptible(false);
        }
        try {
            if (cancelReason != null && !spark.context().sc().isStopped()) {
                spark.context().cancelJobGroup(group);
            }
            spark.reported().await();
            spark.reported().end(job);
        } catch (RuntimeException e) {
            end = new RunningJob.Failed(failure(e));
        }
        events.publish(new EngineEvent.JobEnded(job.id(), error, System.nanoTime() - job.startNanos()), detail);
        job.tell(end);
    }

    /** Separates the input row from the message, so that the event log can omit it. */
    private EventDetail detail(EngineException failure) {
        if (failure.getCause() instanceof TaskFailedException task) {
            return new EventDetail.Failure(
                    job.id() + " failed: " + task.getMessage(), Thrown.of(task).stackTrace(), task.recordAtHand());
        }
        return new EventDetail.Failure(
                String.valueOf(failure.getMessage()), Thrown.of(failure).stackTrace(), null);
    }

    private List<PlannedStage> stages() {
        return Stream.concat(kept.stream().map(Kept::rows), Stream.of(planned))
                .flatMap(part -> part.stages().stream())
                .toList();
    }

    private void announce() {
        List<StageDescription> stages = new ArrayList<>();
        kept.forEach(dataset -> stages.addAll(dataset.rows().describe()));
        stages.addAll(planned.describe());
        Set<StageId> told = new HashSet<>();
        stages.removeIf(stage -> !told.add(stage.id()));
        int tasks = stages.stream().mapToInt(StageDescription::tasks).sum();
        events.publish(new EngineEvent.JobStarted(job.id(), job.description(), stages, tasks));
    }

    private void keep(Kept dataset) {
        write(dataset.rows());
        spark.kept().computeIfAbsent(dataset.node().id(), id -> {
            PlannedStage stage = result(dataset.rows());
            CacheNode node = dataset.node();
            boolean isCheckpoint = node.forbidsRecomputation();
            RDD<byte[]> rows = spark.rdds()
                    .rowsToCache(job.id(), stage, spark.reported().decide(id, stage.spec()), isCheckpoint)
                    .persist(StorageLevels.of(node.level()));
            // Even if the plan is determinate: programs checkpoint random ids, and files that they then overwrite.
            return isCheckpoint ? rows.localCheckpoint() : rows;
        });
    }

    private static PlannedStage result(PlannedJob job) {
        return job.stages().get(job.stages().size() - 1);
    }

    /**
     * Writes the missing shuffles in rounds, each time all whose inputs are complete. Jobs never wait for each other:
     * each submits all that it needs, and Spark runs a shared stage once, for as long as any job needs it.
     */
    private void write(PlannedJob part) {
        Map<ShuffleId, PlannedStage> missing = new LinkedHashMap<>();
        for (PlannedStage stage : part.stages()) {
            if (stage.spec() instanceof ShuffleMapStage map) {
                if (spark.reported().isWritten(map.output())) {
                    skipped(stage);
                } else {
                    missing.put(map.output(), stage);
                }
            }
        }
        while (!missing.isEmpty()) {
            checkCancelled();
            List<PlannedStage> ready = missing.values().stream()
                    .filter(stage -> stage.spec().inputs().stream().noneMatch(missing::containsKey))
                    .toList();
            // Auxiliary stages are usually empty. Going first, they do not delay their readers by a round.
            List<PlannedStage> auxiliary =
                    ready.stream().filter(PlannedStage::isAhead).toList();
            ready = auxiliary.isEmpty() ? ready : auxiliary;
            write(ready);
            ready.forEach(stage -> missing.remove(output(stage)));
        }
    }

    private static ShuffleId output(PlannedStage stage) {
        return ((ShuffleMapStage) stage.spec()).output();
    }

    private void write(List<PlannedStage> ready) {
        List<PlannedStage> others = new ArrayList<>(ready);
        List<PlannedStage> started = new ArrayList<>();
        for (PlannedStage stage : ready) {
            ShuffleMapStage map = (ShuffleMapStage) stage.spec();
            spark.shuffles().computeIfAbsent(map.output(), id -> {
                others.removeIf(other -> output(other).equals(id));
                StageReads reads = spark.reported().decide(map);
                if (reads.tasks() > 0) { // an auxiliary stage has none unless a partition is hot
                    started(stage, reads.tasks());
                    started.add(stage);
                }
                return spark.rdds().shuffle(job.id(), stage, reads, map.reducers());
            });
        }
        others.forEach(this::skipped);
        spark.rdds().write(ready.stream().map(SparkJob::output).toList());
        spark.reported().await();
        ready.forEach(stage -> spark.reported().written(output(stage)));
        started.forEach(this::ended);
    }

    private void skipped(PlannedStage stage) {
        if (!stage.isAhead()) {
            events.publish(
                    new EngineEvent.StageSkipped(stage.spec().id(), stage.spec().tasks()));
        }
    }

    private void started(PlannedStage stage, int tasks) {
        events.publish(new EngineEvent.StageStarted(
                stage.spec().id(), new StageAttempt(0), stage.spec().name(), tasks));
    }

    private void ended(PlannedStage stage) {
        events.publish(new EngineEvent.StageEnded(stage.spec().id(), new StageAttempt(0), Optional.empty()));
    }

    private void answer() {
        checkCancelled();
        PlannedStage stage = result(planned);
        List<PartitionIndex> wanted = planned.graph().partitions();
        StageReads reads = spark.reported().decide(stage.spec());
        List<PartitionIndex> order = wanted.size() == stage.spec().tasks() ? reads.order() : wanted;
        if (order.isEmpty()) {
            return;
        }
        started(stage, order.size());
        RDD<byte[]> answers = spark.rdds().results(job.id(), stage, reads, order);
        spark.context()
                .sc()
                .<byte[], byte[]>runJob(
                        answers,
                        new Answers.OnlyElement(),
                        new Answers.Handler((bytes, task) -> job.answer(
                                order.get(task), (EncodedRows) JavaBytes.read(bytes, SparkJob.class.getClassLoader()))),
                        ClassTag$.MODULE$.apply(byte[].class));
        ended(stage);
    }

    private void requireOneVersion() {
        if (cachedStages.stream().anyMatch(spark.reported()::hasConflictingCopies)) {
            throw new EngineException(ErrorCode.INPUT_UNREADABLE, name() + " failed: " + CONFLICTING_CHECKPOINT);
        }
        if (cachedStages.stream().anyMatch(spark.reported()::isMixed)) {
            throw new EngineException(ErrorCode.JOB_FAILED, name() + " failed: " + MIXED_CACHE);
        }
        if (spark.reported().isMixed(job.resultStage())) {
            throw lostIndeterminateRows(null);
        }
    }

    private EngineException lostIndeterminateRows(@Nullable Throwable cause) {
        return new EngineException(ErrorCode.JOB_FAILED, name() + " failed: " + LOST_INDETERMINATE_ROWS, cause);
    }

    private String name() {
        return job.id() + " (" + job.description() + ")";
    }

    private EngineException failure(Throwable thrown) {
        String reason = cancelReason;
        String name = name();
        if (reason != null) {
            return new EngineException(ErrorCode.JOB_CANCELLED, name + " was cancelled: " + reason, thrown);
        }
        for (Throwable cause : Thrown.causes(thrown)) {
            if (cause instanceof TaskFailedException task) {
                String row = task.recordAtHand() == null ? "" : "; current record: " + task.recordAtHand();
                return new EngineException(task.code(), name + " failed: " + task.getMessage() + row, task);
            } else if (cause instanceof EngineException known) {
                return known;
            }
        }
        String message = String.valueOf(thrown.getMessage()); // Spark has no error class for this
        if (message.contains("Checkpoint block")) {
            return new EngineException(ErrorCode.INPUT_UNREADABLE, name + " failed: " + LOST_CHECKPOINT, thrown);
        }
        if (message.contains("indeterminate") || message.contains("cannot rollback a running result stage")) {
            return lostIndeterminateRows(thrown);
        }
        return new EngineException(ErrorCode.JOB_FAILED, name + " failed on Spark: " + Thrown.textOf(thrown), thrown);
    }
}
