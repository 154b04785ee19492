package io.evenkeel.internal.format.jdbc;

import java.sql.Date;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.TimeZone;

/** Converts the dates and times of {@code java.sql}, which use the Julian calendar before 15 October 1582. Stateless. */
final class LegacyTimes {

    static final LocalDate FIRST_GREGORIAN_DAY = LocalDate.of(1582, 10, 15);

    private static final Instant YEAR_1583 = Instant.parse("1583-01-01T00:00:00Z");

    /** The milliseconds of the timestamps that PostgreSQL's driver returns for infinities. */
    private static final long INFINITY = 9_223_372_036_825_200_000L;

    private static final long NEGATIVE_INFINITY = -9_223_372_036_832_400_000L;

    private LegacyTimes() {}

    /** Returns whether a {@link Date} can represent a day. It lacks the days that 1582 skipped, and loses the era. */
    static boolean isRepresentable(LocalDate day) {
        return Date.valueOf(day).toLocalDate().equals(day);
    }

    /** Returns whether a {@link Timestamp} can represent a time. It also lacks those that the JVM's time zone skips. */
    static boolean isRepresentable(LocalDateTime time) {
        return Timestamp.valueOf(time).toLocalDateTime().equals(time);
    }

    /** Returns whether {@link Date#toLocalDate()}, which ignores the era, returns the day of a date. */
    static boolean isInCommonEra(Date date) {
        return Math.abs((double) Date.valueOf(date.toLocalDate()).getTime() - date.getTime()) < 2 * 86_400_000.0;
    }

    static boolean isInfinite(java.util.Date time) {
        @SuppressWarnings("JavaUtilDate") // the driver's class
        long millis = time.getTime();
        return millis >= INFINITY || millis <= NEGATIVE_INFINITY;
    }

    static boolean isBefore1583(Timestamp timestamp) {
        return timestamp.toInstant().isBefore(YEAR_1583);
    }

    /** Returns what a timestamp means to PostgreSQL's driver, which keeps the calendar date instead of the instant. */
    static OffsetDateTime inPostgres(Timestamp timestamp) {
        if (isInfinite(timestamp)) {
            return timestamp.getTime() > 0 ? OffsetDateTime.MAX : OffsetDateTime.MIN;
        }
        OffsetDateTime moment = timestamp.toInstant().atOffset(ZoneOffset.UTC);
        if (!isBefore1583(timestamp)) {
            return moment;
        }
        Calendar julian = new GregorianCalendar(TimeZone.getTimeZone("UTC"));
        julian.setTimeInMillis(timestamp.getTime());
        int year = julian.get(Calendar.YEAR);
        return LocalDate.of(julian.get(Calendar.ERA) == GregorianCalendar.BC ? 1 - year : year, 1, 1)
                .plusMonths(julian.get(Calendar.MONTH))
                .plusDays(julian.get(Calendar.DAY_OF_MONTH) - 1L)
                .atTime(moment.toOffsetTime());
    }

    /** Returns whether a driver has moved a local time forward because the JVM's time zone or calendar skips it. */
    static boolean isMoved(Timestamp given, LocalDateTime exact) {
        return exact.getYear() >= 1 && !given.toLocalDateTime().equals(exact) && given.equals(Timestamp.valueOf(exact));
    }

    /** Returns the class of {@code java.time} whose text stands for a value of a legacy class. */
    static Class<?> localClassOf(Class<?> legacy) {
        return legacy == Date.class
                ? LocalDate.class
                : legacy == java.sql.Time.class ? LocalTime.class : LocalDateTime.class;
    }
}
