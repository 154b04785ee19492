package io.evenkeel.internal.task;

import io.evenkeel.id.MapIndex;
import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.exec.aggregate.AggregationContext;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.PartialAggregation;
import io.evenkeel.internal.exec.exchange.ExchangeWriter;
import io.evenkeel.internal.exec.exchange.KeyChecksum;
import io.evenkeel.internal.exec.exchange.KeyTracker;
import io.evenkeel.internal.exec.exchange.LaneWriter;
import io.evenkeel.internal.exec.exchange.PartitionFunction;
import io.evenkeel.internal.exec.exchange.PartitionRule;
import io.evenkeel.internal.exec.exchange.PartitionedOutput;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.exchange.RowOutput;
import io.evenkeel.internal.exec.exchange.SortedRoundRobinOutput;
import io.evenkeel.internal.exec.operator.CancellationCheck;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.ComputedPairs;
import io.evenkeel.internal.exec.project.PairProjection;
import io.evenkeel.internal.exec.project.StepSink;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.plan.adapt.Redirect;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.shuffle.MapOutput;
import io.evenkeel.internal.shuffle.MapStatistics;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.shuffle.ShuffleWriteContext;
import io.evenkeel.internal.shuffle.ShuffleWriter;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import io.evenkeel.internal.shuffle.sketch.RoutingChecksum;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.BitSet;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The end of a map task: opens a writer, pushes the rows into it, and commits. Stateless. */
final class ShuffleTask {

    /** With fewer reducers, their sizes bound the rows of a key too loosely for the tracker to skip any. */
    private static final int MIN_REDUCERS_TO_SKIP = 8;

    private ShuffleTask() {}

    /** The committed output, in which each subpartition is a reducer, and its most frequent keys. */
    record Written(MapOutput output, KeySketch keys, Map<Long, String> names) {

        MapStatistics statistics(int reducers, long routingChecksum) {
            return new MapStatistics(
                    bytesByReducer(reducers),
                    byReducer(output.reducerRecords(), reducers),
                    keys,
                    names,
                    routingChecksum);
        }

        long[] bytesByReducer(int reducers) {
            return byReducer(output.reducerBytes(), reducers);
        }

        /** Adds up the numbers of each reducer's subpartitions. */
        private static long[] byReducer(long[] bySubpartition, int reducers) {
            if (bySubpartition.length == reducers) {
                return bySubpartition;
            }
            long[] sums = new long[reducers];
            for (int i = 0; i < bySubpartition.length; i++) {
                sums[i / (bySubpartition.length / reducers)] += bySubpartition[i];
            }
            return sums;
        }
    }

    private static ShuffleWriter writer(
            ShuffleSpec spec, int subpartitions, TaskContext context, ExecutorServices services, SpillContext spills)
            throws IOException {
        ShuffleWriteContext means = new ShuffleWriteContext(
                context.attempt(),
                services.directories(),
                services.files(),
                services.groups(),
                spills.memory(),
                services.shuffleSettings(),
                services.raw(),
                context.counters());
        return services.writers()
                .choose(spec)
                .factory()
                .open(
                        new ShuffleSpec(spec.shuffle(), spec.reducers() * subpartitions),
                        new MapIndex(context.partition().value()),
                        means);
    }

    private static MapOutput commit(ShuffleWriter writer, TaskContext context) throws IOException {
        context.checkCancelled();
        long commits = System.nanoTime();
        MapOutput written = writer.commit();
        context.counters().addShuffleWriteTime(System.nanoTime() - commits);
        return written;
    }

    /** Runs one task of a round. */
    static Written write(ReduceInputs inputs, StageOutput.ToLanes output, Redirect task, ExecutorServices services)
            throws Exception {
        ShuffleWriter writer = writer(output.spec(), 1, inputs.context(), services, inputs.spills());
        try {
            try (LaneWriter lanes = new LaneWriter(
                    writer,
                    output.spec().reducers(),
                    task.firstLane(),
                    services.codecs(),
                    inputs.spills().memory(),
                    services.combineBytes() / 4)) {
                output.round().run(inputs, Objects.requireNonNull(task.part()), lanes);
                lanes.flush();
            }
            return new Written(commit(writer, inputs.context()), KeySketch.none(), Map.of());
        } catch (Throwable e) {
            writer.abort(e);
            throw e;
        }
    }

    /** Writes the rows of a task that computes the partition {@code planned}, or a part of it. */
    static Written write(
            Records<Object> rows,
            StageOutput.ToShuffle output,
            int planned,
            TaskContext context,
            ExecutorServices services,
            SpillContext spills)
            throws Exception {
        ShuffleWriter writer = writer(output.spec(), output.rule().subpartitions(), context, services, spills);
        boolean isKeyless = output.rule() instanceof PartitionRule.ByOrdinal;
        KeyChecksum checksum = checksum(output);
        boolean maySkip = output.spec().reducers() * output.rule().subpartitions() >= MIN_REDUCERS_TO_SKIP
                && !(output.rule() instanceof PartitionRule.InPlace);
        KeyTracker keys = isKeyless ? KeyTracker.none() : tracker(output, checksum, maySkip, services);
        int start = output.rule() instanceof PartitionRule.InPlace
                ? planned
                : context.partition().value();
        try {
            long bytes = services.combineBytes();
            ExchangeWriter exchange = new ExchangeWriter(
                    PartitionFunction.of(output.rule(), start, services.codecs()),
                    writer,
                    keys,
                    services.codecs(),
                    spills.memory(),
                    bytes / (output.combiner() == null ? 2 : 4));
            SubtaskBatches subtasks = new SubtaskBatches(exchange, services, output.combiner() == null);
            encode(rows, output, exchange, checksum, context, services.columnRules(), spills, bytes);
            while (context instanceof TaskRun task && task.splitter().isSplit()) {
                subtasks.writeSplit(task.splitter(), keys);
                encode(rows, output, exchange, checksum, context, services.columnRules(), spills, bytes);
            }
            MapOutput written = commit(writer, context);
            if (checksum != null) {
                RoutingChecksum.of(context).addToChecksum(checksum.value() + subtasks.checksum());
            }
            KeySketch sketch = subtasks.sketchWith(keys.sketch(written.reducerRecords()));
            double share = 0.99
                    * services.sketches().leastShare(output.spec().reducers()); // hot overall implies hot in some task
            return new Written(written, sketch, sketch.names(share, services.codecs()));
        } catch (Throwable e) {
            writer.abort(e);
            throw e;
        }
    }

    /** Returns a new checksum, or null if the keys of the output are not checked. */
    static @Nullable KeyChecksum checksum(StageOutput.ToShuffle output) {
        return output.hasCheckedKeys() ? new KeyChecksum(output.rule()) : null;
    }

    /** Returns a new tracker. If the output combines, the checksum gets its rows earlier, from the aggregation. */
    static KeyTracker tracker(
            StageOutput.ToShuffle output, @Nullable KeyChecksum checksum, boolean maySkip, ExecutorServices services) {
        return new KeyTracker(services.sketches().keys(), output.combiner() == null ? checksum : null, maySkip);
    }

    /** Writes rows to an exchange and flushes it. */
    static void encode(
            Records<Object> rows,
            StageOutput.ToShuffle output,
            ExchangeWriter exchange,
            @Nullable KeyChecksum checksum,
            TaskContext context,
            ColumnRules rules,
            SpillContext spills,
            long combineBytes)
            throws Exception {
        ComputedPairs pairs = new ComputedPairs(output.key(), output.value());
        boolean mapsFirst = output.combiner() != null && pairs.isNeeded();
        ComputedPairs functions = mapsFirst ? new ComputedPairs(PairProjection.KEY, PairProjection.VALUE) : pairs;
        try (RowOutput encoding = open(output, functions, exchange, checksum, context, rules, spills, combineBytes)) {
            ColumnSink sink = new Checked(encoding, context);
            rows.forEachRemaining(mapsFirst ? new StepSink.Mapping(pairs, sink) : sink);
            encoding.finish();
        }
    }

    /** Checks for cancellation at intervals, and passes columnar rows on unchanged. */
    private static final class Checked implements ColumnSink {

        private final RowOutput output;

        private final TaskContext context;
        private final CancellationCheck cancellation;

        Checked(RowOutput output, TaskContext context) {
            this.output = output;
            this.context = context;
            this.cancellation = new CancellationCheck(context);
        }

        @Override
        public boolean accept(Object row) throws Exception {
            cancellation.run();
            return output.accept(row);
        }

        @Override
        public @Nullable BitSet componentsRead(ComponentReads reads) {
            return output instanceof ColumnSink columns ? columns.componentsRead(reads) : null;
        }

        @Override
        public PartsRead partsRead() {
            return output instanceof ColumnSink columns ? columns.partsRead() : PartsRead.ALL;
        }

        @Override
        public boolean encodesStrings() {
            return output instanceof ColumnSink columns && columns.encodesStrings();
        }

        @Override
        public int acceptAll(ColumnRows rows) throws Exception {
            context.checkCancelled();
            return output instanceof ColumnSink columns ? columns.acceptAll(rows) : 0;
        }
    }

    private static RowOutput open(
            StageOutput.ToShuffle output,
            ComputedPairs functions,
            ExchangeWriter exchange,
            @Nullable KeyChecksum checksum,
            TaskContext context,
            ColumnRules rules,
            SpillContext spills,
            long combineBytes) {
        Combiner<Object, Object> combiner = output.combiner();
        if (output.rule() instanceof PartitionRule.ByOrdinal ordinal && ordinal.sorted()) {
            return new SortedRoundRobinOutput(functions.value(), exchange, context, spills);
        }
        if (combiner != null) {
            AggregationContext aggregation = AggregationContext.of(context, rules, spills);
            return new PartialAggregation(
                    functions.key(),
                    functions.value(),
                    combiner,
                    aggregation,
                    exchange,
                    output.spec().reducers(),
                    combineBytes,
                    checksum);
        }
        return new PartitionedOutput(functions.key(), functions.value(), exchange);
    }
}
