package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.MapEncoding;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Encodes maps from their {@link MapEntries} without creating them. Confined to the task's thread. */
final class MapEncoder implements CollectionEncoder {
    /** Each key is compared with those before it, so larger maps are created. */
    private static final int MAX_ENTRIES = 32;

    private final Codec<Object> codec;
    private final ByteWriter out = new ByteWriter(0);
    private final List<@Nullable Object> keys = new ArrayList<>();
    private final List<@Nullable Object> values = new ArrayList<>();

    /** @param codec a {@link MapEncoding} */
    MapEncoder(Codec<Object> codec) {
        this.codec = codec;
    }

    @Override
    public boolean encode(Vector column, int count) {
        Dictionary maps = column.dictionary();
        if (!(maps.listElements() instanceof MapEntries entries)) {
            return false;
        }
        Dictionary encoded = Dictionary.flat(codec, count, 0);
        long[] ids = column.words(count).clone();
        for (int row = 0; row < count; row++) {
            int id = (int) ids[row];
            if (id != 0) {
                out.reset();
                if (maps.isInChildVectors(id) && load(entries, maps.start(id), maps.start(id + 1))) {
                    ((MapEncoding) codec).writeUnmodifiable(keys, values, out);
                } else {
                    codec.write(Objects.requireNonNull(maps.value(id)), out);
                }
                if ((long) encoded.start(encoded.size()) + out.position() > Batch.MAX_BYTES) {
                    return false;
                }
                ids[row] = encoded.add(out.array(), 0, out.position());
            }
        }
        System.arraycopy(ids, 0, column.open(count), 0, count);
        column.use(encoded);
        return true;
    }

    /** Returns false if the entries are many, or a key repeats. */
    private boolean load(MapEntries entries, int from, int to) {
        if (to - from > MAX_ENTRIES) {
            return false;
        }
        keys.clear();
        values.clear();
        for (int position = from; position < to; position++) {
            Pair<?, ?> entry = entries.element(position);
            if (keys.contains(entry.key())) {
                return false;
            }
            keys.add(entry.key());
            values.add(entry.value());
        }
        return true;
    }
}
