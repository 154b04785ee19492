package io.evenkeel.dataset;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.FieldAggregators;
import io.evenkeel.aggregate.GroupColumn;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.SqlKeys;
import io.evenkeel.internal.exec.aggregate.GroupKeys;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.lambda.FieldType;
import io.evenkeel.internal.lambda.SerializedLambdas;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.record.ObservedType;
import io.evenkeel.internal.record.PulledRows;
import io.evenkeel.internal.record.RowProducer;
import io.evenkeel.internal.record.RowText;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.TableLayout;
import io.evenkeel.internal.record.TextTable;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans a pivot. An ordinary aggregation by key and pivot value computes the cells, so it prunes columns, combines on the map side
 * and spills. One job finds the pivot values and the column types in the cells, unless the values are listed and the functions
 * show the types. A second shuffle, of at most one cell for each column and key, builds the rows. Stateless.
 */
final class Pivot {

    /** As Spark's {@code spark.sql.pivotMaxValues}. */
    private static final int MAX_VALUES = 10_000;

    private Pivot() {}

    /** @param given the pivot values that become columns; null for all that occur */
    @SuppressWarnings("NullAway") // a key may be null
    static <T> Dataset<Row> of(
            Dataset<T> rows,
            SerializableFunction<? super T, ?> key,
            SerializableFunction<? super T, ?> column,
            @Nullable List<?> given,
            Aggregator<? super T, ?> aggregator) {
        CallSite site = rows.checked("pivot", key);
        rows.checked("pivot", (Serializable) List.of(column, aggregator));
        List<GroupColumn<?, ?>> parts = List.of(FieldAggregators.key(key), FieldAggregators.key(column), aggregator);
        // Unlike the fields of a record, the sides of a pair are shuffled in columns of their actual types.
        Dataset<Pair<Object, Pair<Object, Object>>> cells = new Dataset<>(
                rows.session,
                new GroupedColumns(rows.session, site, rows.node, parts)
                        .plan(of -> row -> Pair.of(of.first(row), Pair.of(of.second(row), of.third(row)))));
        boolean findsValues = given == null;
        Survey all = new Survey(findsValues);
        if (findsValues || !all.addDeclared(key, column, aggregator.finish())) {
            cells = RowConversions.readTwice(cells, site);
            cells.answersOf(
                            site,
                            PartitionAction.ofAnyPartitions(
                                    (part, task) -> new Survey(findsValues).examples(new PulledRows<>(part))))
                    .forEach(all::add);
        }
        if (all.values.size() > MAX_VALUES) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": the pivot column has more than " + MAX_VALUES + " distinct values; list the wanted ones");
        }
        List<@Nullable Object> values = given == null ? all.sortedValues() : all.checked(given, site);
        List<Schema.Column> columns =
                new ArrayList<>(all.keys.schema(nameOf(key)).columns());
        Map<@Nullable Object, Integer> indexes = new HashMap<>();
        for (Object value : values) {
            if (indexes.put(SqlKeys.of(value), columns.size()) != null) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT, site + ": the value " + RowText.of(value) + " is listed twice");
            }
            columns.add(new Schema.Column(TextTable.text(value), all.results.type()));
        }
        SerializableFunction<Pair<Object, Pair<Object, Object>>, Object> keyOfCell = new Projections.PairKey<>();
        return cells.groupBy(Projections.inTurn(keyOfCell, GroupKeys.conversion(key)))
                .map(new Spread(TableLayout.withUniqueNames(columns), all.keys, indexes, findsValues));
    }

    /** Returns the name of a method reference's method, such as {@code country} for {@code Sale::getCountry}. */
    private static String nameOf(SerializableFunction<?, ?> key) {
        return SerializedLambdas.of(key)
                .map(SerializedLambda::getImplMethodName)
                .filter(name -> name.matches("\\w+"))
                .map(name ->
                        name.matches("get[A-Z].*") ? Character.toLowerCase(name.charAt(3)) + name.substring(4) : name)
                .orElse("key");
    }

    /** Returns a pivot value as it is shown, and rejects one that cannot name a column. */
    private static @Nullable Object normalized(@Nullable Object value) {
        if (value instanceof Double number) {
            return number + 0.0;
        } else if (value instanceof Float number) {
            return number + 0.0f;
        } else if (value == null
                || value instanceof Enum<?>
                || (ScalarType.of(value.getClass()).isPresent() && !(value instanceof byte[]))) {
            return value;
        }
        throw new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "a pivot column needs values such as strings, numbers or dates, not " + RowText.of(value) + " ("
                        + value.getClass().getSimpleName() + ")");
    }

    private record Cell(
            @Nullable Object key,
            @Nullable Object value,
            @Nullable Object result) {

        static Cell of(Pair<Object, Pair<Object, Object>> cell) {
            return new Cell(cell.key(), cell.value().key(), cell.value().value());
        }
    }

    /** Infers the result's columns from cells. Confined to one thread. */
    private static final class Survey {

        private final boolean findsValues;

        /** The pivot values by their keys. */
        private final Map<@Nullable Object, @Nullable Object> values = new HashMap<>();

        private int changesOfValues;
        private @Nullable Cell last;
        private final Set<Class<?>> valueClasses = new HashSet<>();
        private TableLayout keys = TableLayout.empty();
        private ObservedType results = ObservedType.UNKNOWN;

        Survey(boolean findsValues) {
            this.findsValues = findsValues;
        }

        /** Takes the types from the functions that compute the cells. Returns false unless each has one scalar type. */
        boolean addDeclared(
                SerializableFunction<?, ?> key, SerializableFunction<?, ?> value, SerializableFunction<?, ?> finish) {
            List<Class<?>> types = Stream.of(key, value, finish)
                    .map(FieldType::of)
                    .filter(type -> type.isExact() && ScalarType.of(type.type()).isPresent())
                    .<Class<?>>map(FieldType::type)
                    .toList();
            if (types.size() < 3) {
                return false;
            }
            keys = new TableLayout.Single(new ObservedType(ColumnType.of(types.get(0))));
            valueClasses.add(types.get(1));
            results = new ObservedType(ColumnType.of(types.get(2)));
            return true;
        }

        /** Returns the few cells that show as much as all of them. */
        List<Cell> examples(Iterator<Pair<Object, Pair<Object, Object>>> cells) {
            List<Cell> examples = new ArrayList<>();
            while (cells.hasNext() && values.size() <= MAX_VALUES) {
                Cell cell = Cell.of(cells.next());
                if (repeatsClasses(cell) && (!findsValues || isKnown(cell.value()))) {
                    continue;
                }
                last = cell;
                List<Object> before = state();
                add(cell);
                if (!state().equals(before)) {
                    examples.add(cell);
                }
            }
            return examples;
        }

        /** Returns whether a cell has single values, or rows or records of such, of the same classes as the last one that was examined. */
        private boolean repeatsClasses(Cell cell) {
            return last != null
                    && isLike(cell.key(), last.key())
                    && isLike(cell.value(), last.value())
                    && isLike(cell.result(), last.result());
        }

        private static boolean isLike(@Nullable Object value, @Nullable Object other) {
            if (value instanceof Row row
                    && other instanceof Row known
                    && row.schema().equals(known.schema())) {
                return IntStream.range(0, row.schema().size()).allMatch(i -> isLike(row.get(i), known.get(i)));
            }
            if (value == null || other == null || value.getClass() != other.getClass()) {
                return false;
            }
            return ConstantClasses.isValueOrEnum(value.getClass())
                    || (RecordShape.isPlain(value.getClass())
                            && RecordShape.of(value.getClass()).components().stream()
                                    .allMatch(part -> part.type().isPrimitive()
                                            || isLike(part.valueOf(value), part.valueOf(other))));
        }

        @SuppressWarnings("NullAway") // a value may be null
        private boolean isKnown(@Nullable Object value) {
            return value != null && value.equals(values.get(SqlKeys.of(value)));
        }

        private List<Object> state() {
            return List.of(changesOfValues, valueClasses.size(), keys, results);
        }

        @SuppressWarnings("NullAway") // a value may be null
        void add(Cell cell) {
            Object value = normalized(cell.value());
            if (findsValues) {
                Object key = SqlKeys.of(value);
                if (!values.containsKey(key)
                        || !Objects.equals(values.get(key), SqlKeys.preferred(values.get(key), value))) {
                    values.put(key, value);
                    changesOfValues++;
                }
            }
            if (value != null) {
                valueClasses.add(classOf(value));
            }
            keys = keys.merge(TableLayout.of(cell.key()));
            results = results.merge(ObservedType.of(cell.result()));
        }

        private static Class<?> classOf(Object value) {
            return value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        }

        List<@Nullable Object> sortedValues() {
            Comparator<@Nullable Object> byClass = Comparator.comparing(
                    value -> value == null ? "" : classOf(value).getName());
            return values.values().stream()
                    .sorted(byClass.thenComparing(NaturalOrder::compare).thenComparing(TextTable::text))
                    .toList();
        }

        /** Rejects values such as the integer 2026 for a column of longs, which would never match. */
        List<@Nullable Object> checked(List<?> given, CallSite site) {
            for (Object value : given.stream().filter(Objects::nonNull).toList()) {
                if (!valueClasses.isEmpty() && !valueClasses.contains(classOf(value))) {
                    throw new EngineException(
                            ErrorCode.INVALID_ARGUMENT,
                            site + ": the listed value " + RowText.of(value) + " has the class "
                                    + classOf(value).getSimpleName() + ", but the pivot column has "
                                    + valueClasses.iterator().next().getSimpleName());
                }
            }
            return given.stream().<@Nullable Object>map(Pivot::normalized).toList();
        }
    }

    /** @param hasAllValues whether every pivot value must have a column */
    private record Spread(Schema schema, TableLayout keys, Map<@Nullable Object, Integer> indexes, boolean hasAllValues)
            implements SerializableFunction<Pair<Object, Iterable<Pair<Object, Pair<Object, Object>>>>, Row>,
                    RowProducer {

        @Override
        @SuppressWarnings("NullAway") // keys and values may be null
        public Row apply(Pair<Object, Iterable<Pair<Object, Pair<Object, Object>>>> group) {
            @Nullable Object[] values = new Object[schema.size()];
            Object key = null;
            for (Pair<Object, Pair<Object, Object>> pairs : group.value()) {
                Cell cell = Cell.of(pairs);
                key = SqlKeys.preferred(cell.key(), key);
                Integer index = indexes.get(SqlKeys.of(cell.value()));
                if (index != null) {
                    values[index] = cell.result();
                } else if (hasAllValues) {
                    throw new EngineException(
                            ErrorCode.INVALID_ARGUMENT,
                            "the pivot value " + RowText.of(cell.value())
                                    + " was not in the input when the columns were determined; cache the input");
                }
            }
            Object[] ofKey = keys.values(key).toArray();
            System.arraycopy(ofKey, 0, values, 0, ofKey.length);
            return Row.of(schema, values);
        }
    }
}
