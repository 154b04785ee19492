package io.evenkeel.internal.parquet;

import io.evenkeel.internal.record.ValueType;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** Describes how a column or group of columns is converted to a value. Immutable. */
interface ColumnReading {

    /** The type of values that are read in their column's natural type. */
    ValueType ANY = new ValueType.Any();

    /** Returns the part of the file schema that is read. */
    Type projection();

    /** Returns a converter that passes each non-null value to a slot. The converter is confined to one thread. */
    Converter converter(Slot slot);

    /** Returns the value to use if the column is null. */
    default @Nullable Object absent() {
        return null;
    }

    /**
     * Determines how a column is read.
     *
     * @param wanted the target type
     * @param place the dotted path of the column
     * @throws BadValueException if the column cannot be converted to that type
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

    /** Reads a column in its natural type. Groups without a logical type become maps of their fields. */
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

    /** Returns the path of a field within a column path. */
    static String below(String place, String name) {
        return place.isEmpty() ? name : place + "." + name;
    }

    /** Returns a column's type in Parquet's notation, for messages. */
    static String shown(Type stored) {
        String text = stored.toString()
                .replace(" columnorder(TYPE_DEFINED_ORDER)", "")
                .replaceAll("\\s+", " ")
                .strip();
        return text.length() > 200 ? text.substring(0, 200) + "…" : text;
    }
}
