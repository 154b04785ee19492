package io.evenkeel.parquet.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/** Counts the programs that took each path. Thread-safe by its lock. */
final class Coverage {

    /** A path, with the smallest share of programs that must take it. */
    enum Path {
        VECTORIZED(0.35),
        /** Fewer bytes of Parquet files were read than without the optimizer, which implies that columns were skipped. */
        PRUNED_SCAN(0.007),
        /** The explained plan of a {@code collect} names the rule. */
        PRUNED_PLAN(0.08),
        BROADCAST(0.03),
        RUNTIME_FILTER(0.1),
        MANY_REDUCERS(0.0005),
        IMPURE(0.2),
        FAILING(0.02);

        private final double minShare;

        Path(double minShare) {
            this.minShare = minShare;
        }
    }

    private final Map<Path, Integer> counts = new EnumMap<>(Path.class);
    private int programs;

    synchronized void add(Outcome expected, Trace optimized, Trace plain) {
        Set<Path> paths = optimized.paths();
        if (expected.failure() != null) {
            paths.add(Path.FAILING);
        } else if (optimized.bytesRead() < plain.bytesRead()) {
            paths.add(Path.PRUNED_SCAN);
        }
        if (expected.calls().stream().anyMatch(calls -> calls.stream().anyMatch(count -> count > 0))) {
            paths.add(Path.IMPURE);
        }
        paths.forEach(path -> counts.merge(path, 1, Integer::sum));
        programs++;
    }

    synchronized void assertMinimumShares() {
        for (Path path : Path.values()) {
            assertThat(counts.getOrDefault(path, 0)).as("%s in %s", path, this).isGreaterThanOrEqualTo((int)
                    (programs * path.minShare));
        }
    }

    @Override
    public synchronized String toString() {
        return programs + " generated programs: " + counts;
    }
}
