package io.evenkeel.internal.event;

import java.util.Locale;

/** Formats amounts for people. Stateless. */
final class Amounts {

    private static final String[] BYTES = {" B", " KB", " MB", " GB", " TB"};
    private static final String[] COUNTS = {"", " thousand", " million", " billion"};

    private Amounts() {}

    /** Returns a count with its noun, such as {@code 1 task} or {@code 3 tasks}. */
    static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Returns a size in powers of 1024, such as {@code 5.0 MB}. */
    static String size(long bytes) {
        return scaled(bytes, 1024, BYTES);
    }

    /** Returns a count, such as {@code 12.3 million}. */
    static String count(long count) {
        return scaled(count, 1000, COUNTS);
    }

    /** Returns a duration, such as {@code 6.4 s}, {@code 12 min 5 s} or {@code 3 h 20 min}. */
    static String time(long nanos) {
        long seconds = Math.round(nanos / 1e9);
        if (seconds < 60) {
            return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
        }
        long minutes = seconds / 60;
        return minutes < 60 ? minutes + " min " + seconds % 60 + " s" : minutes / 60 + " h " + minutes % 60 + " min";
    }

    private static String scaled(long amount, int step, String[] units) {
        double value = (double) amount;
        int unit = 0;
        while (value >= step && unit < units.length - 1) {
            value /= step;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f%s" : "%.1f%s", value, units[unit]);
    }
}
