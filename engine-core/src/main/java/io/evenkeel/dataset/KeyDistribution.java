package io.evenkeel.dataset;

import java.util.List;
import java.util.Locale;

/**
 * The most frequent keys of a dataset. Immutable.
 *
 * @param rows the exact number of rows
 * @param sampled the number of rows in the sample
 * @param keys the keys, most frequent first; includes every key with at least 0.1% of the rows, and possibly others
 */
public record KeyDistribution<K>(long rows, long sampled, List<KeyShare<K>> keys) {

    private static final int SHOWN = 20;
    private static final int WIDTH = 40;

    /** Copies the keys. */
    public KeyDistribution {
        keys = List.copyOf(keys);
    }

    /** Returns a human-readable table of the {@value #SHOWN} most frequent keys. */
    @Override
    public String toString() {
        StringBuilder table = new StringBuilder(String.format(
                Locale.ROOT,
                "%,d rows, %s%n%-" + WIDTH + "s %15s %8s  %s%n",
                rows,
                sampled == rows ? "all counted" : String.format(Locale.ROOT, "%,d sampled", sampled),
                "key",
                "rows (about)",
                "share",
                "lower to upper bound"));
        keys.stream()
                .limit(SHOWN)
                .forEach(key -> table.append(String.format(
                        Locale.ROOT,
                        "%-" + WIDTH + "s %,15d %7.2f%%  %.2f%% to %.2f%%%n",
                        shortened(key.text()),
                        key.rows(),
                        100 * key.share(),
                        100 * key.shareAtLeast(),
                        100 * key.shareAtMost())));
        if (keys.isEmpty()) {
            table.append(String.format("no key stands out%n"));
        } else if (keys.size() > SHOWN) {
            table.append(String.format(Locale.ROOT, "and %,d more%n", keys.size() - SHOWN));
        }
        return table.toString();
    }

    private static String shortened(String text) {
        String line =
                (text.isBlank() ? '"' + text + '"' : text).replace('\n', ' ').replace('\r', ' ');
        return line.length() <= WIDTH ? line : line.substring(0, WIDTH - 1) + "…";
    }
}
