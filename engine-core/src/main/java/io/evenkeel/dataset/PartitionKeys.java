package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.ComponentAt;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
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

    /** Returns the function that selects the partition columns of a record; empty if the key has to be the directory. */
    static Optional<SerializableFunction<?, ?>> of(RowClass type, List<String> columns) {
        if (!type.type().isRecord() || !RecordShape.isPlain(type.type())) {
            return Optional.empty();
        }
        List<String> names = type.properties().stream().map(Property::column).toList();
        List<RecordShape.Component> components = RecordShape.of(type.type()).components();
        SerializableFunction<Object, ?> key = null;
        for (String column : columns) {
            int index = names.indexOf(column);
            if (index < 0
                    || names.size() != components.size()
                    || !NAMED_UNIQUELY.contains(components.get(index).type())
                    || !type.properties().get(index).hasPlainAccessors()) {
                return Optional.empty();
            }
            key = key == null ? new ComponentAt(index) : new Projections.ToPair<>(key, new ComponentAt(index));
        }
        return Optional.ofNullable(key);
    }
}
