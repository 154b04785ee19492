package io.evenkeel.internal.format.text;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.format.scan.IsoTimes;
import io.evenkeel.internal.format.scan.PlainNumbers;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Parses dates and timestamps by a simple pattern, as epoch numbers, or in a detected notation. Confined to one thread. */
final class TimeParser implements ByteParser {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /** Later epoch seconds may be beyond the years of local times. */
    private static final long MAX_SECONDS = 1L << 48;

    private final Class<?> type;
    private final @Nullable LogicalType words;
    private final DateOrder order;
    private final TimeFormats times;
    private final @Nullable TimePattern pattern;
    private final TimeFields fields = new TimeFields();

    TimeParser(Class<?> type, ValueSpelling spelling) {
        this.type = type;
        this.words = LogicalType.of(type).orElse(null);
        this.order = spelling.order();
        this.times = spelling.times();
        this.pattern = times.patternOf(type);
    }

    @Override
    public boolean parse(byte[] bytes, int start, int length, long[] first, long[] second, int position) {
        if (pattern == null
                && (type == Instant.class || type == LocalDateTime.class)
                && IsoTimes.timestamp(type == Instant.class, bytes, start, length, first, second, position)) {
            return true;
        }
        Object value = value(bytes, start, length);
        if (value == null || words == null) {
            return false;
        }
        second[position] = words.second(value); // For a type of one word, the arrays may be the same.
        first[position] = words.first(value);
        return true;
    }

    @Override
    public @Nullable Object value(byte[] bytes, int start, int length) {
        if (length <= 0) {
            return null;
        }
        fields.reset(bytes, start, length);
        if (pattern != null) {
            SimplePattern simple = pattern.simple();
            return simple != null && fields.scan(simple) ? converted() : null;
        } else if (!fields.scan(order)) {
            return ofEpoch(bytes, start, length);
        } else if (type == LocalDate.class) {
            return fields.offset() == null && fields.local().toLocalTime().equals(LocalTime.MIDNIGHT)
                    ? converted()
                    : null;
        }
        boolean needsZone = (type == LocalDateTime.class) == (fields.offset() != null);
        return needsZone && times.zone() == null ? null : converted();
    }

    private @Nullable Object converted() {
        ZoneOffset offset = fields.offset();
        return times.as(type, offset == null ? fields.local() : fields.local().atZone(offset))
                .orElse(null);
    }

    private @Nullable Object ofEpoch(byte[] bytes, int start, int length) {
        ChronoUnit unit = times.epochUnit();
        long count = PlainNumbers.whole(bytes, start, length);
        if (unit == null
                || type == LocalDate.class
                || count == PlainNumbers.NO_WHOLE
                || Math.abs(count) / (NANOS_PER_SECOND / unit.getDuration().toNanos()) > MAX_SECONDS) {
            return null;
        }
        Instant time = Instant.EPOCH.plus(count, unit);
        return type == Instant.class
                ? time
                : times.as(type, time.atZone(times.zoneOrUtc())).orElse(null);
    }
}
