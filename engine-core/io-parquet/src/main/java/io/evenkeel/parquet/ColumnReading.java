package io.evenkeel.parquet;

import io.evenkeel.internal.record.ValueType;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** How a column of a file, or a group of columns, becomes a value. Immutable. */
interface ColumnReading {

    /** The type of values that are read as the file has them. */
    ValueType ANY = new ValueType.Any();

    /** The part of the file's columns that is read for it. */
    Type projection();

    /** Gives each value that is there to a slot; nothing where there is none. The converter is confined to one thread. */
    Converter converter(Slot slot);

    /** What the value is where there is none. */
    default @Nullable Object absent() {
        return null;
    }

    /**
     * Finds how a column is read.
     *
     * @param wanted what it is to become
     * @param place the names on the way to it
     * @throws BadValueException if it can't become that
     */
    static ColumnReading of(ValueType wanted, Type stored, String place) {
        if (stored.isRepetition(Type.Repetition.REPEATED)) {
            return ofRepeated(wanted, stored, place);
        }
        if (wanted instanceof ValueType.Any) {
            return ofAny(stored, place);
        } else if (wanted instanceof ValueType.Row row) {
            return RecordReading.of(row.rowClass(), stored, place);
        } else if (wanted instanceof ValueType.ListOf list) {
            return ListReading.of(list.element(), stored, place);
        } else if (wanted instanceof ValueType.MapOf map) {
            return isStructure(stored) && map.key().javaClass() == String.class
                    ? GroupReading.ofMap(map.value(), stored.asGroupType(), place)
                    : MapReading.of(map.key(), map.value(), stored, place);
        }
        return ScalarReading.of(wanted.javaClass(), stored, place);
    }

    private static ColumnReading ofRepeated(ValueType wanted, Type stored, String place) {
        if (wanted instanceof ValueType.Any) {
            return RepeatedReading.of(wanted, stored, place);
        }
        if (wanted instanceof ValueType.ListOf list) {
            return RepeatedReading.of(list.element(), stored, place);
        }
        throw new BadValueException(
                place,
                "it is '" + shown(stored) + "', which can't be a "
                        + wanted.javaClass().getTypeName() + "; declare the component as a List");
    }

    /** Reads a column as what it is best: groups without a meaning as maps with their columns. */
    private static ColumnReading ofAny(Type stored, String place) {
        if (stored.isPrimitive()) {
            return ScalarReading.ofAny(stored.asPrimitiveType(), place);
        }
        if (ListReading.isList(stored)) {
            return ListReading.of(ANY, stored, place);
        }
        if (MapReading.isMap(stored)) {
            return MapReading.of(ANY, ANY, stored, place);
        }
        if (isStructure(stored)) {
            return GroupReading.ofMap(ANY, stored.asGroupType(), place);
        }
        throw new BadValueException(place, "it is '" + shown(stored) + "', which can't be read");
    }

    private static boolean isStructure(Type stored) {
        return !stored.isPrimitive() && stored.getLogicalTypeAnnotation() == null;
    }

    /** The place of something in a place. */
    static String below(String place, String name) {
        return place.isEmpty() ? name : place + "." + name;
    }

    /** A column's type for messages, in the words of Parquet. */
    static String shown(Type stored) {
        String text = stored.toString()
                .replace(" columnorder(TYPE_DEFINED_ORDER)", "")
                .replaceAll("\\s+", " ")
                .strip();
        return text.length() > 200 ? text.substring(0, 200) + "…" : text;
    }
}
