package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.exchange.HotPart;
import io.evenkeel.internal.exec.exchange.LaneWriter;
import io.evenkeel.internal.exec.exchange.Redistribution;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.group.GroupHasher;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.shuffle.sketch.RoutingChecksum;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.record.Pair;
import java.io.Closeable;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The two rounds that divide a hot partition into ranges of equal size, one per lane. The first samples the rows, and in
 * the second every task derives the same bounds from the whole sample. Immutable.
 *
 * <p>Rows are ordered by the hash of their key, as groups are, then by their sort key, and then as peers are. The rows of any key in a
 * range are therefore consecutive in that key's order. No key needs to be known as hot, and even peers are divided.
 */
record OrderRanges(RowOrder order, Peers peers) implements Serializable {
    /** The order of peers. Unless it is that of their arrival, the ranges do not depend on the order of the input. */
    enum Peers {
        BY_ARRIVAL,
        BY_CONTENT,
        /** Peers stay in one range. */
        TOGETHER
    }

    /** The number of the round whose lanes are the ranges. */
    static final int RANGES = 1;

    /** The rounds cost about this multiple of the partition's work, so fewer slots than that gain nothing. */
    static final double MIN_SLOT_SHARES = 2.5;

    private static final int SAMPLES_PER_RANGE = 32;

    /** The position of a row in its part takes this many bits, below those of the part. */
    private static final int POSITION_BITS = 44;

    /** The position of a sampled row in the order, and the number of such rows. */
    private record Sample(long hash, @Nullable Object key, long peer, long weight) {}

    /** Returns the number of ranges beyond which a task would read more samples than rows. */
    static int maxRanges(long records) {
        return (int) Math.sqrt((double) records / SAMPLES_PER_RANGE);
    }

    /** Returns the two rounds, followed by one that reads the ranges. */
    List<Redistribution.Round> followedBy(Redistribution.Round last) {
        return List.of(new Sampling(this), new Partitioning(this), last);
    }

    private int compare(long hash, @Nullable Object key, long peer, Sample other) {
        int result = Long.compareUnsigned(hash, other.hash());
        result = result != 0 ? result : order.compare(key, other.key());
        return result != 0 || peers == Peers.TOGETHER ? result : Long.compare(peer, other.peer());
    }

    /** The rows of a task's part, with their position in the order. Confined to the task's thread. */
    private final class Scan implements Closeable {
        private final BatchSource input;
        private final RowDecoder decoder;
        private final GroupHasher hasher;
        private final ContentOrder content;
        private final RoutingChecksum checksum;
        private Batch pairs;
        private Batch values;
        private long[] hashes = {};
        private @Nullable IntFunction<@Nullable Object> rows;
        private long @Nullable [] places;
        private long firstPosition;

        Scan(ReduceInputs all, HotPart part) {
            ReduceInputs inputs = all.only(0);
            this.hasher = KeyLanes.hasher(part, inputs);
            this.checksum = RoutingChecksum.of(inputs.context());
            this.pairs = new Batch(inputs.pairType(0));
            this.values = pairs.values();
            this.content = new ContentOrder(pairs.rowType(), inputs.context());
            this.decoder = new RowDecoder(values.rowType());
            this.firstPosition = (long) part.index() << POSITION_BITS;
            this.input = inputs.batches(0);
        }

        /** Moves to the next batch, and returns whether there is one. */
        boolean next() throws IOException {
            firstPosition += values.size();
            Batch next = input.next();
            if (next != null) {
                pairs = next;
                values = next.values();
                hashes = hasher.of(next.keys());
                rows = null;
                places = null;
            }
            return next != null;
        }

        @Nullable
        Object key(int row) throws Exception {
            rows = rows == null ? decoder.of(values) : rows;
            return order.keyOf(rows.apply(row));
        }

        /** Returns the position of a row among its peers. Called once for each row. */
        long peer(int row) {
            if (peers == Peers.BY_ARRIVAL) {
                return firstPosition + row;
            }
            places = places == null ? content.of(values) : places;
            long place = places[row];
            checksum.addRouted(hashes[row], place);
            return place;
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }

    private record Sampling(OrderRanges ranges) implements Redistribution.Round {
        @Override
        public List<Redistribution.Source> sources() {
            return List.of(Redistribution.Source.rows(0));
        }

        @Override
        public void run(ReduceInputs inputs, HotPart part, LaneWriter output) throws Exception {
            long stride = Math.max(1, part.records() / ((long) part.count() * SAMPLES_PER_RANGE));
            Map<Pair<Long, Long>, Sample> samples = new LinkedHashMap<>(); // equal rows share an entry
            try (Scan scan = ranges.new Scan(inputs, part)) {
                while (scan.next()) {
                    for (int row = 0; row < scan.values.size(); row++) {
                        long hash = scan.hashes[row];
                        long peer = scan.peer(row);
                        long draw = ranges.peers() == Peers.BY_ARRIVAL ? peer : StructuralHash.finish(hash + peer);
                        if (draw % stride == 0) {
                            Pair<Long, Long> place = new Pair<>(hash, peer);
                            Sample known = samples.get(place);
                            samples.put(
                                    place,
                                    known == null
                                            ? new Sample(hash, scan.key(row), peer, 1)
                                            : new Sample(hash, known.key(), peer, known.weight() + 1));
                        }
                    }
                }
            }
            for (Sample sample : samples.values()) {
                output.write(
                        part.sharedLane(), new long[] {sample.hash(), sample.peer(), sample.weight()}, sample.key());
            }
        }
    }

    private record Partitioning(OrderRanges ranges) implements Redistribution.Round {
        @Override
        public List<Redistribution.Source> sources() {
            return List.of(Redistribution.Source.rows(0), Redistribution.Source.shared(0));
        }

        @Override
        public void run(ReduceInputs inputs, HotPart part, LaneWriter output) throws Exception {
            List<Sample> bounds = bounds(samples(inputs), part.count());
            int[] lanes = new int[Batch.MAX_ROWS];
            try (Scan scan = ranges.new Scan(inputs, part)) {
                while (scan.next()) {
                    for (int row = 0; row < scan.values.size(); row++) {
                        lanes[row] = rangeOf(scan.hashes[row], scan.key(row), scan.peer(row), bounds);
                    }
                    output.write(scan.pairs, lanes);
                }
            }
        }

        private List<Sample> samples(ReduceInputs inputs) throws IOException {
            List<Sample> samples = new ArrayList<>();
            try (BatchSource input = inputs.batchesAsWritten(1)) {
                for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
                    Batch numbers = pairs.keys();
                    Batch keys = pairs.values();
                    for (int row = 0; row < pairs.size(); row++) {
                        long[] place = (long[]) numbers.value(row);
                        samples.add(new Sample(place[0], keys.value(row), place[1], place[2]));
                    }
                }
            }
            samples.sort((left, right) -> ranges.compare(left.hash(), left.key(), left.peer(), right));
            return samples;
        }

        /** Returns the last position of each range but the last one. */
        private static List<Sample> bounds(List<Sample> sorted, int ranges) {
            long total = sorted.stream().mapToLong(Sample::weight).sum();
            List<Sample> bounds = new ArrayList<>();
            long passed = 0;
            for (Sample sample : sorted) {
                passed += sample.weight();
                while (bounds.size() < ranges - 1 && passed * ranges >= total * (bounds.size() + 1)) {
                    bounds.add(sample);
                }
            }
            return bounds;
        }

        private int rangeOf(long hash, @Nullable Object key, long peer, List<Sample> bounds) {
            int low = 0;
            int high = bounds.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (ranges.compare(hash, key, peer, bounds.get(middle)) > 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }
}
