package io.evenkeel.internal.parquet;

import io.evenkeel.internal.record.ValueType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.parquet.io.api.Converter;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * Reads a list, by the rules of Parquet's {@code LogicalTypes.md}: a group with a repeated group of one column, which
 * is the element; or, from older writers, a group with the repeated element itself. Immutable.
 *
 * @param isWrapped whether each element is wrapped in a group
 */
record ListReading(GroupType projection, ColumnReading element, boolean isWrapped) implements ColumnReading {

    static ListReading of(ValueType wanted, Type stored, String place) {
        return bind((column, name) -> ColumnReading.of(wanted, column, name), stored, place);
    }

    /** Reads a list, given how the column of its elements is read at a dotted path. */
    static ListReading bind(BiFunction<Type, String, ColumnReading> elements, Type stored, String place) {
        if (!isList(stored)) {
            throw new BadValueException(place, "it is '" + ColumnReading.shown(stored) + "', which is not a list");
        }
        GroupType list = stored.asGroupType();
        Type repeated = list.getType(0);
        String name = place + "[]";
        if (isElement(repeated, list)) {
            ColumnReading element = elements.apply(Columns.required(repeated), name);
            Type read = repeated.isPrimitive()
                    ? repeated
                    : repeated.asGroupType()
                            .withNewFields(element.projection().asGroupType().getFields());
            return new ListReading(list.withNewFields(read), element, false);
        }
        ColumnReading element = elements.apply(repeated.asGroupType().getType(0), name);
        return new ListReading(
                list.withNewFields(repeated.asGroupType().withNewFields(element.projection())), element, true);
    }

    /** Returns the type of a list's elements. */
    static Type elementOf(GroupType list) {
        Type repeated = list.getType(0);
        return isElement(repeated, list)
                ? Columns.required(repeated)
                : repeated.asGroupType().getType(0);
    }

    private static boolean isElement(Type repeated, GroupType list) {
        return repeated.isPrimitive()
                || repeated.asGroupType().getFieldCount() != 1
                || repeated.asGroupType().getType(0).isRepetition(Type.Repetition.REPEATED)
                || repeated.getName().equals("array")
                || repeated.getName().equals(list.getName() + "_tuple");
    }

    /** Returns whether a group is a list. */
    static boolean isList(Type stored) {
        return stored.getLogicalTypeAnnotation() instanceof LogicalTypeAnnotation.ListLogicalTypeAnnotation
                && !stored.isPrimitive()
                && stored.asGroupType().getFieldCount() == 1
                && stored.asGroupType().getType(0).isRepetition(Type.Repetition.REPEATED);
    }

    @Override
    public GroupConverter converter(Slot slot) {
        return new ListConverter(slot);
    }

    /** Assembles one list at a time from its elements. */
    private final class ListConverter extends GroupConverter {

        private final Slot slot;
        private final Converter elements;
        private List<@Nullable Object> list = new ArrayList<>();

        ListConverter(Slot slot) {
            this.slot = slot;
            this.elements = isWrapped
                    ? new GroupValues(List.of(element), wrapped -> list.add(wrapped[0]))
                    : element.converter(value -> list.add(value));
        }

        @Override
        public Converter getConverter(int column) {
            return elements;
        }

        @Override
        public void start() {
            list = new ArrayList<>();
        }

        @Override
        public void end() {
            slot.put(Collections.unmodifiableList(list));
        }
    }
}
