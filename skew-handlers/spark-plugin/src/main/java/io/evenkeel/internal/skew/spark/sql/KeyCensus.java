package io.evenkeel.internal.skew.spark.sql;

import io.evenkeel.internal.skew.spark.sql.SliceCounter.Size;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.UnsafeRow;

/**
 * The rows and frequent keys of the suspect reducers and of a typical one. One job counts them in the shuffle files,
 * so nothing before the shuffle is computed again. Immutable.
 */
final class KeyCensus {

    private record Counted(Slice slice, SliceCounter.Counts counts) {}

    private record Block(int input, int reducer) {}

    private final Region region;
    private final List<Integer> reducers;
    private final Map<Block, List<Counted>> counted = new HashMap<>();

    /** Runs the job. */
    KeyCensus(Region region, Suspects suspects, ExtensionSettings settings) {
        this.region = region;
        this.reducers = Expressions.concat(suspects.reducers(), List.of(suspects.typicalReducer()));
        double total =
                region.inputs().stream().mapToDouble(ShuffleInput::totalBytes).sum();
        double sliceBytes = Math.max(settings.minTaskBytes() / 4, total / settings.cores() / 2);
        List<RDD<InternalRow>> reads = new ArrayList<>();
        List<Slice> slices = new ArrayList<>();
        List<Integer> inputOfSlice = new ArrayList<>();
        List<List<Expression>> keysBySlice = new ArrayList<>();
        for (int i = 0; i < region.inputs().size(); i++) {
            ShuffleInput input = region.inputs().get(i);
            List<Slice> own = new ArrayList<>();
            for (int reducer : reducers) {
                int parts = (int) Math.min(settings.cores(), 1 + suspects.bytes(i, reducer) / sliceBytes);
                own.addAll(Slice.divide(reducer, input.blockSizes(reducer), parts, false));
            }
            reads.add(input.readSlices(own));
            slices.addAll(own);
            inputOfSlice.addAll(Collections.nCopies(own.size(), i));
            keysBySlice.addAll(Collections.nCopies(own.size(), input.boundKeys()));
        }
        List<SliceCounter.Counts> counts =
                Partitions.summarize(new WithSessionSettings(Partitions.union(reads)), new SliceCounter(keysBySlice));
        for (int i = 0; i < slices.size(); i++) {
            counted.computeIfAbsent(new Block(inputOfSlice.get(i), slices.get(i).reducer()), block -> new ArrayList<>())
                    .add(new Counted(slices.get(i), counts.get(i)));
        }
    }

    List<Integer> reducers() {
        return reducers;
    }

    private List<Counted> of(int input, int reducer) {
        return counted.getOrDefault(new Block(input, reducer), List.of());
    }

    /** Returns slices of similar size that cover a reducer. */
    List<Slice> slices(int input, int reducer) {
        return of(input, reducer).stream().map(Counted::slice).toList();
    }

    Size size(int input, int reducer) {
        return of(input, reducer).stream().map(each -> each.counts().all()).reduce(Size.ZERO, Size::plus);
    }

    /** Returns a lower bound of a key's size in each input, for the frequent keys of a reducer. */
    Map<UnsafeRow, List<Size>> keys(int reducer) {
        int inputs = region.inputs().size();
        Map<UnsafeRow, List<Size>> keys = new LinkedHashMap<>();
        for (int i = 0; i < inputs; i++) {
            int input = i;
            for (Counted each : of(input, reducer)) {
                each.counts().keys().forEach((key, size) -> {
                    List<Size> sizes = keys.computeIfAbsent(
                            key, unused -> new ArrayList<>(Collections.nCopies(inputs, Size.ZERO)));
                    sizes.set(input, sizes.get(input).plus(size));
                });
            }
        }
        return keys;
    }

    /** Returns the estimated bytes of a key in each mapper's block. */
    double[] weights(int input, int reducer, UnsafeRow key) {
        double[] weights = region.inputs().get(input).blockSizes(reducer);
        for (Counted each : of(input, reducer)) {
            int start = each.slice().startMapper();
            int end = each.slice().endMapper();
            double scale = each.counts().keys().getOrDefault(key, Size.ZERO).bytes()
                    / Arrays.stream(weights, start, end).sum();
            for (int mapper = start; mapper < end; mapper++) {
                weights[mapper] *= scale;
            }
        }
        return weights;
    }
}
