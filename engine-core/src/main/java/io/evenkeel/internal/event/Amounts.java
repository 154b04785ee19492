package io.evenkeel.internal.event;

import java.math.BigDecimal;
import java.math.RoundingMode;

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
            return rounded(nanos / 1e9, 1) + " s";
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
        return rounded(value, unit == 0 ? 0 : 1) + units[unit];
    }

    /** Avoids {@code String.format}, which would load the JDK's locale data at the end of every program. */
    private static String rounded(double value, int places) {
        return BigDecimal.valueOf(value).setScale(places, RoundingMode.HALF_UP).toPlainString();
    }
}
