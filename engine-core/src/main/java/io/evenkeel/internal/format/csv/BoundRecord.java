package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.codegen.RecordFactory;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.format.scan.PlainNumbers;
import io.evenkeel.internal.format.text.ByteParser;
import io.evenkeel.internal.format.text.FieldType;
import io.evenkeel.internal.format.text.UnclearValueException;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads records of one class from rows with one header. Numbers in the usual notation are parsed directly from bytes,
 * other repeated values come from a cache, and the rest is parsed from strings. Confined to one thread.
 */
final class BoundRecord<R> extends CsvRowMapper.Bound<R> {

    /** The total capacity of all columns' caches. */
    private static final int MOST_CACHED = 1 << 19;

    /** The fast path for a component, tried before its field is decoded to a string. */
    private enum Reading {
        WHOLE_NUMBER,
        DECIMAL_NUMBER,
        SEEN_BEFORE,
        /** Mutable, so rows must not share it. */
        ALWAYS_PARSED
    }

    private final Class<R> type;
    private final RowClass rowClass;

    /** Null unless the class is a record that holds the values as they are parsed. */
    private final @Nullable RecordFactory factory;

    private final List<String> names;
    private final int[] places;
    private final Class<?>[] classes;
    private final FieldType[] types;
    private final IntFunction<ValueSpelling> spellings;
    private final ValueSpelling[] componentSpellings;
    private final boolean[] areUsual;
    private final @Nullable ByteParser[] commonParsers;
    private final Reading[] readings;
    private final ValueCache[] caches;

    /** The values of the current row; see {@link RecordFactory#make}. */
    private final long[] wholes;

    private final double[] decimals;
    private final @Nullable Object[] objects;

    @SuppressWarnings("unchecked") // the mapper's rows are of that class
    BoundRecord(RowClass rowClass, List<String> names, int[] places, IntFunction<ValueSpelling> spellings) {
        this.spellings = spellings;
        this.componentSpellings = Arrays.stream(places).mapToObj(spellings).toArray(ValueSpelling[]::new);
        this.type = (Class<R>) rowClass.type();
        this.rowClass = rowClass;
        this.factory = rowClass.isPlainRecord() ? RecordFactory.of(type) : null;
        this.names = names;
        this.places = places;
        this.classes = rowClass.properties().stream()
                .map(property -> property.type().javaClass())
                .toArray(Class<?>[]::new);
        int count = classes.length;
        this.types = new FieldType[count];
        this.areUsual = new boolean[count];
        this.commonParsers = new ByteParser[count];
        this.readings = new Reading[count];
        this.caches = new ValueCache[count];
        ValueCache.Room room = new ValueCache.Room(MOST_CACHED);
        for (int i = 0; i < count; i++) {
            types[i] = FieldType.of(classes[i]).orElseThrow();
            areUsual[i] = componentSpellings[i].isUsual(classes[i]);
            commonParsers[i] = ByteParser.of(classes[i], componentSpellings[i]);
            readings[i] = reading(classes[i]);
            if (readings[i] == Reading.SEEN_BEFORE) {
                caches[i] = new ValueCache(room);
            }
        }
        this.wholes = new long[count];
        this.decimals = new double[count];
        this.objects = new Object[count];
    }

    @Override
    Optional<BoundColumns> columns(CsvParser parser, CsvHeader header) {
        if (List.of(readings).contains(Reading.ALWAYS_PARSED)) {
            return Optional.empty();
        }
        return parser.plainRows(header.own()).map(rows -> new BoundColumns(this, parser, rows, header));
    }

    @Override
    ValueSpelling spelling(int column) {
        return spellings.apply(column);
    }

    @Override
    void checkSkipped(CsvParser parser) {
        for (int i = 0; i < places.length; i++) {
            if (ValueSpelling.isNumber(classes[i])) {
                Columns.checkDecimalMark(parser, places[i], names.get(i), componentSpellings[i]);
            } else if (ValueSpelling.hasDate(classes[i])) {
                Columns.checkDateOrder(parser, places[i], names.get(i), classes[i], componentSpellings[i]);
            }
        }
    }

    int components() {
        return places.length;
    }

    /** Returns the index of a component's field; negative if there is none. */
    int place(int component) {
        return places[component];
    }

    Class<?> type(int component) {
        return classes[component];
    }

    Property property(int component) {
        return rowClass.properties().get(component);
    }

    /** Returns the parser of a component's common values, or null. */
    @Nullable
    ByteParser commonParser(int component) {
        return commonParsers[component];
    }

    /** Returns whether a component's values may be in Java's notation. */
    boolean isUsual(int component) {
        return areUsual[component];
    }

    private static Reading reading(Class<?> component) {
        if (component == int.class || component == long.class || component == short.class || component == byte.class) {
            return Reading.WHOLE_NUMBER;
        }
        return component == double.class
                ? Reading.DECIMAL_NUMBER
                : component == byte[].class ? Reading.ALWAYS_PARSED : Reading.SEEN_BEFORE;
    }

    @Override
    R make(CsvParser parser) throws BadFieldException {
        for (int i = 0; i < readings.length; i++) {
            if (!parser.isPlain(places[i])) {
                put(i, value(i, parser));
            } else if (!isRead(i, parser)) {
                put(i, readAndKeep(i, parser));
            }
        }
        if (factory == null) {
            return create(parser);
        }
        try {
            return type.cast(factory.make(wholes, decimals, objects));
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            throw new BadFieldException(
                    "", parser.excerpt(), "the record's constructor rejected it: " + Thrown.textOf(e));
        }
    }

    private R create(CsvParser parser) throws BadFieldException {
        for (int i = 0; i < classes.length; i++) {
            if (classes[i].isPrimitive()) {
                objects[i] = boxed(classes[i], wholes[i], decimals[i]);
            }
        }
        try {
            return type.cast(rowClass.create(objects));
        } catch (RowCreationException e) {
            throw new BadFieldException("", parser.excerpt(), e.reason());
        }
    }

    private static Object boxed(Class<?> type, long whole, double decimal) {
        if (type == int.class) {
            return (int) whole;
        } else if (type == long.class) {
            return whole;
        } else if (type == double.class) {
            return decimal;
        } else if (type == boolean.class) {
            return whole != 0;
        } else if (type == float.class) {
            return (float) decimal;
        } else if (type == char.class) {
            return (char) whole;
        } else if (type == short.class) {
            return (short) whole;
        }
        return (byte) whole;
    }

    /** Reads a plain field by its fast path and stores the value; returns whether that succeeded. */
    private boolean isRead(int component, CsvParser parser) {
        return switch (readings[component]) {
            case WHOLE_NUMBER -> isWhole(component, parser);
            case DECIMAL_NUMBER -> isDecimal(component, parser);
            case SEEN_BEFORE -> isSeen(component, parser);
            case ALWAYS_PARSED -> false;
        };
    }

    private boolean isWhole(int component, CsvParser parser) {
        long number = parser.whole(places[component]);
        wholes[component] = number;
        Class<?> type = classes[component];
        return number != PlainNumbers.NO_WHOLE
                && (type == long.class
                        || (type == int.class
                                ? number == (int) number
                                : type == short.class ? number == (short) number : number == (byte) number));
    }

    private boolean isDecimal(int component, CsvParser parser) {
        double number = parser.decimal(places[component], areUsual[component]);
        decimals[component] = number;
        return !Double.isNaN(number);
    }

    private boolean isSeen(int component, CsvParser parser) {
        Object value = parser.seen(places[component], caches[component]);
        if (value == null) {
            return false;
        }
        put(component, value);
        return true;
    }

    /** Returns the value of a plain field after a cache miss, and caches it unless bytes were repaired. */
    private @Nullable Object readAndKeep(int component, CsvParser parser) throws BadFieldException {
        long repaired = parser.repaired();
        Object value = value(component, parser);
        if (value != null && readings[component] == Reading.SEEN_BEFORE && parser.repaired() == repaired) {
            caches[component].put(value);
        }
        return value;
    }

    /** Returns the value of a field in any notation. */
    @Nullable
    Object value(int component, CsvParser parser) throws BadFieldException {
        return value(component, Columns.text(parser, places[component], names.get(component)), parser);
    }

    private void put(int component, @Nullable Object value) {
        Class<?> type = classes[component];
        if (!type.isPrimitive()) {
            objects[component] = value;
        } else if (value instanceof Boolean truth) {
            wholes[component] = truth ? 1 : 0;
        } else if (value instanceof Character character) {
            wholes[component] = character;
        } else if (value instanceof Number number && RecordFactory.isDecimal(type)) {
            decimals[component] = number.doubleValue();
        } else if (value instanceof Number number) {
            wholes[component] = number.longValue();
        }
    }

    private @Nullable Object value(int component, @Nullable String text, CsvParser parser) throws BadFieldException {
        FieldType type = types[component];
        if (text == null
                || (parser.isPaddedNullWord(places[component], text) && !FieldType.keepsPadding(classes[component]))) {
            return nothing(component);
        }
        ByteParser common = commonParsers[component];
        Object parsed = common == null ? null : common.value(text);
        if (parsed != null) {
            return parsed;
        }
        if (areUsual[component]) {
            Optional<Object> usual = type.parse(text);
            if (usual.isPresent()) {
                return usual.get();
            }
        }
        Optional<Object> value = spelled(component, text, parser);
        if (value.isPresent()) {
            return value.get();
        }
        if (type.isNothing(text) || parser.isNullWord(text)) {
            return nothing(component);
        }
        throw new BadFieldException(
                names.get(component), text, componentSpellings[component].problem(classes[component], type, text));
    }

    private Optional<Object> spelled(int component, String text, CsvParser parser) {
        if (ValueSpelling.isNumber(classes[component])) {
            parser.checkDecimalMark(places[component], componentSpellings[component], text);
        }
        try {
            return componentSpellings[component].parse(classes[component], types[component], text);
        } catch (UnclearValueException e) {
            throw parser.unclear(names.get(component), text, e);
        }
    }

    private @Nullable Object nothing(int component) throws BadFieldException {
        FieldType type = types[component];
        if (type.primitive()) {
            throw new BadFieldException(
                    names.get(component),
                    "",
                    "it is empty, which a " + type.title() + " can't be; "
                            + RecordColumns.boxedTypeAdvice(classes[component]));
        }
        return null;
    }
}
