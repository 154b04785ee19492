package io.evenkeel.internal.format.text;

import static java.util.Map.entry;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the offset that the zone name in a timestamp stands for. {@code DateTimeFormatter} takes any zone that has the name
 * (Bougainville for {@code BST}), and ignores whether it is the name of standard or daylight saving time. Thread-safe.
 */
final class ZoneNames {

    /** The hours of the names in RFC 822, which other zones share, and of two that the JDK keeps for zones that have left them. */
    private static final Map<String, Integer> CONVENTIONAL = Map.ofEntries(
            entry("GMT", 0),
            entry("UTC", 0),
            entry("EST", -5),
            entry("EDT", -4),
            entry("CST", -6),
            entry("CDT", -5),
            entry("MST", -7),
            entry("MDT", -6),
            entry("PST", -8),
            entry("PDT", -7),
            entry("EET", 2),
            entry("WAT", 1));

    private static final Pattern NON_LETTERS = Pattern.compile("[^A-Z]+");
    private static final Map<ZoneId, List<Name>> NAMES = new ConcurrentHashMap<>();

    /** The short and long names in use, each with its zones, grouped by offset. */
    private static final Map<String, Map<ZoneOffset, List<Name>>> IN_USE = namesInUse();

    private static final List<String> LONG_NAMES = IN_USE.keySet().stream()
            .filter(name -> name.contains(" "))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();

    /** A name in upper case. */
    private record Name(String text, ZoneId zone, boolean isDaylight) {

        ZonedDateTime at(LocalDateTime local) {
            ZoneRules rules = zone.getRules();
            for (ZoneOffset offset : rules.getValidOffsets(local)) {
                if (rules.isDaylightSavings(local.toInstant(offset)) == isDaylight) {
                    return ZonedDateTime.ofStrict(local, offset, zone);
                }
            }
            int standard =
                    rules.getStandardOffset(local.atZone(zone).toInstant()).getTotalSeconds();
            return local.atZone(ZoneOffset.ofTotalSeconds(standard + (isDaylight ? 3600 : 0)));
        }
    }

    private ZoneNames() {}

    /**
     * Returns the time that a text stands for; empty if its zone name is ambiguous.
     *
     * @param parsed the zone that {@code DateTimeFormatter} found
     * @param preferred the zone that is meant if it has the name
     */
    static Optional<ZonedDateTime> resolve(
            String text, LocalDateTime local, ZoneId parsed, @Nullable ZoneId preferred) {
        String name = nameIn(text.toUpperCase(Locale.ROOT), parsed);
        if (name == null) {
            return Optional.of(local.atZone(parsed));
        }
        Integer hours = CONVENTIONAL.get(name);
        boolean isUniversal = hours != null && hours == 0;
        Optional<Name> own = preferred == null || isUniversal ? Optional.empty() : find(name, preferred);
        if (own.isPresent()) {
            return Optional.of(own.get().at(local));
        } else if (hours != null) {
            ZoneOffset offset = ZoneOffset.ofHours(hours);
            return Optional.of(ZonedDateTime.ofLocal(
                    local, parsed.getRules().isValidOffset(local, offset) ? parsed : offset, offset));
        }
        Map<ZoneOffset, List<Name>> meanings = IN_USE.getOrDefault(name, Map.of());
        if (meanings.size() > 1 && !name.contains(" ")) {
            return Optional.empty();
        }
        // A long name has several offsets only where the JDK keeps it for a zone that has left it.
        return meanings.values().stream()
                .max(Comparator.comparingInt(List::size))
                .map(names -> names.stream()
                        .filter(each -> each.zone().equals(parsed))
                        .findFirst()
                        .orElse(names.get(0)))
                .or(() -> find(name, parsed))
                .map(found -> found.at(local));
    }

    /** Returns null if the text has an id, an offset or a generic name such as {@code PT}, all of which are parsed correctly. */
    private static @Nullable String nameIn(String text, ZoneId parsed) {
        String id = parsed.getId().toUpperCase(Locale.ROOT);
        if (NON_LETTERS.matcher(id).find() && text.contains(id)) {
            return null;
        }
        Stream<String> longNames = text.contains(" TIME") ? LONG_NAMES.stream().filter(text::contains) : Stream.empty();
        return longNames
                .findFirst()
                .or(() -> NON_LETTERS
                        .splitAsStream(text)
                        .filter(word ->
                                IN_USE.containsKey(word) || find(word, parsed).isPresent())
                        .findFirst())
                .orElse(null);
    }

    private static Optional<Name> find(String text, ZoneId zone) {
        return names(zone).stream().filter(name -> name.text().equals(text)).findFirst();
    }

    private static List<Name> names(ZoneId zone) {
        return NAMES.computeIfAbsent(zone, unused -> {
            List<Name> names = new ArrayList<>();
            for (int style : List.of(TimeZone.SHORT, TimeZone.LONG)) {
                names.add(name(zone, false, style));
                names.add(name(zone, true, style));
            }
            return List.copyOf(names);
        });
    }

    private static Name name(ZoneId zone, boolean isDaylight, int style) {
        String text = TimeZone.getTimeZone(zone).getDisplayName(isDaylight, style, Locale.US);
        return new Name(text.toUpperCase(Locale.ROOT), zone, isDaylight);
    }

    private static Map<String, Map<ZoneOffset, List<Name>>> namesInUse() {
        Instant january = Instant.parse("2025-01-15T00:00:00Z");
        Map<String, Map<ZoneOffset, List<Name>>> found = new HashMap<>();
        for (String id : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
            ZoneId zone = ZoneId.of(id);
            for (Instant time : List.of(january, january.plus(Duration.ofDays(182)))) {
                for (int style : List.of(TimeZone.SHORT, TimeZone.LONG)) {
                    Name name = name(zone, zone.getRules().isDaylightSavings(time), style);
                    found.computeIfAbsent(name.text(), unused -> new HashMap<>())
                            .computeIfAbsent(zone.getRules().getOffset(time), unused -> new ArrayList<>())
                            .add(name);
                }
            }
        }
        found.keySet().removeIf(name -> name.contains(":"));
        return found;
    }
}
