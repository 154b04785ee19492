package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.exec.project.StringKernels.DECLINED;

import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.exec.project.StringKernels.Kernel;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.Words;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * The JDK's parsers on ASCII, for years of four digits: of ISO 8601 with seconds, and of a {@link TimeLayout}. They
 * decline any other string. Stateless.
 */
final class TimeParsers {
    private static final int NANO_DIGITS = 9;
    private static final long DAY_SECONDS = 86_400;
    private static final int MAX_OFFSET_HOURS = 17;

    /** A 0 stands for any digit. */
    private static final byte[] SHAPE = "0000-00-00T00:00:00".getBytes(StandardCharsets.US_ASCII);

    private static final int DATE_LENGTH = "0000-00-00".length();
    private static final int OFFSET_LENGTH = "+00:00".length();

    private static final Set<String> WITH_OFFSET = Set.of("OffsetDateTime.parse", "ZonedDateTime.parse");

    /** One word of a parsed timestamp. */
    enum Field {
        EPOCH_SECOND,
        NANO_OF_SECOND,
        EPOCH_DAY,
        NANO_OF_DAY,
        HOUR
    }

    private TimeParsers() {}

    /**
     * Returns the call that takes the string: the given one, or the parser of its receiver if vectors cannot hold that.
     */
    static Expression parserOf(Expression call) {
        return call.operands().size() == 1
                        && call.operands().get(0) instanceof Expression inner
                        && WITH_OFFSET.contains(inner.name())
                ? inner
                : call;
    }

    /** Returns a kernel for each word of the result; none if the call is no such parser. */
    static List<Kernel> of(Expression call) {
        List<Kernel> kernels = ofIso(call);
        Expression parser = parserOf(call);
        if (kernels.isEmpty() || parser.operands().size() == 1) {
            return kernels;
        } else if (parser.operands().get(1) instanceof Value.Captured constant
                && constant.object() instanceof DateTimeFormatter formatter) {
            return isIso(formatter, parser.type())
                    ? kernels
                    : TimeLayout.of(formatter, parser.type())
                            .map(layout -> kernels.stream().map(layout::before).toList())
                            .orElse(List.of());
        }
        return List.of();
    }

    static boolean isIso(DateTimeFormatter formatter, Class<?> type) {
        if (type == LocalDate.class) {
            return formatter.equals(DateTimeFormatter.ISO_LOCAL_DATE) || formatter.equals(DateTimeFormatter.ISO_DATE);
        }
        return formatter.equals(DateTimeFormatter.ISO_DATE_TIME)
                || formatter.equals(
                        type == LocalDateTime.class
                                ? DateTimeFormatter.ISO_LOCAL_DATE_TIME
                                : DateTimeFormatter.ISO_OFFSET_DATE_TIME);
    }

    private static List<Kernel> ofIso(Expression call) {
        Method getter = parserOf(call).equals(call) ? null : call.method();
        return switch (getter == null ? call.name() : getter.getName()) {
            case "LocalDate.parse" -> List.of((bytes, start, end, first, second) -> parseDate(bytes, start, end));
            case "LocalDateTime.parse" -> kernels(false, Field.EPOCH_DAY, Field.NANO_OF_DAY);
            case "Instant.parse", "toInstant" -> kernels(true, Field.EPOCH_SECOND, Field.NANO_OF_SECOND);
            case "toLocalDateTime" -> kernels(true, Field.EPOCH_DAY, Field.NANO_OF_DAY);
            case "toLocalDate" -> kernels(true, Field.EPOCH_DAY);
            case "toEpochSecond" -> kernels(true, Field.EPOCH_SECOND);
            case "getHour" -> kernels(true, Field.HOUR);
            default -> List.of();
        };
    }

    private static List<Kernel> kernels(boolean hasOffset, Field... fields) {
        return Arrays.stream(fields)
                .<Kernel>map(field -> (bytes, start, end, first, second) -> parse(bytes, start, end, hasOffset, field))
                .toList();
    }

    static long parseDate(byte[] bytes, int start, int end) {
        return end - start == DATE_LENGTH ? epochDay(bytes, start) : DECLINED;
    }

    /** Returns the offset of a timestamp that has been parsed with one. */
    static ZoneOffset offset(byte[] bytes, int end) {
        return bytes[end - 1] == 'Z'
                ? ZoneOffset.UTC
                : ZoneOffset.ofTotalSeconds((int) offsetSeconds(bytes, end - OFFSET_LENGTH));
    }

    static long parse(byte[] bytes, int start, int end, boolean hasOffset, Field field) {
        if (end - start < SHAPE.length) {
            return DECLINED;
        }
        int localEnd = !hasOffset ? end : bytes[end - 1] == 'Z' ? end - 1 : end - OFFSET_LENGTH;
        long offset = end - localEnd == OFFSET_LENGTH ? offsetSeconds(bytes, localEnd) : 0;
        long nanos = nanos(bytes, start + SHAPE.length, localEnd);
        long second = secondOfDay(bytes, start);
        // These two are second words, and the kernel of the first one has validated the date.
        long day = field == Field.NANO_OF_SECOND || field == Field.NANO_OF_DAY ? 0 : epochDay(bytes, start);
        if (offset == DECLINED || nanos < 0 || second < 0 || day == DECLINED) {
            return DECLINED;
        }
        return switch (field) {
            case EPOCH_SECOND -> day * DAY_SECONDS + second - offset;
            case NANO_OF_SECOND -> nanos;
            case EPOCH_DAY -> day;
            case NANO_OF_DAY -> second * DecimalWords.powerOfTen(NANO_DIGITS) + nanos;
            case HOUR -> second / 3_600;
        };
    }

    /**
     * Tests the eight characters from an index on. The sum has a high bit where one differs by more than 9, or a
     * separator at all.
     */
    private static boolean hasShape(byte[] bytes, int start, int index) {
        long shape = Words.get(SHAPE, index);
        long digits = Words.zeros(shape ^ ('0' * Words.ONES)) >>> (Byte.SIZE - 1);
        return (((Words.get(bytes, start + index) ^ shape) + ~Words.HIGH_BITS - 9 * digits) & Words.HIGH_BITS) == 0;
    }

    private static int twoDigits(byte[] bytes, int at) {
        return 10 * (bytes[at] - '0') + bytes[at + 1] - '0';
    }

    private static long epochDay(byte[] bytes, int start) {
        if (!hasShape(bytes, start, 0) || !hasShape(bytes, start, DATE_LENGTH - Long.BYTES)) {
            return DECLINED;
        }
        try {
            int year = 100 * twoDigits(bytes, start) + twoDigits(bytes, start + 2);
            return LocalDate.of(year, twoDigits(bytes, start + 5), twoDigits(bytes, start + 8))
                    .toEpochDay();
        } catch (DateTimeException e) {
            return DECLINED;
        }
    }

    /** Returns -1 for an invalid time. */
    private static int secondOfDay(byte[] bytes, int start) {
        int hour = twoDigits(bytes, start + 11);
        int minute = twoDigits(bytes, start + 14);
        int second = twoDigits(bytes, start + 17);
        return bytes[start + DATE_LENGTH] == 'T'
                        && hasShape(bytes, start, DATE_LENGTH + 1)
                        && hour < 24
                        && minute < 60
                        && second < 60
                ? (hour * 60 + minute) * 60 + second
                : -1;
    }

    /** Parses a fraction with its point, or nothing. Returns a negative number for anything else. */
    private static long nanos(byte[] bytes, int start, int end) {
        int digits = end - start - 1;
        if (digits < 1 || digits > NANO_DIGITS || bytes[start] != '.') {
            return start == end ? 0 : -1;
        }
        return ParseKernels.digits(bytes, start + 1, digits) * DecimalWords.powerOfTen(NANO_DIGITS - digits);
    }

    private static long offsetSeconds(byte[] bytes, int start) {
        int sign = bytes[start] == '+' ? 1 : bytes[start] == '-' ? -1 : 0;
        long hours = ParseKernels.digits(bytes, start + 1, 2);
        long minutes = ParseKernels.digits(bytes, start + 4, 2);
        return sign != 0
                        && bytes[start + 3] == ':'
                        && (hours | minutes) >= 0
                        && hours <= MAX_OFFSET_HOURS
                        && minutes < 60
                ? sign * (hours * 60 + minutes) * 60
                : DECLINED;
    }
}
