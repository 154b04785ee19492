package io.evenkeel.dataset;

import io.evenkeel.internal.exec.result.ResultBudget;
import io.evenkeel.internal.exec.result.ResultRows;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Puts the rows of partitions together on the driver, within the heap. Each method empties the list of partitions as it
 * goes, so that their encoded rows can be collected as garbage. Stateless.
 */
final class Results {

    /** An entry of a {@link LinkedHashMap} and its slot in the table. */
    private static final int MAP_ENTRY_BYTES = 48;

    private static final int REFERENCE_BYTES = 4;

    private Results() {}

    static <T> List<T> toList(CallSite site, List<List<T>> parts) {
        ResultBudget budget = ResultBudget.ofAction(site);
        long size = parts.stream().mapToLong(List::size).sum();
        budget.allocate(size * REFERENCE_BYTES);
        return budget.withLargeArrays(() -> {
            List<T> rows = new ArrayList<>((int) Math.min(size, Integer.MAX_VALUE));
            drain(parts, budget, rows::add);
            return rows;
        });
    }

    /** Of several values of a key, the last one is kept. */
    static <K, V> Map<K, V> toMap(CallSite site, List<List<Pair<K, V>>> parts) {
        ResultBudget budget = ResultBudget.ofAction(site);
        return budget.withLargeArrays(() -> {
            Map<K, V> map = new LinkedHashMap<>();
            drain(parts, budget, pair -> {
                budget.allocate(MAP_ENTRY_BYTES);
                map.put(pair.key(), pair.value());
            });
            return map;
        });
    }

    private static <T> void drain(List<List<T>> parts, ResultBudget budget, Consumer<T> consumer) {
        for (int i = 0; i < parts.size(); i++) {
            List<T> part = parts.set(i, List.of());
            if (part instanceof ResultRows<T> encoded) {
                encoded.decode(budget, consumer);
            } else {
                part.forEach(consumer);
            }
        }
    }
}
