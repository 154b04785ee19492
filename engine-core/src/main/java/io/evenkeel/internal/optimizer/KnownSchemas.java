package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.RowExpressions;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * The possible schemas of the {@link Row}s in a value. A list is empty where they are unknown. The value and each part
 * of it may also be null. Immutable.
 *
 * @param own those of the value itself
 * @param sides those in the key and in the value of a pair
 * @param grouped those of the rows in the value of a pair, if that is a group
 */
record KnownSchemas(List<Schema> own, List<KnownSchemas> sides, List<Schema> grouped) {
    static final KnownSchemas NOTHING = of(List.of());

    /** A loop of joins nests pairs without end, and doubles their size if it joins a dataset with itself. */
    private static final int MAX_PAIRS = 16;

    static KnownSchemas of(List<Schema> own) {
        return new KnownSchemas(own, List.of(), List.of());
    }

    static KnownSchemas ofPair(KnownSchemas key, KnownSchemas value) {
        boolean isUnknown = (key.equals(NOTHING) && value.equals(NOTHING)) || key.pairs() + value.pairs() >= MAX_PAIRS;
        return isUnknown ? NOTHING : new KnownSchemas(List.of(), List.of(key, value), List.of());
    }

    static KnownSchemas ofGroup(List<Schema> rows) {
        return new KnownSchemas(List.of(), List.of(), rows);
    }

    /** Returns what holds for a value that is one of several. */
    static KnownSchemas anyOf(List<KnownSchemas> values) {
        if (!values.isEmpty() && values.stream().noneMatch(value -> value.sides.isEmpty())) {
            return ofPair(
                    anyOf(values.stream().map(KnownSchemas::key).toList()),
                    anyOf(values.stream().map(KnownSchemas::value).toList()));
        }
        return new KnownSchemas(anyOf(values, KnownSchemas::own), List.of(), anyOf(values, KnownSchemas::grouped));
    }

    private static List<Schema> anyOf(List<KnownSchemas> values, Function<KnownSchemas, List<Schema>> part) {
        return values.stream().map(part).anyMatch(List::isEmpty)
                ? List.of()
                : values.stream().map(part).flatMap(List::stream).distinct().toList();
    }

    KnownSchemas key() {
        return sides.isEmpty() ? NOTHING : sides.get(0);
    }

    KnownSchemas value() {
        return sides.isEmpty() ? NOTHING : sides.get(1);
    }

    /** Returns the schema of the value itself, if only one is possible. */
    Optional<Schema> single() {
        return own.size() == 1 ? Optional.of(own.get(0)) : Optional.empty();
    }

    private int pairs() {
        return sides.isEmpty() ? 0 : 1 + key().pairs() + value().pairs();
    }

    /** Returns what the bytecode of a function proves about its results for such values. */
    KnownSchemas after(SerializableFunction<?, ?> function) {
        RowForm form = form();
        // Every job needs the analysis for unknown rows, so that one is cached.
        Analysis analysis = equals(NOTHING) ? FunctionReads.of(function) : LambdaAnalyzer.analyze(function, form);
        return ofResult(analysis.result(), form);
    }

    /** Returns the type of a function's results for such values, if they are a column or a {@code Row}. */
    Optional<ColumnType> typeAfter(SerializableFunction<?, ?> function) {
        Value result = resultOf(function);
        return columnType(result).or(() -> ofResult(result, form()).single().map(ColumnType::struct));
    }

    /** Returns what a function returns for such values. */
    Value resultOf(SerializableFunction<?, ?> function) {
        return LambdaAnalyzer.analyze(function, form()).result();
    }

    private KnownSchemas ofResult(Value result, RowForm form) {
        if (result instanceof Value.Input input) {
            return at(input.path());
        } else if (result instanceof Value.Struct pair && pair.type() == Pair.class) {
            return ofPair(
                    ofResult(pair.parts().get(0), form), ofResult(pair.parts().get(1), form));
        } else if (result instanceof Value.Choice choice) {
            KnownSchemas any = anyOf(choice.alternatives().stream()
                    .filter(value -> value != Value.Special.NULL)
                    .map(value -> ofResult(value, form))
                    .toList());
            return any.own.size() > 1 ? NOTHING : any; // the alternatives have no order
        }
        return of(RowExpressions.schemaOf(result, form::find).stream().toList());
    }

    private KnownSchemas at(List<String> path) {
        KnownSchemas part = this;
        for (String accessor : path) {
            part = switch (accessor) {
                case PartsRead.KEY -> part.key();
                case PartsRead.VALUE -> part.value();
                default ->
                    of(part.typeOf(accessor).flatMap(ColumnType::fields).stream()
                            .toList());
            };
        }
        return part;
    }

    private Optional<ColumnType> columnType(Value result) {
        if (!(result instanceof Value.Input input) || input.path().isEmpty()) {
            return Optional.empty();
        }
        int last = input.path().size() - 1;
        return at(input.path().subList(0, last)).typeOf(input.path().get(last));
    }

    private Optional<ColumnType> typeOf(String accessor) {
        return single().flatMap(schema ->
                PartsRead.columnOf(accessor).filter(schema::has).map(schema::typeOf));
    }

    private RowForm form() {
        return form(columnNumbers());
    }

    private static IntSupplier columnNumbers() {
        return IntStream.iterate(0, number -> number + 1).iterator()::nextInt;
    }

    private RowForm form(IntSupplier next) {
        if (!sides.isEmpty()) {
            return new RowForm.OrNull(next.getAsInt(), RowForm.Struct.pair(key().form(next), value().form(next)));
        } else if (own.size() != 1) {
            return new RowForm.Column(next.getAsInt(), Object.class);
        }
        return new RowForm.OrNull(next.getAsInt(), formOf(own.get(0), next));
    }

    /** Returns the form of rows that have a schema and are not null. */
    static RowForm formOf(Schema schema) {
        return formOf(schema, columnNumbers());
    }

    private static RowForm formOf(Schema schema, IntSupplier next) {
        List<RowForm> columns = new ArrayList<>();
        for (Schema.Column column : schema.columns()) {
            columns.add(new RowForm.Column(next.getAsInt(), column.type().javaClass()));
        }
        return new RowForm.Elements(Row.class, columns, schema);
    }
}
