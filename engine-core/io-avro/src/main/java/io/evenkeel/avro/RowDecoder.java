package io.evenkeel.avro;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.text.ValueOrder;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.internal.record.ValueType;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.avro.Resolver;
import org.apache.avro.Schema;
import org.apache.avro.io.Decoder;
import org.jspecify.annotations.Nullable;

/** Decodes a record, at any depth, into the properties of a row class. Immutable. */
final class RowDecoder {

    private final RowClass type;
    private final List<Property> properties;
    private final @Nullable Object[] partitionValues;
    private final RecordDecoder fields;

    /**
     * Matches names as for records if {@code isLoose}, and otherwise exactly. Partition columns have precedence over
     * fields.
     */
    RowDecoder(
            RowClass type,
            boolean isLoose,
            Resolver.RecordAdjust record,
            List<PathColumn> path,
            int position,
            Resolution resolution) {
        this.type = type;
        this.properties = type.properties();
        this.partitionValues = new Object[properties.size()];
        List<String> names = names(record.reader, path);
        int[] places = places(type, isLoose, names);
        Map<String, RecordDecoder.Target> targets = new HashMap<>();
        for (int i = 0; i < places.length; i++) {
            Property property = properties.get(i);
            if (places[i] >= 0) {
                String name = names.get(places[i]);
                Optional<PathColumn> fixed =
                        path.stream().filter(each -> each.name().equals(name)).findFirst();
                if (fixed.isPresent()) {
                    partitionValues[i] = partitionValue(fixed.get(), property.type());
                } else {
                    int below = resolution.field(position, property.column());
                    targets.put(name, new RecordDecoder.Target(i, property.type(), below));
                }
            } else if (property.type().javaClass().isPrimitive()) {
                throw new FieldException("", "it has " + RecordColumns.of(type).missing(i, names));
            }
        }
        this.fields = new RecordDecoder(record, targets, resolution);
    }

    /** Returns the names of a record's fields, and then those of the partition columns. */
    static List<String> names(Schema record, List<PathColumn> path) {
        return Stream.concat(
                        record.getFields().stream().map(Schema.Field::name),
                        path.stream().map(PathColumn::name))
                .distinct()
                .toList();
    }

    private static int[] places(RowClass type, boolean isLoose, List<String> names) {
        RecordColumns components = RecordColumns.of(type);
        try {
            return isLoose
                    ? components.findPresent(names)
                    : components.names().stream().mapToInt(names::indexOf).toArray();
        } catch (IllegalArgumentException e) {
            throw new FieldException("", "it has " + e.getMessage());
        }
    }

    private static @Nullable Object partitionValue(PathColumn column, ValueType wanted) {
        String text = column.value();
        if (text == null || wanted instanceof ValueType.Any) {
            return text;
        }
        return ValueOrder.TextReading.USUAL
                .read(wanted.javaClass(), text)
                .orElseThrow(() -> new FieldException(
                        column.name(),
                        "its path has '" + text + "', which can't be a "
                                + wanted.javaClass().getTypeName()));
    }

    /** Returns the value of each property in the next record. */
    @Nullable
    Object[] values(Decoder in) throws IOException {
        @Nullable Object[] values = partitionValues.clone();
        fields.read(in, values);
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null && properties.get(i).type().javaClass().isPrimitive()) {
                throw new FieldException(
                        properties.get(i).column(),
                        "it is null; "
                                + RecordColumns.boxedTypeAdvice(
                                        properties.get(i).type().javaClass()));
            }
        }
        return values;
    }

    /** Returns the next record as a row. */
    Object create(Decoder in) throws IOException {
        try {
            return type.create(values(in));
        } catch (RowCreationException e) {
            throw new FieldException("", e.reason());
        }
    }
}
