package io.evenkeel.internal.codec;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The implementations of {@link LogicalType}. */
final class LogicalTypes {

    static final LogicalType OFFSET_DATE_TIME = new OfOffsetDateTime();

    /** The types that {@link SessionCodecs} encode. The order of their words is that of their values. */
    static final List<LogicalType> WITHOUT_STORED_ENCODING =
            List.of(new OfYear(), new OfYearMonth(), new OfMonthDay(), new OfTime(), OFFSET_DATE_TIME);

    static final List<LogicalType> BUILT_IN = Stream.concat(
                    Stream.of(
                            new OfDate(),
                            new OfDateTime(),
                            new OfInstant(),
                            new OfDuration(),
                            new OfUuid(),
                            new OfDecimal()),
                    WITHOUT_STORED_ENCODING.stream())
            .toList();

    private LogicalTypes() {}

    /** The day since 1970-01-01. */
    private static final class OfDate extends LogicalType {

        private static final long FIRST_LISTED_DAY = -(1 << 14);

        /** A constant table of the dates from 1925 to 2104, because computing one takes several divisions. It is built on first use. */
        private static final class Table {
            private static final LocalDate[] DATES = dates();

            private static LocalDate[] dates() {
                LocalDate[] dates = new LocalDate[1 << 16];
                dates[0] = LocalDate.ofEpochDay(FIRST_LISTED_DAY);
                for (int i = 1; i < dates.length; i++) {
                    dates[i] = dates[i - 1].plusDays(1);
                }
                return dates;
            }
        }

        OfDate() {
            super(LocalDate.class, long.class);
        }

        static LocalDate date(long day) {
            long index = day - FIRST_LISTED_DAY;
            return index >= 0 && index < Table.DATES.length ? Table.DATES[(int) index] : LocalDate.ofEpochDay(day);
        }

        @Override
        public long first(Object value) {
            return ((LocalDate) value).toEpochDay();
        }

        @Override
        public Object make(long first, long second) {
            return date(first);
        }
    }

    /** The day since 1970-01-01, and the nanosecond of the day. */
    private static final class OfDateTime extends LogicalType {

        OfDateTime() {
            super(LocalDateTime.class, long.class, long.class);
        }

        @Override
        public long first(Object value) {
            return ((LocalDateTime) value).toLocalDate().toEpochDay();
        }

        @Override
        public long second(Object value) {
            return ((LocalDateTime) value).toLocalTime().toNanoOfDay();
        }

        @Override
        public Object make(long first, long second) {
            return LocalDateTime.of(OfDate.date(first), LocalTime.ofNanoOfDay(second));
        }
    }

    /** The second since 1970-01-01T00:00Z, and the nanosecond of that second. */
    private static final class OfInstant extends LogicalType {

        OfInstant() {
            super(Instant.class, long.class, int.class);
        }

        @Override
        public long first(Object value) {
            return ((Instant) value).getEpochSecond();
        }

        @Override
        @SuppressWarnings("JavaInstantGetSecondsGetNano") // the seconds are the first word
        public long second(Object value) {
            return ((Instant) value).getNano();
        }

        @Override
        public Object make(long first, long second) {
            return Instant.ofEpochSecond(first, second);
        }
    }

    /** The seconds, and the nanoseconds that are added to them. */
    private static final class OfDuration extends LogicalType {

        OfDuration() {
            super(Duration.class, long.class, int.class);
        }

        @Override
        public long first(Object value) {
            return ((Duration) value).toSeconds();
        }

        @Override
        public long second(Object value) {
            return ((Duration) value).toNanosPart();
        }

        @Override
        public Object make(long first, long second) {
            return Duration.ofSeconds(first, second);
        }
    }

    /** The year. */
    private static final class OfYear extends LogicalType {
        OfYear() {
            super(Year.class, int.class);
        }

        @Override
        public long first(Object value) {
            return ((Year) value).getValue();
        }

        @Override
        public Object make(long first, long second) {
            return Year.of(Math.toIntExact(first));
        }
    }

    /** The month since January of the year 0. */
    private static final class OfYearMonth extends LogicalType {
        OfYearMonth() {
            super(YearMonth.class, long.class);
        }

        @Override
        public long first(Object value) {
            YearMonth month = (YearMonth) value;
            return 12L * month.getYear() + month.getMonthValue() - 1;
        }

        @Override
        public Object make(long first, long second) {
            return YearMonth.of(Math.toIntExact(Math.floorDiv(first, 12)), Math.floorMod(first, 12) + 1);
        }
    }

    /** The days since January 1 in a leap year. */
    private static final class OfMonthDay extends LogicalType {
        private static final int LEAP_YEAR = 2000;

        OfMonthDay() {
            super(MonthDay.class, int.class);
        }

        @Override
        public long first(Object value) {
            return ((MonthDay) value).atYear(LEAP_YEAR).getDayOfYear() - 1L;
        }

        @Override
        public Object make(long first, long second) {
            return MonthDay.from(LocalDate.ofYearDay(LEAP_YEAR, Math.toIntExact(first + 1)));
        }
    }

    /** The nanosecond of the day. */
    private static final class OfTime extends LogicalType {
        OfTime() {
            super(LocalTime.class, long.class);
        }

        @Override
        public long first(Object value) {
            return ((LocalTime) value).toNanoOfDay();
        }

        @Override
        public Object make(long first, long second) {
            return LocalTime.ofNanoOfDay(first);
        }
    }

    /** The second since 1970-01-01T00:00Z, and the nanosecond of that second followed by the offset. */
    private static final class OfOffsetDateTime extends LogicalType {
        private static final int OFFSET_BITS = 17;
        private static final int MIN_OFFSET = ZoneOffset.MIN.getTotalSeconds();

        OfOffsetDateTime() {
            super(OffsetDateTime.class, long.class, long.class);
        }

        @Override
        public long first(Object value) {
            return ((OffsetDateTime) value).toEpochSecond();
        }

        @Override
        public long second(Object value) {
            OffsetDateTime time = (OffsetDateTime) value;
            return ((long) time.getNano() << OFFSET_BITS) | (time.getOffset().getTotalSeconds() - MIN_OFFSET);
        }

        @Override
        public Object make(long first, long second) {
            int seconds = (int) (second & ((1 << OFFSET_BITS) - 1)) + MIN_OFFSET;
            ZoneOffset offset = seconds == 0 ? ZoneOffset.UTC : ZoneOffset.ofTotalSeconds(seconds);
            return LocalDateTime.ofEpochSecond(first, (int) (second >> OFFSET_BITS), offset)
                    .atOffset(offset);
        }
    }

    /** The most and the least significant bits. */
    private static final class OfUuid extends LogicalType {

        OfUuid() {
            super(UUID.class, long.class, long.class);
        }

        @Override
        public long first(Object value) {
            return ((UUID) value).getMostSignificantBits();
        }

        @Override
        public long second(Object value) {
            return ((UUID) value).getLeastSignificantBits();
        }

        @Override
        public Object make(long first, long second) {
            return new UUID(first, second);
        }

        @Override
        public long hash(long first, long second) {
            return StructuralHash.hash(make(first, second));
        }
    }

    /** The {@link DecimalWords}, so 1.0 and 1.00 differ as they do for {@link BigDecimal#equals}. */
    private static final class OfDecimal extends LogicalType {

        OfDecimal() {
            super(BigDecimal.class, long.class, int.class);
        }

        @Override
        public boolean hasOverflow() {
            return true;
        }

        @Override
        public boolean fits(Object value) {
            return value.getClass() == BigDecimal.class && DecimalWords.fits((BigDecimal) value);
        }

        @Override
        public long first(Object value) {
            return DecimalWords.unscaledOf((BigDecimal) value);
        }

        @Override
        public long second(Object value) {
            return DecimalWords.scaleWordOf((BigDecimal) value);
        }

        @Override
        public Object make(long first, long second) {
            assert DecimalWords.canonicalScaleWord(first, second) == second : "the words are not canonical";
            return DecimalWords.toDecimal(first, second);
        }

        @Override
        public int encodedLength() {
            return Integer.BYTES + 2;
        }
    }

    /** The ordinal. */
    static final class OfEnum extends LogicalType {

        private final Object[] constants;
        private final long[] hashes;
        private final int encodedLength;

        OfEnum(Class<?> type) {
            super(type, int.class);
            this.constants = type.getEnumConstants();
            this.hashes =
                    Arrays.stream(constants).mapToLong(StructuralHash::hash).toArray();
            this.encodedLength = Arrays.stream(constants)
                    .mapToInt(constant -> 1 + ((Enum<?>) constant).name().length())
                    .max()
                    .orElseThrow();
        }

        @Override
        public boolean accepts(@Nullable Object value) {
            return type().isInstance(value);
        }

        @Override
        @SuppressWarnings("EnumOrdinal") // valid within a session, whose processes have the same classes
        public long first(Object value) {
            return ((Enum<?>) value).ordinal();
        }

        @Override
        public Object make(long first, long second) {
            return constants[(int) first];
        }

        @Override
        public long hash(long first, long second) {
            return hashes[(int) first];
        }

        @Override
        public int encodedLength() {
            return encodedLength;
        }
    }
}
