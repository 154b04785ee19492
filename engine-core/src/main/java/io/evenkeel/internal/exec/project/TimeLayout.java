package io.evenkeel.internal.exec.project;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The positions of the fields in a timestamp of fixed width, such as {@code dd/MMM/yyyy:HH:mm:ss Z}. It rearranges such
 * a string into ISO 8601. The layout is read from the description of a formatter, which the JDK does not specify, so a
 * month is accepted only once the formatter has parsed a sample of it to the same result. Immutable once it is created.
 */
final class TimeLayout {
    private static final Pattern PART = Pattern.compile(
            "'([ -&(-~&&\\D]+)'|Value\\((\\w+),(2|4|4,19,EXCEEDS_PAD)\\)|Text\\(MonthOfYear,SHORT\\)|Fraction\\(NanoOfSecond,([1-9]),\\4\\)|Offset\\(\\+HH(:?)MM,'(?:Z|\\+00:?00)'\\)");

    private static final String ZEROS = "0000-00-00T00:00:00.000000000+00:00";
    private static final int MONTH = 5;
    private static final int DATE_END = 10;
    private static final int FRACTION = 20;
    private static final int OFFSET = 29;
    private static final Map<String, Integer> PLACES = Map.of(
            "Year",
            0,
            "YearOfEra",
            0,
            "MonthOfYear",
            MONTH,
            "DayOfMonth",
            8,
            "HourOfDay",
            11,
            "MinuteOfHour",
            14,
            "SecondOfMinute",
            17);

    private static final int MAX_LENGTH = 64;
    private static final int NAME_LENGTH = 3;

    /** Where the letters of a month's name go, after the timestamp. */
    private static final int NAME = ZEROS.length();

    private final byte[] blank = Arrays.copyOf(ZEROS.getBytes(StandardCharsets.US_ASCII), NAME + NAME_LENGTH);
    private final int isoLength;

    /** For each character its place in ISO 8601, or its complement if it is a literal. */
    private final int[] places = new int[MAX_LENGTH];

    private final BitSet filled = new BitSet();
    private final int[] monthNames = new int[Month.values().length];
    private int length;

    private TimeLayout(Class<?> type) {
        this.isoLength = type == LocalDate.class ? DATE_END : type == LocalDateTime.class ? OFFSET : NAME;
    }

    /**
     * Returns the layout of the strings that a formatter parses to a date, a local timestamp or one with an offset;
     * empty if it has none.
     */
    static Optional<TimeLayout> of(DateTimeFormatter formatter, Class<?> type) {
        TimeLayout layout = new TimeLayout(type);
        boolean isPlain = formatter.getZone() == null
                && formatter.getChronology() == null
                && formatter.getResolverFields() == null;
        return isPlain && layout.addParts(formatter.toString()) && layout.agreesWith(formatter)
                ? Optional.of(layout)
                : Optional.empty();
    }

    private boolean addParts(String description) {
        Matcher part = PART.matcher(description);
        for (int at = 0; at < description.length(); at = part.end()) {
            if (!part.region(at, description.length()).lookingAt() || !add(part)) {
                return false;
            }
        }
        return filled.get(isoLength, NAME).isEmpty() && filled.get(MONTH) != filled.get(NAME);
    }

    private boolean add(Matcher part) {
        if (part.group(1) != null) {
            return part.group(1).chars().allMatch(literal -> add(~literal));
        } else if (part.group(2) != null) {
            int place = PLACES.getOrDefault(part.group(2), -1);
            int width = part.group(3).charAt(0) - '0';
            return place >= 0 && width == (place == 0 ? 4 : 2) && addField(place, width);
        } else if (part.group(4) != null) {
            return addField(FRACTION, Integer.parseInt(part.group(4)));
        } else if (part.group(5) != null) {
            return addField(OFFSET, 3 + part.group(5).length()) && addField(OFFSET + 4, 2);
        }
        return addField(NAME, NAME_LENGTH);
    }

    private boolean add(int place) {
        if (length == MAX_LENGTH) {
            return false;
        }
        places[length++] = place;
        return true;
    }

    private boolean addField(int place, int width) {
        boolean isNew = !filled.get(place);
        filled.set(place, place + width);
        return isNew && IntStream.range(place, place + width).allMatch(this::add);
    }

    /** Learns the names of the months. One of another length is left to the formatter. */
    private boolean agreesWith(DateTimeFormatter formatter) {
        Arrays.fill(monthNames, -1);
        byte[] iso = blank.clone();
        boolean hasSample = false;
        for (Month month : Month.values()) {
            String sample = formatter.format(
                    OffsetDateTime.of(1987, month.getValue(), 23, 14, 56, 41, 123_456_789, ZoneOffset.of("-03:30")));
            byte[] bytes = sample.getBytes(StandardCharsets.UTF_8);
            if (scatter(bytes, 0, bytes.length, iso)) {
                monthNames[month.getValue() - 1] = name(iso);
                hasSample = true;
                if (!resolve(iso) || !isResultOf(formatter, sample, iso)) {
                    return false;
                }
            }
        }
        return hasSample;
    }

    private boolean isResultOf(DateTimeFormatter formatter, String sample, byte[] iso) {
        String text = new String(iso, 0, isoLength, StandardCharsets.US_ASCII);
        try {
            return switch (isoLength) {
                case DATE_END -> LocalDate.parse(sample, formatter).equals(LocalDate.parse(text));
                case OFFSET -> LocalDateTime.parse(sample, formatter).equals(LocalDateTime.parse(text));
                default -> OffsetDateTime.parse(sample, formatter).equals(OffsetDateTime.parse(text));
            };
        } catch (DateTimeException e) {
            return false;
        }
    }

    /** Returns a kernel of one thread for such strings, given the one for ISO 8601, which validates the fields. */
    StringKernels.Kernel before(StringKernels.Kernel parser) {
        byte[] iso = blank.clone();
        return (bytes, start, end, first, second) -> scatter(bytes, start, end, iso) && resolve(iso)
                ? parser.apply(iso, 0, isoLength, 0, 0)
                : StringKernels.DECLINED;
    }

    /** Returns a new array that begins with {@link #isoLength} characters of ISO 8601; null for a string of another layout. */
    byte @Nullable [] toIso(byte[] string) {
        byte[] iso = blank.clone();
        return scatter(string, 0, string.length, iso) && resolve(iso) ? iso : null;
    }

    int isoLength() {
        return isoLength;
    }

    private boolean scatter(byte[] bytes, int start, int end, byte[] iso) {
        boolean matches = end - start == length;
        for (int i = 0; i < length && matches; i++) {
            if (places[i] >= 0) {
                iso[places[i]] = bytes[start + i];
            } else {
                matches = bytes[start + i] == ~places[i];
            }
        }
        return matches;
    }

    private static int name(byte[] iso) {
        return (iso[NAME] & 0xFF) << 16 | (iso[NAME + 1] & 0xFF) << 8 | (iso[NAME + 2] & 0xFF);
    }

    /** Writes the number of a named month. Returns false for the years before 1000, since an era has no year 0. */
    private boolean resolve(byte[] iso) {
        if (filled.get(NAME)) {
            int name = name(iso);
            int month = monthNames.length;
            while (month > 0 && monthNames[month - 1] != name) {
                month--;
            }
            iso[MONTH] = (byte) ('0' + month / 10);
            iso[MONTH + 1] = (byte) ('0' + month % 10);
        }
        return iso[0] != '0';
    }
}
