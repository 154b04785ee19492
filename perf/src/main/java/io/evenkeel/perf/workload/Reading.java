package io.evenkeel.perf.workload;

import java.io.Serializable;
import java.util.List;

/**
 * A temperature reading, as in the "one billion row challenge": about 400 stations, each with its own climate.
 * Immutable.
 */
public record Reading(String station, double temperature) implements Serializable {

    private static final int STATIONS = 413;
    private static final List<String> SYLLABLES = List.of(
            "ba", "lo", "ni", "São", "ter", "ko", "wick", "ras", "ú", "mar", "del", "ing", "ya", "port", "é", "gu");

    /** Returns the reading for a row number. */
    static Reading of(long row) {
        long mixed = Mixing.mix(row);
        int station = (int) Mixing.below(mixed, STATIONS);
        double bell = 0;
        for (int i = 1; i <= 4; i++) {
            bell += Mixing.unit(Mixing.mix(mixed + i)) - 0.5;
        }
        double mean = 30 - 45 * Mixing.unit(Mixing.mix(station));
        return new Reading(name(station), Math.round((mean + bell * 17) * 10) / 10.0);
    }

    /** Returns a name of 4 to about 20 letters, not all ASCII; some names have two words. */
    private static String name(int station) {
        StringBuilder name = new StringBuilder();
        long mixed = Mixing.mix(station * 31L);
        for (int i = 0; i < 2 + (mixed & 3); i++) {
            name.append(SYLLABLES.get((int) (mixed >>> (8 + 4 * i)) & 15));
        }
        name.setCharAt(0, Character.toUpperCase(name.charAt(0)));
        return name.append(station % 7 == 0 ? " " : "")
                .append((char) ('a' + station % 26))
                .append((char) ('a' + station / 26))
                .toString();
    }
}
