package io.evenkeel.internal.hash;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.sort.PointerSort;
import io.evenkeel.internal.vector.Batch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Puts the keys of a {@link GroupByHash} into their natural order. They are sorted by what their codec tells of the order, and those
 * that are equal in it as objects. Stateless.
 */
final class KeyRanks {

    /** What a key takes meanwhile beside its content: two pairs of words, its rank, its object, and its place in lists. */
    static final int KEY_BYTES = 4 * Long.BYTES + Integer.BYTES + 96;

    private KeyRanks() {}

    private record Decoded(@Nullable Object key, int group) {}

    /** The rank of each group; keys that compare as equal have the same. Throws what comparing them throws. */
    static int[] of(GroupByHash table, Batch keys) {
        long[] pairs = prefixes(table, keys);
        PointerSort.sort(pairs, table.size(), new long[pairs.length]);
        int[] ranks = new int[table.size()];
        for (int first = 0, end = 0; first < ranks.length; first = end) {
            while (end < ranks.length && pairs[2 * end] == pairs[2 * first]) {
                end++;
            }
            if (end - first == 1) {
                ranks[(int) pairs[2 * first + 1]] = first;
            } else {
                rank(decoded(table, keys, pairs, first, end), first, ranks);
            }
        }
        return ranks;
    }

    /** The prefix and the number of each group. */
    private static long[] prefixes(GroupByHash table, Batch keys) {
        Codec<Object> codec = keys.codec();
        long[] pairs = new long[2 * table.size()];
        int[] groups = new int[table.rowsAtATime()];
        ByteWriter encoded = new ByteWriter(0);
        for (int first = 0; first < table.size(); first += groups.length) {
            int count = Math.min(groups.length, table.size() - first);
            GroupByHash.ascend(first, count, groups);
            table.keys(groups, count, keys);
            for (int row = 0; row < count; row++) {
                if (codec.ordered()) {
                    encoded.reset();
                    keys.write(row, encoded);
                    pairs[2 * (first + row)] = codec.orderPrefix(encoded.array(), 0);
                }
                pairs[2 * (first + row) + 1] = groups[row];
            }
        }
        return pairs;
    }

    private static List<Decoded> decoded(GroupByHash table, Batch keys, long[] pairs, int from, int to) {
        List<Decoded> decoded = new ArrayList<>(to - from);
        int[] groups = new int[Math.min(to - from, Batch.MOST_ROWS)];
        for (int first = from; first < to; first += groups.length) {
            int count = Math.min(groups.length, to - first);
            for (int row = 0; row < count; row++) {
                groups[row] = (int) pairs[2 * (first + row) + 1];
            }
            table.keys(groups, count, keys);
            for (int row = 0; row < count; row++) {
                decoded.add(new Decoded(keys.value(row), groups[row]));
            }
        }
        return decoded;
    }

    private static void rank(List<Decoded> keys, int first, int[] into) {
        Comparator<Decoded> order = Comparator.comparing(Decoded::key, NaturalOrder.nullsFirst());
        keys.sort(order);
        int rank = first;
        for (int i = 0; i < keys.size(); i++) {
            rank = i > 0 && order.compare(keys.get(i - 1), keys.get(i)) == 0 ? rank : first + i;
            into[keys.get(i).group()] = rank;
        }
    }
}
