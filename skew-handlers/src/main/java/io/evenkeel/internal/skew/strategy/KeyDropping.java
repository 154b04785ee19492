package io.evenkeel.internal.skew.strategy;

import io.evenkeel.dataset.KeptRows;
import io.evenkeel.dataset.KeyShare;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.SkewStep;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.shuffle.sketch.KeySample;
import io.evenkeel.stats.LongAccumulator;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Drops the rows of hot keys that don't matter, such as of bad data; what is dropped is counted. Stateless. */
final class KeyDropping {

    private KeyDropping() {}

    /** Returns the rows without those of the given keys. */
    static <K, V> KeptRows<K, V> drop(SkewRewriting rewriting, KeyedDataset<K, V> rows, List<?> keys) {
        List<String> texts = keys.stream().map(KeySample::textOf).toList();
        LongAccumulator dropped = rewriting.counter("rows dropped by " + rewriting.callSite() + ", keys " + texts);
        if (keys.isEmpty()) {
            return new KeptRows<>(rows, texts, dropped);
        }
        LoggerFactory.getLogger(KeyDropping.class).info("{} drops the rows of {}", rewriting.callSite(), texts);
        return new KeptRows<>(
                rewriting.pipe(rows, new DropOperator<>(EncodedRows.encode(keys, rewriting.codecs()), dropped)),
                texts,
                dropped);
    }

    /**
     * Returns the keys with most rows, by a sample.
     *
     * @throws EngineException if one of them is too long to be stored in a sample
     */
    @SuppressWarnings("NullAway") // the null key is a key
    static <K> List<Object> hottest(SkewRewriting rewriting, KeyedDataset<K, ?> rows, SkewStep.DropHottest step) {
        List<Object> keys = new ArrayList<>();
        for (KeyShare<K> share : rewriting.sample(rows, step.sampleFraction()).keys()) {
            if (keys.size() == step.keys()) {
                break;
            }
            if (share.hash() == StructuralHash.hash(null)) {
                keys.add(null);
            } else {
                keys.add(share.key().orElseThrow(() -> tooLong(rewriting, share)));
            }
        }
        return keys;
    }

    private static EngineException tooLong(SkewRewriting rewriting, KeyShare<?> share) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                rewriting.callSite() + " cannot drop the hot key " + share.text() + ", because it is longer than "
                        + KeySample.MAX_KEY_BYTES + " bytes; pass it to dropKeys, or filter it out");
    }
}
