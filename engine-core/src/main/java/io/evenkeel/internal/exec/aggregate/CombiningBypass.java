package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.lambda.ConfinedCode;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets rows bypass a partial aggregation whose states are many objects, and shuffles their {@link RawInputs} in columns. That
 * spares building, encoding, decoding and merging a state for each key and map task. Confined to the task's thread.
 *
 * <p>Hot keys are still combined, so that they do not overload a reducer. Keys are counted in slots by their hashes. Once a slot
 * is hot it stays so, which keeps the values of each key in order. The bypass ends for good if a {@link ReductionSample} shows that
 * combining would make the shuffle much smaller.
 *
 * <p>A reducer may run several times on one shuffle, and the sample calls the functions again. So they must be {@linkplain
 * ConfinedCode proven} to change nothing but their states.
 */
final class CombiningBypass implements AutoCloseable {

    private static final int SLOTS = 1 << 14;

    /** The counts start again after this many rows. */
    private static final int WINDOW_ROWS = 1 << 16;

    /** Collisions alone hardly ever reach this count. */
    private static final int MIN_HOT_COUNT = 32;

    /** A key is hot if it has this share of the rows of an average reducer. */
    private static final double HOT_SHARE = 0.25;

    private static final int HOT = -1;

    private final Combiner<Object, Object> combiner;
    private final HashAggregation aggregation;
    private final PartialOutput output;
    private final AggregationContext context;
    private final RawInputs raw;
    private final ReductionSample sample;
    private final BatchHasher hasher = new BatchHasher();
    private final RowTypeMatcher matcher = new RowTypeMatcher();
    private final int hotCount;

    /** The rows of each slot in the current window, or {@link #HOT}. */
    private final int[] counts = new int[SLOTS];

    private final int[] hotRows = new int[Batch.MAX_ROWS];
    private final int[] coldRows = new int[Batch.MAX_ROWS];
    private final int[] sampledRows = new int[Batch.MAX_ROWS];
    private int windowRows;

    /** The type of inputs for which the functions are proven; null before the first rows. */
    private @Nullable RowType provenType;

    private @Nullable Batch cold;

    /** Creates the bypass of a partial aggregation, whose combiner {@linkplain Combiner#mayBuildObjects may build objects}. */
    CombiningBypass(Combiner<Object, Object> combiner, HashAggregation aggregation, AggregationContext context) {
        this.combiner = combiner;
        this.aggregation = aggregation;
        this.output = aggregation.output();
        this.context = context;
        this.raw = new RawInputs(combiner, context);
        this.sample = new ReductionSample(combiner, context, aggregation.maxBytes());
        this.hotCount = Math.max(MIN_HOT_COUNT, (int) (HOT_SHARE * WINDOW_ROWS / output.reducers()));
    }

    /** Takes some rows. Returns false if the caller must aggregate these and all later rows. */
    boolean add(Batch keys, RowValues values) throws Exception {
        context.checkCancelled().run();
        Batch inputs = sample.favoursCombining() ? null : raw.encode(values);
        if (inputs == null || !isProven(inputs.rowType())) {
            return false;
        }
        Batch pairs = Batch.pairs(keys, inputs);
        long[] hashes = hasher.of(keys);
        int hot = 0;
        int sampled = 0;
        for (int row = 0; row < pairs.size(); row++) {
            int slot = (int) hashes[row] & (SLOTS - 1);
            if (counts[slot] == HOT || ++counts[slot] == hotCount) {
                counts[slot] = HOT;
                hotRows[hot++] = row;
            } else {
                coldRows[row - hot] = row;
                if (slot < SLOTS / ReductionSample.INTERVAL) {
                    sampledRows[sampled++] = row;
                }
            }
        }
        countRows(pairs.size());
        output.write(hot == 0 ? pairs : coldOf(pairs, pairs.size() - hot));
        if (hot > 0) {
            raw.decode(pairs.picked(hotRows, hot), aggregation::add);
        }
        if (sampled > 0) {
            sample.add(pairs.picked(sampledRows, sampled));
        }
        return true;
    }

    private void countRows(int rows) {
        windowRows += rows;
        if (windowRows >= WINDOW_ROWS) {
            windowRows = 0;
            Arrays.setAll(counts, slot -> Math.min(counts[slot], 0));
        }
    }

    private Batch coldOf(Batch pairs, int count) {
        if (cold == null || !cold.rowType().equals(pairs.rowType())) {
            cold = new Batch(pairs.rowType());
        }
        cold.pick(pairs, coldRows, 0, count);
        return cold;
    }

    /** Also writes the states of the earlier rows, before the first raw ones. */
    private boolean isProven(RowType inputs) throws Exception {
        if (provenType != null && matcher.matches(provenType, inputs)) {
            return true;
        } else if (!ConfinedCode.isProven(functions(combiner), inputs)) {
            return false;
        } else if (provenType == null) {
            aggregation.restart();
        }
        provenType = inputs;
        return true;
    }

    /** Returns the functions of a user that are called on the inputs. Comparators may be called any number of times. */
    private static List<Object> functions(Combiner<?, ?> combiner) {
        List<Object> functions = new ArrayList<>();
        if (combiner instanceof PartsCombiner<?> several) {
            several.parts().forEach(part -> functions.addAll(functions(part.combiner())));
        } else if (combiner instanceof ObjectCombiner<?, ?> own) {
            functions.addAll(List.of(own.create(), own.add(), own.merge()));
        }
        return functions;
    }

    @Override
    public void close() {
        sample.close();
    }
}
