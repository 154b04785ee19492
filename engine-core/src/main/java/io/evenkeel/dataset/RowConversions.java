package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.FormProjection;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.TableProjection;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.lambda.Reflective;
import io.evenkeel.internal.optimizer.Materializations;
import io.evenkeel.internal.optimizer.SchemaLineage;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.record.PairColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.RowProducer;
import io.evenkeel.internal.record.TableLayout;
import io.evenkeel.internal.record.TextTable;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the columns of datasets, and converts their rows to and from {@link Row}s. Stateless. */
final class RowConversions {

    private static final int SAMPLED_ROWS = 1_000;
    private static final String SINGLE_COLUMN = "value";

    private RowConversions() {}

    static Schema schema(Dataset<?> rows, CallSite site) {
        return SchemaLineage.of(rows.node).orElseGet(() -> layout(rows, site).schema(SINGLE_COLUMN));
    }

    private static TableLayout layout(Dataset<?> rows, CallSite site) {
        return derivedLayout(rows).orElseGet(() -> sampledLayout(rows, site));
    }

    private static Optional<TableLayout> derivedLayout(Dataset<?> rows) {
        return SchemaLineage.ofAnalyzedRows(rows.node).map(TableLayout::byName);
    }

    private static TableLayout sampledLayout(Dataset<?> rows, CallSite site) {
        List<?> sample = rows.take(site, SAMPLED_ROWS);
        if (!sample.isEmpty()) {
            return TableLayout.ofAll(sample);
        }
        return SchemaLineage.ofRowClass(rows.node)
                .map(TableLayout::byName)
                .orElseThrow(() -> new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        site + ": the dataset has no rows that show its columns; declare them with toRows(schema)"));
    }

    static Dataset<Row> toRows(Dataset<?> rows, CallSite site) {
        if (SchemaLineage.of(rows.node).isPresent()) {
            return new Dataset<>(rows.session, rows.node);
        }
        Optional<TableLayout> derived = derivedLayout(rows);
        Dataset<?> stable = derived.isPresent() ? rows : readTwice(rows, site);
        TableLayout layout = derived.orElseGet(() -> sampledLayout(stable, site));
        return mapped(stable, site, new ToRow(layout.schema(SINGLE_COLUMN), layout));
    }

    static Dataset<Row> toRows(Dataset<?> rows, Schema schema, CallSite site) {
        return mapped(rows, site, new ToRow(schema, null));
    }

    static <R> Dataset<R> toRecords(Dataset<?> rows, Class<R> type, CallSite site) {
        RowClass.of(type).requireCreatable();
        return mapped(rows, site, row -> Row.from(row).to(type));
    }

    /** Returns the same rows for a job that runs now and for later ones, so that impure functions run once per row. */
    static <T> Dataset<T> readTwice(Dataset<T> rows, CallSite site) {
        return new Dataset<>(
                rows.session,
                rows.session.materializations().forSeveralJobs(site, rows.node, Materializations.Lifetime.OF_DATASET));
    }

    /** Returns the table that {@code show} prints. It has a header even without rows, if the schema is known. */
    static String table(DatasetActions<?> dataset, List<?> rows) {
        return SchemaLineage.of(dataset.node)
                .filter(schema -> rows.isEmpty())
                .map(schema -> TextTable.of(schema.names(), List.of()))
                .orElseGet(() -> TextTable.of(rows));
    }

    private static <R> Dataset<R> mapped(Dataset<?> rows, CallSite site, SerializableFunction<Object, R> function) {
        return new Dataset<>(rows.session, rows.pipe(site, new MapOperator<>(site.operation(), function)));
    }

    /** @param layout null if the schema was declared: named parts are then matched by name, and others by position */
    private record ToRow(Schema schema, @Nullable TableLayout layout, RecordValues records)
            implements SerializableFunction<Object, Row>, RowProducer, Reflective, FormProjection {
        ToRow(Schema schema, @Nullable TableLayout layout) {
            this(schema, layout, new RecordValues(schema));
        }

        @Override
        public Row apply(@Nullable Object value) {
            if (value instanceof Row row && row.schema().equals(schema)) {
                return row;
            }
            @Nullable
            Object[] inOrder = layout == null || layout instanceof TableLayout.Named ? records.of(value) : null;
            return Row.of(schema, inOrder != null ? inOrder : values(value).toArray());
        }

        @Override
        public Optional<RowForm> project(RowForm rows) {
            return TableProjection.of(rows, columns(), schema);
        }

        @Override
        public TableLayout columns() {
            return layout == null ? TableLayout.byName(schema) : layout;
        }

        private List<?> values(@Nullable Object value) {
            if (layout != null) {
                return layout.values(value);
            } else if (value instanceof List<?> list) {
                return list;
            } else if (value instanceof Pair<?, ?> pair) {
                return PairColumns.values(pair, schema);
            }
            boolean isNamed = value == null
                    || value instanceof Row
                    || value instanceof Map<?, ?>
                    || RowClass.isRowClass(value.getClass());
            return (isNamed ? TableLayout.byName(schema) : TableLayout.of(value)).values(value);
        }
    }
}
