package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.ColumnPath;
import io.evenkeel.internal.format.file.ColumnSink;
import io.evenkeel.internal.format.file.FileFailures;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads one column of a table on the calling thread, for the command-line tools. Stateless. */
public final class TableColumn {

    private TableColumn() {}

    /** Emits the values of a column, or of a dotted path, and closes the snapshot. */
    public static void read(TableSnapshot table, String column, ColumnSink values) {
        try (table) {
            ColumnPath path = ColumnPath.of(column, table.schema().row().names(), table.describe());
            TableRows rows = TableRows.lists(table.schema(), List.of(path.column()));
            TableFiles.check(table.describe(), rows);
            for (TableFile file : table.files(rows)) {
                try (PositionedRows scan = TableFiles.scan(rows, file)) {
                    for (List<@Nullable Object> row = scan.next(); row != null; row = scan.next()) {
                        values.accept(path.valueIn(row.get(0)));
                    }
                }
            }
        } catch (IOException e) {
            throw new EngineException(ErrorCode.INPUT_UNREADABLE, table.describe() + ": " + FileFailures.reason(e), e);
        }
    }
}
