package io.evenkeel.internal.task;

import io.evenkeel.error.Cleanup;
import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.hash.RowsByKey;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.spill.PartitionedSpill;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Works on shuffles, one or the two sides of a join, whose keys are equal if their bytes are, with the smaller one in memory.
 * Where that turns out too large, all are spilled by partition, and each partition is worked on in the same way. Confined to the
 * task's thread.
 *
 * <p>Source: recursive partitioning with role reversal, in Graefe, "Query Evaluation Techniques for Large Databases", ACM
 * Computing Surveys 25(2), 1993, section 5.3.
 */
final class HashPartitions implements Records<Object> {
    private static final int MOST_LEVELS = 3;

    /** Where memory is full with fewer keys, partitions would hardly be smaller. */
    private static final int FEWEST_KEYS = 16;

    /** What is made of a partition. */
    interface Work {
        /** With one side in memory; the others are still to be read. */
        Records<Object> inMemory(RowsByKey held, int heldSide, List<BatchSource> sides);

        /** Of what neither fits nor can be parted, since it is all of a few keys; reading one side first frees memory. */
        Records<Object> ofFewKeys(List<BatchSource> sides, int first) throws Exception;
    }

    private final ReduceInputs inputs;
    private final List<RowType> sides;
    private final Work work;
    private final List<BatchSource> shuffles = new ArrayList<>();

    /** A spill of each side for each level that has partitions due. */
    private final List<PartitionedSpill> due = new ArrayList<>();

    private @Nullable HeldInput held;
    private @Nullable Records<Object> part;

    private HashPartitions(ReduceInputs inputs, List<RowType> sides, Work work) {
        this.inputs = inputs;
        this.sides = sides;
        this.work = work;
    }

    /** @param sides the pairs of each input */
    static HashPartitions open(ReduceInputs inputs, List<RowType> sides, Work work) throws Exception {
        HashPartitions opened = new HashPartitions(inputs, sides, work);
        try {
            for (int side = 0; side < sides.size(); side++) {
                opened.shuffles.add(inputs.openFlat(side, sides.get(side)));
            }
            int last = sides.size() - 1;
            opened.begin(opened.shuffles, inputs.bytes(0) < inputs.bytes(last) ? 0 : last);
            return opened;
        } catch (Throwable e) {
            Closing.after(e, opened);
            throw e;
        }
    }

    /** Opens the rows that these give, or spills them. */
    private void begin(List<BatchSource> all, int heldSide) throws Exception {
        HeldInput smaller = new HeldInput(
                all.get(heldSide), sides.get(heldSide), inputs.spills().memory(), inputs.heldBytes());
        held = smaller;
        List<BatchSource> again = new ArrayList<>(all);
        again.set(heldSide, smaller);
        if (smaller.fill()) {
            part = work.inMemory(smaller.rows(), heldSide, all);
        } else if (smaller.rows().keys().size() < FEWEST_KEYS || due.size() == sides.size() * MOST_LEVELS) {
            part = work.ofFewKeys(again, heldSide);
        } else {
            spill(again, due.size());
        }
    }

    private void spill(List<BatchSource> all, int level) throws IOException {
        for (int side = 0; side < all.size(); side++) {
            PartitionedSpill spill = new PartitionedSpill(inputs.spills(), sides.get(side), level);
            due.add(spill);
            spill.addAll(all.get(side));
            spill.finish();
        }
    }

    private @Nullable Records<Object> current() throws Exception {
        while (part == null && !due.isEmpty()) {
            inputs.context().checkCancelled();
            List<PartitionedSpill> deepest = due.subList(due.size() - sides.size(), due.size());
            if (deepest.get(0).hasNext()) {
                int last = sides.size() - 1;
                int smaller = deepest.get(0).nextSize() < deepest.get(last).nextSize() ? 0 : last;
                begin(deepest.stream().map(PartitionedSpill::next).toList(), smaller);
            } else {
                PartitionedSpill.closeAll(deepest);
            }
        }
        return part;
    }

    private void closePart() throws IOException {
        Records<Object> closing = part;
        part = null;
        if (held != null) {
            held.close();
        }
        if (closing != null) {
            closing.close();
        }
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        for (Records<Object> rows = current(); rows != null; rows = current()) {
            if (rows.tryAdvance(sink)) {
                return true;
            }
            closePart();
        }
        return false;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        for (Records<Object> rows = current(); rows != null; rows = current()) {
            if (!rows.forEachRemaining(sink)) {
                return false;
            }
            closePart();
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        Cleanup cleanup = new Cleanup();
        cleanup.run(this::closePart);
        shuffles.forEach(shuffle -> cleanup.run(shuffle::close));
        cleanup.run(() -> PartitionedSpill.closeAll(due));
        cleanup.throwFailure();
    }
}
