package io.evenkeel.internal.scheduler.spark;

import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.spark.Dependency;
import org.apache.spark.NarrowDependency;
import org.apache.spark.Partition;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.rdd.DeterministicLevel;
import org.apache.spark.rdd.RDD;
import org.jspecify.annotations.Nullable;
import scala.Enumeration;
import scala.collection.immutable.Seq;
import scala.reflect.ClassTag$;

/**
 * A stage as an RDD with one partition per task. It depends on the shuffles and cached datasets that the tasks read, so Spark
 * recomputes them when they are lost. Immutable, except that a local checkpoint drops its lineage before other jobs can read it.
 *
 * @param <T> the elements that a task produces
 */
final class StageRdd<T> extends RDD<T> {

    /** Computes a partition in an executor. */
    @FunctionalInterface
    interface Computation<T> extends Serializable {

        /** Returns the elements of a partition; {@code cached} opens the cached partitions that it reads. */
        Iterator<T> compute(StagePartition partition, List<Supplier<Iterator<byte[]>>> cached, TaskContext task)
                throws IOException;
    }

    /** The inputs of a stage's tasks, apart from sources. */
    record Inputs(List<? extends Dependency<?>> shuffles, List<RDD<byte[]>> cached) {}

    private final transient List<StagePartition> tasks;
    private transient List<? extends Dependency<?>> shuffles;
    private final ArrayList<RDD<byte[]>> cached;
    private @Nullable Computation<T> computation;
    private final boolean isIndeterminate;

    /**
     * Creates the RDD. The constructor that takes dependencies differs between Scala versions, hence the unused parent.
     *
     * @param elements the class of the elements; Spark caches byte arrays with a serialiser that retains none of them
     * @param isIndeterminate whether a second computation may produce other rows
     */
    StageRdd(
            JavaSparkContext context,
            Class<? super T> elements,
            List<StagePartition> tasks,
            Inputs inputs,
            Computation<T> computation,
            boolean isIndeterminate) {
        super(context.emptyRDD().rdd(), ClassTag$.MODULE$.apply(elements));
        this.tasks = List.copyOf(tasks);
        this.shuffles = List.copyOf(inputs.shuffles());
        this.cached = new ArrayList<>(inputs.cached());
        this.computation = computation;
        this.isIndeterminate = isIndeterminate;
    }

    @Override
    public Partition[] getPartitions() {
        return tasks.toArray(Partition[]::new);
    }

    @Override
    public Seq<Dependency<?>> getDependencies() {
        List<Dependency<?>> all = new ArrayList<>(shuffles);
        for (int input = 0; input < cached.size(); input++) {
            all.add(new CachedDependency(cached.get(input), input, tasks));
        }
        return ScalaCollections.seq(all);
    }

    /** Called after a checkpoint. Lets Spark delete the input shuffles, and keeps the tasks of a loop from growing. */
    @Override
    public void clearDependencies() {
        super.clearDependencies();
        shuffles = List.of();
        cached.clear();
        computation = null;
    }

    @Override
    public Seq<String> getPreferredLocations(Partition partition) {
        return ScalaCollections.seq(((StagePartition) partition).hosts());
    }

    @Override
    public Enumeration.Value getOutputDeterministicLevel() {
        return isIndeterminate ? DeterministicLevel.INDETERMINATE() : super.getOutputDeterministicLevel();
    }

    @Override
    public scala.collection.Iterator<T> compute(Partition partition, TaskContext context) {
        StagePartition task = (StagePartition) partition;
        List<Supplier<Iterator<byte[]>>> inputs = new ArrayList<>();
        for (StagePartition.Cached read : task.cached()) {
            inputs.add(() -> ScalaCollections.toJava(
                    cached.get(read.input()).iterator(read.partition(), context), frame -> frame));
        }
        try {
            return ScalaCollections.toScala(Objects.requireNonNull(computation).compute(task, inputs, context));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets Spark schedule a task where its cached input is. */
    private static final class CachedDependency extends NarrowDependency<byte[]> {

        private final int input;
        private final transient List<StagePartition> tasks;

        CachedDependency(RDD<byte[]> rdd, int input, List<StagePartition> tasks) {
            super(rdd);
            this.input = input;
            this.tasks = tasks;
        }

        @Override
        public Seq<Object> getParents(int partition) {
            return ScalaCollections.seq(tasks.get(partition).cached().stream()
                    .filter(read -> read.input() == input)
                    .map(read -> read.partition().index())
                    .toList());
        }
    }
}
