package io.evenkeel.internal.format.text;

import java.time.Month;
import java.time.format.TextStyle;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The full and abbreviated month names in European languages. Stateless. */
final class MonthNames {

    private static final List<String> LANGUAGES =
            List.of("en", "de", "fr", "es", "it", "pt", "nl", "sv", "da", "nb", "fi", "pl", "cs", "tr");

    private static final List<TextStyle> STYLES =
            List.of(TextStyle.FULL, TextStyle.SHORT, TextStyle.FULL_STANDALONE, TextStyle.SHORT_STANDALONE);

    private static final Map<String, Set<Month>> MONTHS = months();

    private MonthNames() {}

    private static Map<String, Set<Month>> months() {
        Map<String, Set<Month>> months = new HashMap<>();
        for (String language : LANGUAGES) {
            for (Month month : Month.values()) {
                for (TextStyle style : STYLES) {
                    months.computeIfAbsent(
                                    key(month.getDisplayName(style, Locale.forLanguageTag(language))),
                                    name -> EnumSet.noneOf(Month.class))
                            .add(month);
                }
            }
        }
        return Map.copyOf(months);
    }

    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT).replace(".", "");
    }

    /** Returns the month of a name; empty if it is unknown, or means different months in two languages. */
    static Optional<Month> find(String name) {
        Set<Month> found = MONTHS.getOrDefault(key(name), Set.of());
        return found.size() == 1 ? Optional.of(found.iterator().next()) : Optional.empty();
    }
}
