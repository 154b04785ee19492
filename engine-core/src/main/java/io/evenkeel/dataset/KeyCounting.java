package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.RowRandom;
import io.evenkeel.internal.exec.project.RowWiseSink;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import io.evenkeel.internal.shuffle.sketch.KeySample;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import io.evenkeel.internal.shuffle.sketch.KeySketcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Counts key frequencies with a job that builds one sketch per partition and merges them. Stateless. */
final class KeyCounting {

    /** The size of the sketch, which finds every key with at least 0.1% of the rows. */
    private static final int KEYS = 1024;

    private KeyCounting() {}

    /** The result of one task: its row count and the sketch of the rows that it sampled. */
    record Counted(long rows, KeySketch keys) {}

    static <K> KeyDistribution<K> distribution(
            EngineSession session, KeyedDataset<K, ?> rows, double fraction, CallSite site) {
        long[] all = {0};
        List<KeySketch> sketches = new ArrayList<>();
        session.<Object, Counted>run(rows.base, counting(rows.key(), fraction), site, (partition, counted) -> {
            all[0] += counted.rows();
            sketches.add(counted.keys());
        });
        KeySketch merged = KeySketch.merge(sketches);
        List<KeyShare<K>> shares = new ArrayList<>();
        for (KeyEntry entry : merged.entries()) {
            shares.add(share(entry, merged, all[0], session.codecs()));
        }
        return new KeyDistribution<>(all[0], merged.records(), shares);
    }

    private static PartitionAction<Object, Counted> counting(SerializableFunction<Object, ?> key, double fraction) {
        return (rows, context) -> {
            SplittableRandom random = RowRandom.stream(0, context.partition().value());
            KeySketcher sketcher = KeySketcher.naming(KEYS);
            Codec<Object> codec = context.codecs().tagged();
            ByteWriter encoded = new ByteWriter(64);
            long[] seen = {0};
            Sink<Object> each = row -> {
                seen[0]++;
                if (fraction >= 1 || random.nextDouble() < fraction) {
                    Object found = key.apply(row);
                    StructuralEquality.check(found);
                    if (sketcher.add(StructuralHash.hash(found), 1)) {
                        encoded.reset();
                        codec.write(found, encoded);
                        sketcher.sample(
                                encoded.position() <= KeySample.MAX_KEY_BYTES
                                        ? new KeySample.Whole(codec.descriptor(), encoded.toByteArray())
                                        : new KeySample.Shortened(KeySample.textOf(found)));
                    }
                }
                return true;
            };
            rows.forEachRemaining(RowWiseSink.calling(each, key));
            return new Counted(seen[0], sketcher.finish());
        };
    }

    /** Returns a key's share, with bounds widened for sampling error by the Wilson score interval (1927). */
    @SuppressWarnings("unchecked") // the keys have the user's declared type
    private static <K> KeyShare<K> share(KeyEntry entry, KeySketch sketch, long rows, CodecRegistry codecs) {
        KeySample sample = entry.sample();
        Optional<K> key = sample instanceof KeySample.Whole whole
                ? Optional.ofNullable((K) whole.decode(codecs))
                : Optional.empty();
        double least = (double) entry.recordsAtLeast() / sketch.records();
        double most = Math.min(1, (double) entry.recordsAtMost() / sketch.records());
        boolean exact = sketch.records() == rows;
        double share = (least + most) / 2;
        return new KeyShare<>(
                entry.hash(),
                key,
                sample == null ? "(not named)" : sample.text(codecs),
                Math.round(share * rows),
                share,
                exact ? least : wilson(least, sketch.records(), -1),
                exact ? most : wilson(most, sketch.records(), 1));
    }

    private static double wilson(double share, long records, int sign) {
        double z = 1.96;
        double middle = share + z * z / (2 * records);
        double width = z * Math.sqrt(share * (1 - share) / records + z * z / (4.0 * records * records));
        return Math.max(0, Math.min(1, (middle + sign * width) / (1 + z * z / records)));
    }
}
