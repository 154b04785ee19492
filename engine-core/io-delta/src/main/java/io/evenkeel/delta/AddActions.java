package io.evenkeel.delta;

import io.delta.kernel.DataWriteContext;
import io.delta.kernel.Transaction;
import io.delta.kernel.data.Row;
import io.delta.kernel.engine.Engine;
import io.delta.kernel.expressions.Column;
import io.delta.kernel.expressions.Literal;
import io.delta.kernel.internal.util.Utils;
import io.delta.kernel.statistics.DataFileStatistics;
import io.delta.kernel.utils.CloseableIterator;
import io.delta.kernel.utils.DataFileStatus;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.parquet.TableSchema;
import io.evenkeel.internal.parquet.WrittenFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes written files to Delta Kernel, with their statistics. Immutable. */
record AddActions(TableSchema schema, DeltaLayout layout, List<WrittenFile> files) {

    /** Longer strings are no bounds, to keep the log small. */
    private static final int MAX_BOUND_LENGTH = 64;

    /** Returns the actions that add the files in a transaction. */
    List<Row> of(Engine engine, Transaction transaction) throws IOException {
        Row state = transaction.getTransactionState(engine);
        long now = System.currentTimeMillis();
        List<Row> actions = new ArrayList<>();
        for (WrittenFile file : files) {
            DataWriteContext context = Transaction.getWriteContext(engine, state, layout.literals(file.partition()));
            DataFileStatus status = new DataFileStatus(
                    file.location(),
                    file.size(),
                    now,
                    Optional.of(statistics(file, Set.copyOf(context.getStatisticsColumns()))));
            try (CloseableIterator<Row> rows = Transaction.generateAppendActions(
                    engine, state, Utils.singletonCloseableIterator(status), context)) {
                rows.forEachRemaining(actions::add);
            }
        }
        return actions;
    }

    private DataFileStatistics statistics(WrittenFile file, Set<Column> indexed) {
        Map<Column, Literal> min = new HashMap<>();
        Map<Column, Literal> max = new HashMap<>();
        Map<Column, Long> nulls = new HashMap<>();
        for (WrittenFile.Column statistics : file.columns()) {
            List<TableField> path = schema.pathTo(statistics.id());
            Column column = new Column(path.stream().map(TableField::storedName).toArray(String[]::new));
            if (!indexed.contains(column)) {
                continue;
            }
            if (statistics.nulls() >= 0) {
                nulls.put(column, statistics.nulls());
            }
            TableType type = path.get(path.size() - 1).type();
            if (isBound(type, statistics.lower()) && isBound(type, statistics.upper())) {
                min.put(column, DeltaTypes.literal(type, statistics.lower()));
                max.put(column, DeltaTypes.literal(type, statistics.upper()));
            }
        }
        return new DataFileStatistics(file.rows(), min, max, nulls, Optional.empty());
    }

    private static boolean isBound(TableType type, @Nullable Object value) {
        return (value instanceof Number && !DeltaTypes.isOutOfRange(type, value))
                || (value instanceof String text && text.length() <= MAX_BOUND_LENGTH);
    }
}
