package io.evenkeel.internal.exec.join;

import io.evenkeel.error.Cleanup;
import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.join.SpilledJoin.Partition;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Joins two inputs of pairs, for every join type and key kind. It loads the smaller one, the build side, into a {@link JoinTable}
 * and streams the other one through a {@link JoinProbe}. The order of the output is unspecified.
 *
 * <p>If the build side does not fit into memory, both sides are spilled by key hash and each partition is joined in the same way,
 * with a new choice of the build side. A partition whose keys all have one hash cannot be split. It is joined by a block nested loop:
 * the build side is loaded block by block, and the probe side is read once per block.
 *
 * <p>A join with a condition is probed by a {@link ConditionalProbe}. It builds on the right side if the condition has an index, or
 * if only left rows are emitted. The blocks of an as-of join are in descending order of time, so that the first match is the latest.
 *
 * <p>Source: recursive partitioning with role reversal, in Graefe, "Query Evaluation Techniques for Large Databases", ACM Computing
 * Surveys 25(2), 1993, section 5.3.
 *
 * <p>Confined to the task's thread. Closing the join closes its inputs.
 */
public final class HashJoin implements BatchSource {
    private final JoinType type;
    private final @Nullable Condition condition;
    private final SpillContext context;
    private final long maxBytes;
    private final Runnable checkCancelled;
    private final MemoryLease memory;
    private final JoinOutput output;
    private final List<BatchSource> inputs = new ArrayList<>();

    /** The spills that have partitions left, the deepest level first. */
    private final Deque<SpilledJoin> spills = new ArrayDeque<>();

    /** The {@linkplain ReduceInputs#byKeyRange ranges of keys} that have not been started. */
    private final Deque<Range> ranges = new ArrayDeque<>();

    private Closeable unreadRanges = () -> {};
    private @Nullable BatchSource probe;
    private @Nullable NestedLoop nestedLoop;

    /** The table of the current probe if that is of a whole partition, and which side it holds. */
    private @Nullable JoinTable table;

    private boolean isTableOfLeft;

    /** @param mayReuseTable as {@link ReduceInputs#mayReuseTable} */
    private record Range(JoinInput left, JoinInput right, boolean mayReuseTable) {}

    /** A partition whose build side has blocks left. */
    private record NestedLoop(JoinSpec spec, BuildSide build, JoinInput probe, MatchHistory history) {}

    /**
     * The condition of a join.
     *
     * @param codecs those with which the times of an as-of join are sorted
     * @param usesVectors whether the optimizer rules allow that it is not called
     */
    record Condition(JoinMatch match, CodecRegistry codecs, boolean usesVectors) {}

    private HashJoin(
            JoinType type,
            @Nullable Condition condition,
            JoinOutput output,
            SpillContext context,
            long maxBytes,
            Runnable checkCancelled) {
        this.type = type;
        this.condition = condition;
        this.output = output;
        this.context = context;
        this.maxBytes = maxBytes;
        this.checkCancelled = checkCancelled;
        this.memory = context.memory().lease(new Unspillable("build side of a join"));
    }

    /**
     * Opens the join of two shuffled or co-partitioned inputs. It reads the build side of their first range of keys,
     * and the probe side too if it spills.
     */
    public static HashJoin open(JoinType type, @Nullable JoinMatch match, ReduceInputs inputs) throws IOException {
        boolean usesVectors = inputs.rules().vectorizes() && inputs.rules().eliminatesCalls();
        RowType left = inputs.pairType(0);
        RowType right = inputs.pairType(1);
        List<Range> ranges = inputs.byKeyRange().stream()
                .map(range -> new Range(
                        new JoinInput(left, range.bytes(0), () -> range.batches(0, left)),
                        new JoinInput(right, range.bytes(1), () -> range.batches(1, right)),
                        range.mayReuseTable()))
                .toList();
        HashJoin join = open(
                type,
                match == null ? null : new Condition(match, inputs.codecs(), usesVectors),
                ranges.get(0).left(),
                ranges.get(0).right(),
                inputs.spills(),
                inputs.heldBytes(),
                inputs.context()::checkCancelled);
        join.ranges.addAll(ranges.subList(1, ranges.size()));
        join.unreadRanges = inputs::closeBuffers;
        return join;
    }

    /**
     * @param maxBytes the most memory that the build side may take
     * @param checkCancelled throws if the task should end
     */
    static HashJoin open(
            JoinType type,
            @Nullable Condition condition,
            JoinInput left,
            JoinInput right,
            SpillContext context,
            long maxBytes,
            Runnable checkCancelled)
            throws IOException {
        JoinOutput output = new JoinOutput(type, left.pairType(), right.pairType());
        HashJoin join = new HashJoin(type, condition, output, context, maxBytes, checkCancelled);
        try {
            join.start(new Partition(join.own(left), join.own(right), true));
            return join;
        } catch (Throwable e) {
            Closing.after(e, join);
            throw e;
        }
    }

    private JoinInput own(JoinInput input) {
        BatchSource rows = input.rows().get();
        inputs.add(rows);
        return new JoinInput(input.pairType(), input.bytes(), () -> rows);
    }

    private void start(Partition partition) throws IOException {
        JoinSpec spec = new JoinSpec(type, buildsLeft(partition), condition != null);
        JoinInput buildInput = spec.buildsLeft() ? partition.left() : partition.right();
        JoinInput probeInput = spec.buildsLeft() ? partition.right() : partition.left();
        BuildSide build = new BuildSide(spec, buildInput.pairType(), open(buildInput), memory, maxBytes);
        if (table != null && isTableOfLeft == spec.buildsLeft()) {
            build.reuse(table);
        }
        table = null;
        build.loadBlock(!spills.isEmpty());
        if (!build.hasMore()) {
            JoinTable whole = build.takeTable();
            table = whole;
            isTableOfLeft = spec.buildsLeft();
            probe = newProbe(spec, whole, open(probeInput), null);
        } else if (partition.canSplit()) {
            SpilledJoin spill = new SpilledJoin(
                    context,
                    type,
                    partition.left().pairType(),
                    partition.right().pairType(),
                    spills.size());
            spills.push(spill);
            spill.write(spec.buildsLeft(), build.unload());
            spill.write(!spec.buildsLeft(), open(probeInput));
        } else {
            if (condition != null && condition.match().kind() == JoinMatch.Kind.AS_OF) {
                BatchSource sorted = LatestFirst.sort(build.unload(), buildInput.pairType(), condition, context);
                inputs.add(sorted);
                build = new BuildSide(spec, buildInput.pairType(), sorted, memory, maxBytes);
                build.loadBlock(true);
            }
            probeBlock(new NestedLoop(spec, build, probeInput, new MatchHistory(!type.emitsPairs())));
        }
    }

    private BatchSource newProbe(JoinSpec spec, JoinTable table, BatchSource rows, @Nullable MatchHistory history) {
        return condition == null
                ? new JoinProbe(spec, table, rows, output, history)
                : new ConditionalProbe(spec, condition, table, rows, output, history, checkCancelled);
    }

    /** A semi or anti join stores one right row per key, so it builds on the right rather than loop over a hot key. */
    private boolean buildsLeft(Partition partition) {
        boolean isSmaller = partition.left().bytes() < partition.right().bytes();
        if (condition != null) {
            return isSmaller && type.emitsPairs() && condition.match().kind() == JoinMatch.Kind.PREDICATE;
        }
        return isSmaller && (type.emitsPairs() || partition.canSplit());
    }

    private BatchSource open(JoinInput input) {
        BatchSource rows = input.rows().get();
        return new BatchSource() {
            @Override
            public @Nullable Batch next() throws IOException {
                checkCancelled.run();
                Batch batch = rows.next();
                if (batch == null) {
                    rows.close(); // releases its buffers while the join continues
                }
                return batch;
            }

            @Override
            public void recycle() {
                rows.recycle();
            }
        };
    }

    private void probeBlock(NestedLoop loop) {
        boolean isLast = !loop.build().hasMore();
        loop.history().startPass(isLast);
        nestedLoop = isLast ? null : loop;
        probe = newProbe(loop.spec(), loop.build().takeTable(), open(loop.probe()), loop.history());
    }

    @Override
    public @Nullable Batch next() throws IOException {
        do {
            Batch rows = probe == null ? null : probe.next();
            if (rows != null) {
                return rows;
            }
            probe = null;
            memory.close();
        } while (advance());
        return null;
    }

    /** Moves on to the next block, partition or range. Returns false at the end. */
    private boolean advance() throws IOException {
        if (!spills.isEmpty() || ranges.isEmpty() || !ranges.element().mayReuseTable()) {
            table = null;
        }
        NestedLoop loop = nestedLoop;
        if (loop != null) {
            loop.build().loadBlock(true);
            probeBlock(loop);
            return true;
        } else if (spills.isEmpty()) {
            Range range = ranges.poll();
            if (range != null) {
                closeInputs();
                start(new Partition(own(range.left()), own(range.right()), true));
            }
            return range != null;
        }
        Partition partition = spills.element().next();
        if (partition == null) {
            spills.pop().close();
        } else {
            start(partition);
        }
        return true;
    }

    private void closeInputs() throws IOException {
        List<BatchSource> opened = List.copyOf(inputs);
        inputs.clear();
        Cleanup.closeAll(opened);
    }

    @Override
    public void close() throws IOException {
        probe = null;
        table = null;
        nestedLoop = null;
        ranges.clear();
        Cleanup cleanup = new Cleanup();
        cleanup.run(memory::close);
        cleanup.run(this::closeInputs);
        cleanup.run(unreadRanges::close);
        spills.forEach(spill -> cleanup.run(spill::close));
        spills.clear();
        cleanup.throwFailure();
    }
}
