package io.evenkeel.internal.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Converts rows to instances of a row class. Columns are matched as {@link RecordColumns} does it. Thread-safe. */
public final class RecordConverter<R> implements SerializableFunction<Row, R> {

    private static final long serialVersionUID = 1;

    private static final int MAX_BINDINGS = 1_000;

    private static final ClassValue<RecordConverter<?>> SHARED = new ClassValue<>() {
        @Override
        protected RecordConverter<?> computeValue(Class<?> type) {
            return new RecordConverter<>(type);
        }
    };

    private final Class<R> type;
    private transient volatile @Nullable Map<Pairing, Binding> bindings;

    /** That of the last top-level row. Threads may race. */
    private transient @Nullable Binding last;

    private record Pairing(ValueType.Row target, Schema source) {}

    /**
     * @param columns the index of each property's column
     * @param unchanged for each property, the class of the values that need no conversion
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    private record Binding(Schema source, RowClass rowClass, int[] columns, Class<?>[] unchanged) {}

    /** Rejects a class whose instances cannot be created. */
    private RecordConverter(Class<R> type) {
        RowClass.of(type).requireCreatable();
        this.type = type;
    }

    /** Returns the converter that all callers share, so that columns are matched once per schema. */
    @SuppressWarnings("unchecked") // each converter is stored under its class
    public static <R> RecordConverter<R> of(Class<R> type) {
        return (RecordConverter<R>) SHARED.get(type);
    }

    @Override
    public R apply(Row row) {
        Binding binding = last;
        if (binding == null || !binding.source().equals(row.schema())) {
            binding = binding(new Pairing(new ValueType.Row(type, Map.of()), row.schema()));
            last = binding;
        }
        return type.cast(record(row, binding));
    }

    private Object record(Row row, Binding binding) {
        List<Property> properties = binding.rowClass().properties();
        @Nullable Object[] values = new Object[properties.size()];
        for (int i = 0; i < values.length; i++) {
            Object value = row.get(binding.columns()[i]);
            values[i] = value != null && value.getClass() == binding.unchanged()[i]
                    ? value
                    : stored(value, properties.get(i).type(), properties.get(i));
        }
        try {
            return binding.rowClass().create(values);
        } catch (RowCreationException e) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, e.reason(), e);
        }
    }

    private Binding binding(Pairing pairing) {
        Map<Pairing, Binding> known = bindings;
        if (known == null || known.size() > MAX_BINDINGS) {
            known = new ConcurrentHashMap<>();
            bindings = known;
        }
        return known.computeIfAbsent(pairing, RecordConverter::bind);
    }

    private static Binding bind(Pairing pairing) {
        RowClass rowClass = pairing.target().rowClass();
        try {
            return new Binding(
                    pairing.source(),
                    rowClass,
                    RecordColumns.of(rowClass).find(pairing.source().names()),
                    rowClass.properties().stream()
                            .map(property -> property.type().javaClass())
                            .map(stored -> stored.isArray() ? Void.class : Primitives.box(stored))
                            .toArray(Class<?>[]::new));
        } catch (IllegalArgumentException e) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, "the row has " + e.getMessage(), e);
        }
    }

    private @Nullable Object stored(@Nullable Object value, ValueType target, Property property) {
        if (value == null) {
            if (target.javaClass().isPrimitive()) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the column of " + property + " is null; " + RecordColumns.boxedTypeAdvice(target.javaClass()));
            }
            return null;
        } else if (target instanceof ValueType.Row nested && value instanceof Row row) {
            return record(row, binding(new Pairing(nested, row.schema())));
        } else if (target instanceof ValueType.ListOf list && value instanceof List<?> elements) {
            return elements.stream()
                    .map(element -> stored(element, list.element(), property))
                    .toList();
        } else if (target instanceof ValueType.MapOf map && value instanceof Map<?, ?> entries) {
            Map<@Nullable Object, @Nullable Object> converted = new LinkedHashMap<>();
            entries.forEach((key, mapped) ->
                    converted.put(stored(key, map.key(), property), stored(mapped, map.value(), property)));
            if (converted.size() != entries.size()) {
                throw mismatch(value, property);
            }
            return Collections.unmodifiableMap(converted);
        } else if (target.javaClass().isInstance(value)) {
            return value instanceof byte[] bytes ? bytes.clone() : value;
        }
        Class<?> boxed = Primitives.box(target.javaClass());
        return ScalarConversions.convert(value, boxed).orElseThrow(() -> mismatch(value, property));
    }

    private static EngineException mismatch(Object value, Property property) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                property + " has the type " + property.typeName() + ", which can't hold '" + RowText.of(value) + "' ("
                        + value.getClass().getSimpleName() + ")");
    }
}
