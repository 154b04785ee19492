package io.evenkeel.internal.exec.window;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;

/** The start or the end of a frame, relative to the current row. Negative offsets precede it. Immutable. */
public sealed interface FrameBound extends Serializable {
    String describe();

    /** The first row of the partition as a start, and the last as an end. */
    record Unbounded() implements FrameBound {
        @Override
        public String describe() {
            return "unbounded";
        }
    }

    /** The row at a distance in positions. */
    record Position(long offset) implements FrameBound {
        @Override
        public String describe() {
            return "row " + offset;
        }

        /** Returns the first row of the frame of a row in a partition of {@code count} rows, or the first row after it. */
        long edge(long position, long count, boolean isEnd) {
            long bounded = Math.max(-count, Math.min(count, offset));
            return Math.max(0, Math.min(count, position + bounded + (isEnd ? 1 : 0)));
        }
    }

    /** The peers of the current row. */
    record Peers() implements FrameBound {
        @Override
        public String describe() {
            return "peers";
        }
    }

    /** The rows whose sort key, which is one field, is at a distance from that of the current row. */
    sealed interface Distance extends FrameBound {
        /**
         * Returns the sign of {@code to - from - offset}.
         *
         * @throws EngineException if the offset does not apply to values of this class
         */
        int compare(Object from, Object to);

        /** Returns the same distance in the opposite direction. */
        Distance negated();
    }

    /** A distance between numbers, or between dates in days. */
    final class NumberDistance implements Distance {
        private static final long serialVersionUID = 1L;

        private final BigDecimal offset;
        private final double approximate;
        private final long whole;
        private final boolean isWhole;

        public NumberDistance(BigDecimal offset) {
            this.offset = offset;
            this.approximate = offset.doubleValue();
            this.whole = offset.longValue();
            this.isWhole = BigDecimal.valueOf(whole).compareTo(offset) == 0;
        }

        @Override
        public String describe() {
            return "range " + offset.toPlainString();
        }

        @Override
        public int compare(Object from, Object to) {
            if (from instanceof Long || from instanceof Integer || from instanceof Short || from instanceof Byte) {
                return compareLongs(((Number) from).longValue(), ((Number) to).longValue());
            } else if (from instanceof LocalDate date) {
                return compareLongs(date.toEpochDay(), ((LocalDate) to).toEpochDay());
            } else if (from instanceof Double || from instanceof Float) {
                return compareDoubles(((Number) from).doubleValue(), ((Number) to).doubleValue());
            } else if (from instanceof BigDecimal decimal) {
                return ((BigDecimal) to).compareTo(decimal.add(offset));
            } else if (from instanceof BigInteger integer) {
                return new BigDecimal(((BigInteger) to).subtract(integer)).compareTo(offset);
            }
            throw unsupported("a number", "numbers or dates", from);
        }

        @Override
        public Distance negated() {
            return new NumberDistance(offset.negate());
        }

        int compareLongs(long from, long to) {
            long difference = to - from;
            boolean overflows = ((to ^ from) & (to ^ difference)) < 0;
            return isWhole && !overflows
                    ? Long.compare(difference, whole)
                    : BigDecimal.valueOf(to).subtract(BigDecimal.valueOf(from)).compareTo(offset);
        }

        /** Adding 0.0 turns -0.0 into 0.0. */
        private int compareDoubles(double from, double to) {
            return Double.compare(to + 0.0, from + approximate + 0.0);
        }
    }

    /** A distance between points in time. */
    record TimeDistance(Duration offset) implements Distance {

        private static final long NANOS_PER_SECOND = 1_000_000_000;

        @Override
        public String describe() {
            return "range " + offset;
        }

        @Override
        @SuppressWarnings("JavaLocalDateTimeGetNano") // the seconds are in the epoch second
        public int compare(Object from, Object to) {
            if (from instanceof Instant start && to instanceof Instant end) {
                return compareDistance(
                        end.getEpochSecond() - start.getEpochSecond(), (long) end.getNano() - start.getNano());
            } else if (from instanceof LocalDateTime start && to instanceof LocalDateTime end) {
                return compareDistance(
                        end.toEpochSecond(ZoneOffset.UTC) - start.toEpochSecond(ZoneOffset.UTC),
                        (long) end.getNano() - start.getNano());
            } else if (from instanceof LocalDate start && to instanceof LocalDate end) {
                return Duration.ofDays(end.toEpochDay() - start.toEpochDay()).compareTo(offset);
            }
            return Duration.between(time(from), time(to)).compareTo(offset);
        }

        /** Does the same, given the differences of the seconds and of the nanoseconds. */
        int compareDistance(long seconds, long nanos) {
            return compareTo(offset, seconds, nanos);
        }

        /** Compares such a difference with any duration. */
        static int compareTo(Duration duration, long seconds, long nanos) {
            long whole = seconds + Math.floorDiv(nanos, NANOS_PER_SECOND);
            return whole == duration.toSeconds()
                    ? Long.compare(Math.floorMod(nanos, NANOS_PER_SECOND), duration.toNanosPart())
                    : Long.compare(whole, duration.toSeconds());
        }

        @Override
        public Distance negated() {
            return new TimeDistance(offset.negated());
        }

        private static Temporal time(Object value) {
            if (value instanceof LocalDate date) {
                return date.atStartOfDay();
            } else if (value instanceof Temporal time && time.isSupported(ChronoUnit.NANOS)) {
                return time;
            }
            throw unsupported("a duration", "java.time dates or times", value);
        }
    }

    private static EngineException unsupported(String offset, String needed, Object value) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "a range frame whose offset is " + offset + " needs an order by " + needed + ", not by "
                        + value.getClass().getName());
    }
}
