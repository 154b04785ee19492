package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.serializers.DefaultSerializers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.InvalidMarkException;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.Deque;
import java.util.DoubleSummaryStatistics;
import java.util.GregorianCalendar;
import java.util.IntSummaryStatistics;
import java.util.LinkedList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Splits JDK objects into parts and rebuilds them through their public methods. Stateless. */
@SuppressWarnings("EnumOrdinal") // the stored numbers of CollectionKind
final class JdkParts {

    private JdkParts() {}

    /** Returns the serializer of a class that holds other objects, or null. */
    @SuppressWarnings("JdkObsolete") // the reversed view of a LinkedList is a LinkedList
    static @Nullable Serializer<?> ofContainer(Class<?> type) {
        if (type == Optional.class) {
            return new PartsSerializer<Optional<?>>(
                    optional -> optional.stream().toArray(),
                    parts -> Arrays.stream(parts).findFirst());
        }
        if (Map.Entry.class.isAssignableFrom(type)) {
            return ofEntry(type);
        }
        if (Deque.class.isAssignableFrom(type) && type.getSimpleName().startsWith("ReverseOrder")) {
            return new PartsSerializer<Deque<?>>(
                    Deque::toArray,
                    parts -> List.class.isAssignableFrom(type)
                            ? new LinkedList<>(Arrays.asList(parts))
                            : new ArrayDeque<>(Arrays.asList(parts)));
        }
        if (JdkCollections.descriptor(type) != null && !JdkCollections.isWrapper(type)) {
            return Map.class.isAssignableFrom(type) ? ofMap() : ofCollection(List.class.isAssignableFrom(type));
        }
        if (!JdkCollections.isView(type) || Queue.class.isAssignableFrom(type)) {
            return null;
        }
        if (SortedSet.class.isAssignableFrom(type)) {
            return new PartsSerializer<SortedSet<Object>>(
                    set -> new Object[] {new TreeSet<>(set)}, parts -> sortedSet(parts[0]));
        }
        return Collection.class.isAssignableFrom(type) && !Set.class.isAssignableFrom(type) ? ofCollection(true) : null;
    }

    @SuppressWarnings("unchecked") // as it was written
    private static SortedSet<Object> sortedSet(Object part) {
        return (SortedSet<Object>) part;
    }

    private static Serializer<?> ofCollection(boolean isList) {
        return new PartsSerializer<Collection<?>>(
                values -> new Object[] {CollectionKind.of(values).ordinal(), values.toArray(new Object[0])}, parts -> {
                    CollectionKind kind = CollectionKind.withNumber((Integer) parts[0]);
                    return isList ? kind.list((Object[]) parts[1]) : kind.set((Object[]) parts[1]);
                });
    }

    private static Serializer<?> ofMap() {
        return new PartsSerializer<Map<?, ?>>(
                map -> new Object[] {
                    CollectionKind.of(map).ordinal(),
                    map.keySet().toArray(),
                    map.values().toArray()
                },
                parts -> CollectionKind.withNumber((Integer) parts[0]).map((Object[]) parts[1], (Object[]) parts[2]));
    }

    /** The entry of a map is detached from it. */
    private static Serializer<?> ofEntry(Class<?> type) {
        Function<Object[], Map.Entry<?, ?>> build;
        if (type == Map.entry(0, 0).getClass()) {
            build = parts -> Map.entry(parts[0], parts[1]);
        } else if (type == AbstractMap.SimpleImmutableEntry.class) {
            build = parts -> new AbstractMap.SimpleImmutableEntry<>(parts[0], parts[1]);
        } else {
            build = parts -> new AbstractMap.SimpleEntry<>(parts[0], parts[1]);
        }
        return new PartsSerializer<Map.Entry<?, ?>>(entry -> new Object[] {entry.getKey(), entry.getValue()}, build);
    }

    /** Returns the serializer of a class that holds only numbers and strings, or null. */
    static @Nullable Serializer<?> ofValue(Class<?> type) {
        if (type == Timestamp.class) {
            return new DefaultSerializers.TimestampSerializer();
        }
        if (type == ZonedDateTime.class) { // Kryo drops the offset, which disambiguates the times in an overlap
            return new PartsSerializer<ZonedDateTime>(
                    time -> new Object[] {time.toInstant(), time.getZone().getId()},
                    parts -> ZonedDateTime.ofInstant((Instant) parts[0], ZoneId.of((String) parts[1])));
        }
        if (type == Path.of("").getClass()) {
            return new PartsSerializer<Path>(
                    path -> new Object[] {path.toString()}, parts -> Path.of((String) parts[0]));
        }
        if (ByteBuffer.class.isAssignableFrom(type)) {
            return new PartsSerializer<>(JdkParts::splitBuffer, JdkParts::buildBuffer);
        }
        return ofStatistics(type);
    }

    /** Returns whether the calendar is fully described by its time, its week rules and the ID of its zone. */
    static boolean isPlainCalendar(GregorianCalendar calendar) {
        TimeZone zone = calendar.getTimeZone();
        return calendar.isLenient()
                && IntStream.range(0, Calendar.FIELD_COUNT).allMatch(calendar::isSet)
                && TimeZone.getTimeZone(zone.getID()).equals(zone);
    }

    @SuppressWarnings("JavaUtilDate") // the calendar offers nothing else
    static Serializer<?> ofPlainCalendar() {
        return new PartsSerializer<GregorianCalendar>(
                calendar -> new Object[] {
                    calendar.getTimeZone().getID(),
                    calendar.getGregorianChange().getTime(),
                    calendar.getFirstDayOfWeek(),
                    calendar.getMinimalDaysInFirstWeek(),
                    calendar.getTimeInMillis()
                },
                parts -> {
                    GregorianCalendar calendar = new GregorianCalendar(TimeZone.getTimeZone((String) parts[0]));
                    calendar.setGregorianChange(new Date((Long) parts[1]));
                    calendar.setFirstDayOfWeek((Integer) parts[2]);
                    calendar.setMinimalDaysInFirstWeek((Integer) parts[3]);
                    calendar.clear();
                    calendar.setTimeInMillis((Long) parts[4]);
                    return calendar;
                });
    }

    private static @Nullable Serializer<?> ofStatistics(Class<?> type) {
        if (type == IntSummaryStatistics.class) {
            return new PartsSerializer<IntSummaryStatistics>(
                    all -> new Object[] {all.getCount(), all.getMin(), all.getMax(), all.getSum()},
                    parts -> new IntSummaryStatistics(
                            (Long) parts[0], (Integer) parts[1], (Integer) parts[2], (Long) parts[3]));
        }
        if (type == LongSummaryStatistics.class) {
            return new PartsSerializer<LongSummaryStatistics>(
                    all -> new Object[] {all.getCount(), all.getMin(), all.getMax(), all.getSum()},
                    parts -> new LongSummaryStatistics(
                            (Long) parts[0], (Long) parts[1], (Long) parts[2], (Long) parts[3]));
        }
        if (type == DoubleSummaryStatistics.class) {
            return new PartsSerializer<DoubleSummaryStatistics>(
                    all -> new Object[] {all.getCount(), all.getMin(), all.getMax(), all.getSum()},
                    parts ->
                            doubleStatistics((Long) parts[0], (Double) parts[1], (Double) parts[2], (Double) parts[3]));
        }
        return null;
    }

    /** The constructor rejects the sum of both infinities, which is NaN although no number was. */
    private static DoubleSummaryStatistics doubleStatistics(long count, double min, double max, double sum) {
        if (!Double.isNaN(sum) || Double.isNaN(min)) {
            return new DoubleSummaryStatistics(count, min, max, sum);
        }
        DoubleSummaryStatistics all = new DoubleSummaryStatistics(count - 1, min, max, Double.POSITIVE_INFINITY);
        all.combine(new DoubleSummaryStatistics(1, min, max, Double.NEGATIVE_INFINITY));
        return all;
    }

    private static Object[] splitBuffer(ByteBuffer buffer) {
        byte[] content = new byte[buffer.capacity()];
        buffer.duplicate().clear().get(content);
        int mark;
        try {
            mark = buffer.duplicate().reset().position();
        } catch (InvalidMarkException e) {
            mark = -1;
        }
        boolean bigEndian = buffer.order().equals(ByteOrder.BIG_ENDIAN);
        return new Object[] {
            content, mark, buffer.position(), buffer.limit(), bigEndian, buffer.isReadOnly(), buffer.isDirect()
        };
    }

    private static ByteBuffer buildBuffer(Object[] parts) {
        byte[] content = (byte[]) parts[0];
        ByteBuffer buffer =
                (Boolean) parts[6] ? ByteBuffer.allocateDirect(content.length).put(content) : ByteBuffer.wrap(content);
        if ((Integer) parts[1] >= 0) {
            buffer.position((Integer) parts[1]).mark();
        }
        buffer.position((Integer) parts[2]).limit((Integer) parts[3]);
        return ((Boolean) parts[5] ? buffer.asReadOnlyBuffer() : buffer)
                .order((Boolean) parts[4] ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
    }
}
