package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.DecimalWords;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.format.scan.WordParser;
import io.evenkeel.internal.vector.Words;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.UUID;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.UUIDLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/** Converts plain Parquet values to the words of logical types. They agree with {@link Decodings}, which handles the rest. Stateless. */
final class WordDecodings {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long SECONDS_PER_DAY = 86_400;

    private WordDecodings() {}

    /** Returns the conversion of a column that is readable as a class, or null if there is none. */
    static @Nullable WordParser of(Class<?> wanted, PrimitiveType column) {
        LogicalTypeAnnotation meaning = column.getLogicalTypeAnnotation();
        PrimitiveTypeName physical = column.getPrimitiveTypeName();
        boolean isTimestamp = wanted == Instant.class || wanted == LocalDateTime.class;
        if (wanted == LocalDate.class && meaning instanceof DateLogicalTypeAnnotation) {
            return WordDecodings::date;
        } else if (wanted == UUID.class && meaning instanceof UUIDLogicalTypeAnnotation) {
            return WordDecodings::uuid;
        } else if (wanted == BigDecimal.class && meaning instanceof DecimalLogicalTypeAnnotation decimal) {
            return decimal(column, decimal.getScale());
        } else if (isTimestamp && physical == PrimitiveTypeName.INT96 && meaning == null) {
            return wanted == Instant.class ? WordDecodings::int96 : local(WordDecodings::int96);
        } else if (isTimestamp && meaning instanceof TimestampLogicalTypeAnnotation timestamp) {
            WordParser instants = instants(timestamp.getUnit());
            return wanted == Instant.class ? instants : local(instants);
        }
        return null;
    }

    private static boolean date(byte[] bytes, int start, int length, long[] days, long[] unused, int at) {
        days[at] = (int) Words.get(bytes, start);
        return length == Integer.BYTES;
    }

    private static boolean uuid(byte[] bytes, int start, int length, long[] high, long[] low, int at) {
        high[at] = Long.reverseBytes(Words.get(bytes, start));
        low[at] = Long.reverseBytes(Words.get(bytes, start + Long.BYTES));
        return length == 2 * Long.BYTES;
    }

    /** Each unit has its own lambda, so that the JIT divides by a constant. */
    private static WordParser instants(TimeUnit unit) {
        return switch (unit) {
            case MILLIS ->
                (bytes, start, length, seconds, nanos, at) ->
                        split(Words.get(bytes, start), 1_000, seconds, nanos, at) && length == Long.BYTES;
            case MICROS ->
                (bytes, start, length, seconds, nanos, at) ->
                        split(Words.get(bytes, start), 1_000_000, seconds, nanos, at) && length == Long.BYTES;
            case NANOS ->
                (bytes, start, length, seconds, nanos, at) ->
                        split(Words.get(bytes, start), NANOS_PER_SECOND, seconds, nanos, at) && length == Long.BYTES;
        };
    }

    private static boolean split(long count, long perSecond, long[] seconds, long[] nanos, int at) {
        long second = Math.floorDiv(count, perSecond);
        seconds[at] = second;
        nanos[at] = (count - second * perSecond) * (NANOS_PER_SECOND / perSecond);
        return true;
    }

    private static boolean int96(byte[] bytes, int start, int length, long[] seconds, long[] nanos, int at) {
        split(Words.get(bytes, start), NANOS_PER_SECOND, seconds, nanos, at);
        seconds[at] +=
                ((int) Words.get(bytes, start + Long.BYTES) - TimeDecodings.JULIAN_DAY_OF_EPOCH) * SECONDS_PER_DAY;
        return length == Long.BYTES + Integer.BYTES;
    }

    /** Returns the conversion to the date and time that instants have in UTC. */
    private static WordParser local(WordParser instants) {
        return (bytes, start, length, first, second, at) -> {
            boolean isParsed = instants.parse(bytes, start, length, first, second, at);
            long day = Math.floorDiv(first[at], SECONDS_PER_DAY);
            second[at] += (first[at] - day * SECONDS_PER_DAY) * NANOS_PER_SECOND;
            first[at] = day;
            return isParsed;
        };
    }

    /** Returns a conversion that leaves the values whose first word is below a bound to the general decoding. */
    static WordParser from(long bound, WordParser parser) {
        return (bytes, start, length, first, second, at) ->
                parser.parse(bytes, start, length, first, second, at) && first[at] >= bound;
    }

    /** Returns the conversion of a decimal column to a scale, or null if there is none. */
    static @Nullable WordParser decimal(PrimitiveType column, int scale) {
        int digits = ((DecimalLogicalTypeAnnotation) column.getLogicalTypeAnnotation()).getScale();
        if (!DecimalWords.storesWide(digits, scale)) {
            return null;
        }
        PrimitiveTypeName physical = column.getPrimitiveTypeName();
        return new Decimals(physical == PrimitiveTypeName.INT32 || physical == PrimitiveTypeName.INT64, digits, scale);
    }

    /** Reads integers of up to 128 bits, which have some digits after the point. */
    private record Decimals(boolean isLittleEndian, int digits, int scale) implements WordParser {

        /** The usual values have at most eight bytes, and keep their small scale. */
        @Override
        public int parseAll(Slices slices, int from, int to, long[] unscaled, long[] scales, int at) {
            byte[] bytes = slices.bytes();
            int[] starts = slices.starts();
            int[] lengths = slices.lengths();
            int row = from;
            for (int end = digits == scale && scale <= DecimalWords.MAX_PLAIN_SCALE ? to : from; row < end; row++) {
                int length = lengths[row];
                long value = leading(Words.get(bytes, starts[row]), length);
                if (length < 1
                        || length > Long.BYTES
                        || value > DecimalWords.MAX_UNSCALED
                        || value < -DecimalWords.MAX_UNSCALED) {
                    break;
                }
                unscaled[at + row] = value;
                scales[at + row] = scale;
            }
            return WordParser.super.parseAll(slices, row, to, unscaled, scales, at);
        }

        /** Returns the signed value of a number of up to eight bytes, or the high word of a longer one. */
        private long leading(long word, int length) {
            int unused = -Byte.SIZE * length; // a shift counts modulo 64
            return (isLittleEndian ? word << unused : Long.reverseBytes(word)) >> unused;
        }

        @Override
        public boolean parse(byte[] bytes, int start, int length, long[] unscaled, long[] scales, int at) {
            if (length < 1 || length > 2 * Long.BYTES) {
                return false;
            }
            long leading = leading(Words.get(bytes, start), length);
            long high = length > Long.BYTES ? leading : leading >> (Long.SIZE - 1);
            long low = length > Long.BYTES ? Long.reverseBytes(Words.get(bytes, start + length - Long.BYTES)) : leading;
            return DecimalWords.store(high, low, digits, scale, unscaled, scales, at);
        }
    }
}
