package io.evenkeel.internal.codec;

import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The codecs of the dates and times that have no stored encoding of their own. They are valid within a session only; files hold
 * such values as the serializer writes them.
 */
@SuppressWarnings("JavaUtilDate") // programs use these classes
final class SessionCodecs {
    /** The codecs by their classes. */
    static final Map<Class<?>, LeafCodec<?>> ALL = Stream.<LeafCodec<?>>concat(
                    LogicalTypes.WITHOUT_STORED_ENCODING.stream().map(words -> new OfWords<>(words.type(), words)),
                    Stream.of(
                            new OfZonedDateTime(),
                            new OfDate<>(Date.class, Date::new),
                            new OfDate<>(java.sql.Date.class, java.sql.Date::new),
                            new OfDate<>(Timestamp.class, Timestamp::new)))
            .collect(Collectors.toUnmodifiableMap(LeafCodec::type, codec -> codec));

    private SessionCodecs() {}

    private static String descriptorOf(Class<?> type) {
        return "session:" + type.getName();
    }

    /** The words of a {@link LogicalType}. */
    private static final class OfWords<T> extends FixedWidthCodec<T> {
        private final LogicalType words;
        private final boolean hasSecond;

        OfWords(Class<T> type, LogicalType words) {
            super(0, type, descriptorOf(type), Long.BYTES * words.words().size());
            this.words = words;
            this.hasSecond = words.words().size() > 1;
        }

        @Override
        public void write(T value, ByteWriter out) {
            Primitives.writeLong(words.first(value), out);
            if (hasSecond) {
                Primitives.writeLong(words.second(value), out);
            }
        }

        @Override
        public T read(ByteReader in) {
            long first = Primitives.readLong(in);
            try {
                return type().cast(words.make(first, hasSecond ? Primitives.readLong(in) : 0));
            } catch (DateTimeException | ArithmeticException e) {
                throw new MalformedEncodingException("not a " + type().getSimpleName() + ": " + e.getMessage());
            }
        }
    }

    /** The time with its offset, then the id of the zone. */
    private static final class OfZonedDateTime extends LeafCodec<ZonedDateTime> {
        private final OfWords<OffsetDateTime> times =
                new OfWords<>(OffsetDateTime.class, LogicalTypes.OFFSET_DATE_TIME);
        private final StringCodec ids = new StringCodec();

        OfZonedDateTime() {
            super(0, ZonedDateTime.class, descriptorOf(ZonedDateTime.class));
        }

        @Override
        public void write(ZonedDateTime value, ByteWriter out) {
            times.write(value.toOffsetDateTime(), out);
            ids.write(value.getZone().getId(), out);
        }

        @Override
        public ZonedDateTime read(ByteReader in) {
            OffsetDateTime time = times.read(in);
            return time.atZoneSameInstant(ZoneId.of(ids.read(in)));
        }

        @Override
        public void skip(ByteReader in) {
            times.skip(in);
            ids.skip(in);
        }
    }

    /** The milliseconds since 1970, and the nanoseconds of a {@link Timestamp}. */
    private static final class OfDate<T extends Date> extends LeafCodec<T> {
        private final LongFunction<T> constructor;

        OfDate(Class<T> type, LongFunction<T> constructor) {
            super(0, type, descriptorOf(type));
            this.constructor = constructor;
        }

        @Override
        public void write(T value, ByteWriter out) {
            out.writeLong(value.getTime());
            if (value instanceof Timestamp time) {
                out.writeInt(time.getNanos());
            }
        }

        @Override
        public T read(ByteReader in) {
            T value = constructor.apply(in.readLong());
            if (value instanceof Timestamp time) {
                time.setNanos(in.readInt());
            }
            return value;
        }

        @Override
        public void skip(ByteReader in) {
            in.skip(type() == Timestamp.class ? Long.BYTES + Integer.BYTES : Long.BYTES);
        }

        /** A date may equal one of another of these classes. */
        @Override
        public boolean canonical() {
            return false;
        }
    }
}
