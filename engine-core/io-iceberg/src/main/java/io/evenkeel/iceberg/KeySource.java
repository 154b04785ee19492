package io.evenkeel.iceberg;

import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.format.file.DriverSplits;
import io.evenkeel.internal.format.table.TableValues;
import io.evenkeel.internal.parquet.PositionedRows;
import io.evenkeel.internal.parquet.TableFile;
import io.evenkeel.internal.parquet.TableFiles;
import io.evenkeel.internal.parquet.TableRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys and positions of the rows of some data files. Immutable; the splits stay on the driver. */
final class KeySource implements RowSource<KeySource.KeyedPosition> {

    private final TableRows keys;
    private final DriverSplits<Split> splits;

    /**
     * A row.
     *
     * @param key a {@code Long} for one column of integers, and otherwise a string
     * @param position the index of its file in the high half, and its position in that file in the low half
     */
    record KeyedPosition(Object key, long position) {}

    /** Ranges of files, and the indexes of those files. */
    private record Split(List<TableFile> ranges, List<Integer> indexes) implements Serializable {}

    KeySource(TableRows keys, List<TableFile> files, List<List<TableFile>> ranges) {
        Map<String, Integer> indexes = new HashMap<>();
        for (int i = 0; i < files.size(); i++) {
            indexes.put(files.get(i).location(), i);
        }
        this.keys = keys;
        this.splits = new DriverSplits<>(
                "keys",
                ranges.stream()
                        .map(split -> new Split(
                                split,
                                split.stream()
                                        .map(range -> indexes.get(range.location()))
                                        .toList()))
                        .toList(),
                List.of());
    }

    static int file(long position) {
        return (int) (position >>> Integer.SIZE);
    }

    static int row(long position) {
        return (int) position;
    }

    @Override
    public String describe() {
        return "positions of the Iceberg rows by " + keys.columns();
    }

    @Override
    public int partitions() {
        return splits.count();
    }

    @Override
    public Serializable split(int partition) {
        return splits.get(partition);
    }

    @Override
    public Records<KeyedPosition> open(Serializable split, TaskContext context) {
        return new Scan((Split) split, context);
    }

    private static Object key(List<@Nullable Object> values) {
        Object only = values.size() == 1 ? values.get(0) : null;
        return only instanceof Long || only instanceof Integer
                ? (Object) ((Number) only).longValue()
                : TableValues.key(values);
    }

    /** Confined to the task's thread. */
    private final class Scan implements Records<KeyedPosition> {
        private final Split split;
        private final TaskContext context;
        private int range = -1;
        private @Nullable PositionedRows open;

        Scan(Split split, TaskContext context) {
            this.split = split;
            this.context = context;
        }

        @Override
        public boolean tryAdvance(Sink<? super KeyedPosition> sink) throws Exception {
            return !forEachRemaining(row -> {
                sink.accept(row);
                return false;
            });
        }

        @Override
        public boolean forEachRemaining(Sink<? super KeyedPosition> sink) throws Exception {
            while (open != null || range + 1 < split.ranges().size()) {
                PositionedRows rows = open != null
                        ? open
                        : TableFiles.scan(keys, split.ranges().get(++range));
                open = rows;
                long file = (long) split.indexes().get(range) << Integer.SIZE;
                for (List<@Nullable Object> row = rows.next(); row != null; row = rows.next()) {
                    context.checkCancelled();
                    context.counters().addRead(1, 0);
                    if (!sink.accept(new KeyedPosition(key(row), file | Math.toIntExact(rows.position())))) {
                        return false;
                    }
                }
                open = null;
                rows.close();
            }
            return true;
        }

        @Override
        public void close() throws IOException {
            range = split.ranges().size();
            PositionedRows rows = open;
            open = null;
            if (rows != null) {
                rows.close();
            }
        }
    }
}
