package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.ComponentAt;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Row;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the key by which a partitioned output is shuffled. Any key will do that is equal for two rows exactly if their
 * directories are. If it is the partition values themselves, rows in columns are shuffled without being created. Stateless.
 */
final class PartitionKeys {

    /** The classes whose unequal values have different directories. */
    private static final Set<Class<?>> NAMED_UNIQUELY = Set.of(
            String.class,
            LocalDate.class,
            int.class,
            Integer.class,
            long.class,
            Long.class,
            boolean.class,
            Boolean.class);

    private PartitionKeys() {}

    /** Returns the function that selects the partition columns of a record, a bean or a row; empty if the key has to be the directory. */
    static Optional<SerializableFunction<?, ?>> of(RowClass type, List<String> columns) {
        if (type.schema().isEmpty() && !RecordShape.isPlain(type.type()) && !RecordShape.isPlainBean(type.type())) {
            return Optional.empty();
        }
        List<String> names = type.properties().stream().map(Property::column).toList();
        SerializableFunction<Object, ?> key = null;
        for (String column : columns) {
            int index = names.indexOf(column);
            Property property = index < 0 ? null : type.properties().get(index);
            if (property == null
                    || !NAMED_UNIQUELY.contains(property.mapping().declaredClass())
                    || !property.hasPlainGetter()) {
                return Optional.empty();
            }
            SerializableFunction<Object, ?> value = type.schema().isPresent()
                    ? columnOf(column)
                    : new ComponentAt(type.type(), RecordShape.of(type.type()).indexOf(property.fieldName()), column);
            key = key == null ? value : new Projections.ToPair<>(key, value);
        }
        return Optional.ofNullable(key);
    }

    @SuppressWarnings("NullAway") // a key may be null
    private static SerializableFunction<Object, Object> columnOf(String name) {
        return row -> ((Row) row).get(name);
    }
}
