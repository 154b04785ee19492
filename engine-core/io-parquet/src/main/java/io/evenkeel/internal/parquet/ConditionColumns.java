package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.scan.ComponentWriter;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.format.scan.ScanLayout;
import io.evenkeel.internal.format.text.VectorizedConditions;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Supplier;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.schema.PrimitiveType;

/**
 * Finds the rows of one file that satisfy the predicate of {@code where}. It decodes the predicate's columns in their stored
 * types into a batch of its own, since the rows may have them as other types, or not at all. Confined to one thread.
 */
final class ConditionColumns {

    /** A predicate on more columns is evaluated row by row. */
    static final int MAX_COLUMNS = 128;

    private final FileCondition condition;
    private final ScanBatch batch;

    /** The readers of the columns of the batch. */
    private final Map<ComponentWriter, ColumnNode> readers = new LinkedHashMap<>();

    /** @param owner the batch of the rows, whose memory account it shares */
    ConditionColumns(FileCondition condition, Footer footer, ScanBatch owner) {
        this.condition = condition;
        List<ScalarReading> readings = new ArrayList<>();
        // A schema needs a column, and may not allow the names that a file has.
        List<Schema.Column> columns = new ArrayList<>(List.of(new Schema.Column("unused", ColumnType.STRING)));
        for (String name : condition.columns()) {
            PrimitiveType stored = footer.columns().getType(name).asPrimitiveType();
            ScalarReading reading = footer.metadata().applyTo(ScalarReading.ofAny(stored, name));
            Class<?> type = Decodings.natural(stored).orElseThrow();
            if (type != Void.class) {
                readings.add(reading);
                columns.add(new Schema.Column("column" + readings.size(), ColumnType.of(type)));
            }
        }
        RowClass rows = RowClass.of(Schema.of(columns));
        this.batch = owner.companion(rows);
        Map<String, ScanLayout> layouts = new HashMap<>();
        for (int i = 1; i <= readings.size(); i++) {
            ScalarReading reading = readings.get(i - 1);
            readers.put(
                    batch.column(i), new ColumnNode(reading, rows.properties().get(i)));
            layouts.put(reading.place(), batch.layout().properties().get(i));
        }
        batch.select(VectorizedConditions.of(condition.condition(), layouts, condition::known));
    }

    /** Starts a row group. */
    void begin(Map<List<String>, ColumnChunkMetaData> chunks, Footer footer) {
        readers.values().forEach(reader -> reader.begin(chunks, footer));
    }

    /** Returns whether the statistics allow rows of the current row group to match, by the first row of each range. */
    NavigableMap<Long, Boolean> admitted(int group, ScanStatistics statistics) {
        return statistics.admitted(group, condition);
    }

    /**
     * Stores the indexes of the rows of a span that match, and returns their number. A failure is recorded in the span.
     *
     * @param span starts at position 0
     */
    int select(RowSpan span, int[] into, Supplier<ChunkPages> pages) {
        batch.clear();
        readers.forEach((writer, reader) -> {
            if (span.size() > 0) {
                reader.read(writer, span, List.of(), pages);
            }
        });
        batch.added(span.size());
        return batch.find(into);
    }
}
