package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.aggregate.DistinctValue;
import io.evenkeel.internal.exec.exchange.HotPart;
import io.evenkeel.internal.exec.exchange.LaneWriter;
import io.evenkeel.internal.exec.exchange.Redistribution;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.group.GroupHasher;
import io.evenkeel.internal.exec.group.KeyGroups;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Computes a hot partition of a window in several tasks, by a prefix scan over {@link OrderRanges}. A third round sorts
 * each range and summarises the keys at its two ends as {@link Segment}s. Each final task reads all summaries, derives the
 * state at the start of its range from them, and returns the rows of that range. Immutable.
 */
record WindowSplit(WindowSpec spec) implements Redistribution {
    private static final int SUMMARIES = OrderRanges.RANGES + 1;

    /** The numbers of a final task's inputs; its own range is the first. */
    private static final int SUMMARY_INPUT = 1;

    private static final int FIRST_RANGE_INPUT = 2;

    /** A summary has at most this many rows of each end. A function that reaches further fetches the range. */
    private static final int MAX_END_ROWS = 32;

    @Override
    public String name() {
        return "ranges";
    }

    @Override
    public List<Round> rounds() {
        OrderRanges.Peers peers = spec.isInputUnordered() ? OrderRanges.Peers.BY_CONTENT : OrderRanges.Peers.BY_ARRIVAL;
        return new OrderRanges(spec.order(), peers).followedBy(new Summarizing(spec));
    }

    @Override
    public List<Source> sources() {
        return List.of(Source.own(OrderRanges.RANGES), Source.shared(SUMMARIES), Source.lanes(OrderRanges.RANGES));
    }

    @Override
    public boolean splitsOutput() {
        return true;
    }

    @Override
    public double minSlotShares() {
        return OrderRanges.MIN_SLOT_SHARES;
    }

    @Override
    public int maxParts(long records) {
        return OrderRanges.maxRanges(records);
    }

    @Override
    public Records<Object> finish(ReduceInputs inputs, HotPart part) throws Exception {
        Map<DistinctValue, List<Segment>> segmentsByKey = segments(inputs);
        long[] hashes = segmentsByKey.keySet().stream()
                .mapToLong(key -> StructuralHash.hash(key.value()))
                .sorted()
                .toArray();
        return new WindowRecords(inputs.only(0), spec, (key, rows) -> {
            List<Segment> segments = Arrays.binarySearch(hashes, StructuralHash.hash(key)) < 0
                    ? null
                    : segmentsByKey.get(new DistinctValue(key));
            if (segments == null) {
                return new WindowPartition(spec.order(), rows);
            }
            Segment own = segments.stream()
                    .filter(segment -> segment.range() == part.index())
                    .findFirst()
                    .orElseThrow();
            WindowPartition.requireCount(own, rows);
            return new WindowPartition(spec.order(), rows, own, segments, range -> load(inputs, range, key));
        });
    }

    /** Returns the segments of each key, in the order of their ranges, which is that of the tasks that wrote them. */
    private static Map<DistinctValue, List<Segment>> segments(ReduceInputs inputs) throws IOException {
        Map<DistinctValue, List<Segment>> segmentsByKey = new HashMap<>();
        try (BatchSource input = inputs.batchesAsWritten(SUMMARY_INPUT)) {
            for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
                for (int row = 0; row < pairs.size(); row++) {
                    List<Segment> segments = segmentsByKey.computeIfAbsent(
                            new DistinctValue(pairs.keys().value(row)), key -> new ArrayList<>());
                    long start = segments.isEmpty()
                            ? 0
                            : segments.get(segments.size() - 1).end();
                    segments.add(Segment.decode(pairs.values().value(row), start));
                }
            }
        }
        return segmentsByKey;
    }

    private SortedRows load(ReduceInputs all, int range, @Nullable Object key) throws Exception {
        ReduceInputs inputs = all.only(FIRST_RANGE_INPUT + range);
        try (KeyGroups groups = WindowRecords.group(inputs, spec, inputs.batches(0))) {
            while (groups.next()) {
                if (StructuralEquality.equals(key, groups.key())) {
                    return new RowSorter(inputs, spec).sort(groups.values());
                }
            }
        }
        throw new IllegalStateException("range " + range + " lacks a key that its summary has");
    }

    private record Summarizing(WindowSpec spec) implements Round {
        @Override
        public List<Source> sources() {
            return List.of(Source.own(OrderRanges.RANGES));
        }

        /** Only a key with the smallest or the largest hash can continue in another range. */
        @Override
        public void run(ReduceInputs inputs, HotPart part, LaneWriter output) throws Exception {
            GroupHasher hasher = KeyLanes.hasher(part, inputs);
            HashExtent pairs = new HashExtent(inputs.batches(0), hasher);
            RowSorter sorter = new RowSorter(inputs, spec);
            try (KeyGroups groups = WindowRecords.group(inputs, spec, pairs)) {
                while (groups.next()) {
                    long hash = hasher.ofKey(groups.key());
                    if (hash == pairs.min || hash == pairs.max) {
                        try (WindowPartition rows = new WindowPartition(spec.order(), sorter.sort(groups.values()))) {
                            output.write(
                                    part.sharedLane(),
                                    groups.key(),
                                    summarize(part.index(), rows).encode());
                        }
                    }
                }
            }
        }

        private Segment summarize(int range, WindowPartition rows) throws Exception {
            long reach =
                    spec.calls().stream().mapToLong(WindowCall::reach).max().orElse(0);
            long atEnd = Math.min(rows.count(), Math.max(1, Math.min(MAX_END_ROWS, reach)));
            List<@Nullable Object> head = new ArrayList<>();
            List<@Nullable Object> tail = new ArrayList<>();
            RowCursor cursor = rows.cursor();
            for (long position = 0; position < atEnd; position++) {
                head.add(cursor.row(position));
            }
            for (long position = rows.count() - atEnd; position < rows.count(); position++) {
                tail.add(cursor.row(position));
            }
            List<@Nullable Object> states = new ArrayList<>();
            for (WindowCall call : spec.calls()) {
                states.add(Evaluator.summarize(call, rows));
            }
            return new Segment(range, 0, rows.count(), head, tail, states);
        }
    }

    /** Finds the smallest and the largest unsigned hash of the keys that pass. */
    private static final class HashExtent implements BatchSource {
        private final BatchSource pairs;
        private final GroupHasher hasher;
        private long min = -1;
        private long max;

        HashExtent(BatchSource pairs, GroupHasher hasher) {
            this.hasher = hasher;
            this.pairs = pairs;
        }

        @Override
        public @Nullable Batch next() throws IOException {
            Batch batch = pairs.next();
            if (batch != null) {
                long[] hashes = hasher.of(batch.keys());
                for (int row = 0; row < batch.size(); row++) {
                    min = Long.compareUnsigned(hashes[row], min) < 0 ? hashes[row] : min;
                    max = Long.compareUnsigned(hashes[row], max) > 0 ? hashes[row] : max;
                }
            }
            return batch;
        }

        @Override
        public void close() throws IOException {
            pairs.close();
        }
    }
}
