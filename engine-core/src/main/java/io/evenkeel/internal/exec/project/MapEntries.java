package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.ChildValues;
import io.evenkeel.record.Pair;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The child vectors of the maps that a scan has read. A map is stored as a list of its entries, in which the last one
 * wins if a key repeats.
 *
 * @param pairs the entries. The columns of the value come first, followed by that of the key, which is a string.
 */
public record MapEntries(ListElements pairs) implements ChildValues {
    @Override
    public Pair<?, ?> element(int position) {
        return (Pair<?, ?>) Objects.requireNonNull(pairs.element(position));
    }

    @Override
    public Object collection(int from, int to) {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int position = from; position < to; position++) {
            Pair<?, ?> entry = element(position);
            map.put(entry.key(), entry.value());
        }
        return Collections.unmodifiableMap(map);
    }
}
