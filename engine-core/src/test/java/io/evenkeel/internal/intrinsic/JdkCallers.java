package io.evenkeel.internal.intrinsic;

import java.nio.CharBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** Calls every overload that has an intrinsic, among wide values, unfinished objects, branches and handlers. */
@SuppressWarnings("StringSplitter") // it is the subject
public final class JdkCallers implements BiFunction<Integer, String, Object> {

    static final int CALLS = 21;

    private static final Pattern DIGITS = Pattern.compile("\\d+");
    private static final DateTimeFormatter LOG = DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss Z", Locale.US);

    private static final class Base {
        final String text;

        Base(long ignored, String text) {
            this.text = text;
        }

        Base(String text) {
            this(1L, text.replaceAll("\\d", "#"));
        }
    }

    @Override
    public Object apply(Integer call, String text) {
        long wide = call;
        double wider = wide / 2.0;
        return switch (call) {
            case 0 -> List.of(text.split("\\s+"));
            case 1 -> List.of(wide, wider, List.of(text.split("[-:]", call + 1)));
            case 2 -> text.matches("\\d+.*") ? wide : wider;
            case 3 -> new Base(text).text;
            case 4 -> new Base(wide, wide > 0 ? text.replaceFirst("(\\d)", "<$1>") : text.replaceAll("a", "b")).text;
            case 5 -> String.format("%s-%04d", text, wide);
            case 6 -> String.format(Locale.ROOT, "%5s|%d", text, text.length()) + "%-3s.".formatted(text);
            case 7 -> Instant.parse(text);
            case 8 -> LocalDate.parse(text);
            case 9 -> LocalDateTime.parse(text);
            case 10 -> OffsetDateTime.parse(text);
            case 11 -> ZonedDateTime.parse(text, LOG);
            case 12 -> LocalDate.parse(text, DateTimeFormatter.ofPattern("dd.MM.yyyy", Locale.ROOT));
            case 13 -> LocalDate.parse(text).format(DateTimeFormatter.ofPattern("yyyy/MM"));
            case 14 -> DateTimeFormatter.ISO_WEEK_DATE.format(LocalDateTime.parse(text));
            case 15 -> ZoneId.of(text);
            case 16 -> DateTimeFormatter.ofPattern("yyyy").equals(DateTimeFormatter.ofPattern("yyyy"));
            case 17 -> text.replaceAll("\\d", "$1");
            case 18 -> String.format("%d", new Object[] {text});
            case 19 ->
                List.of(
                        List.of(DIGITS.split(text)),
                        List.of(DIGITS.split(CharBuffer.wrap(text), 2)),
                        DIGITS.splitAsStream(text).toList());
            default -> dateOrParts(text);
        };
    }

    private static Object dateOrParts(String text) {
        try {
            return LocalDate.parse(text);
        } catch (RuntimeException e) {
            return List.of(text.split("\\W", -1));
        }
    }
}
