package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.List;

/** The rows that pass a filter on cached batches, and what its prefilter did. */
final class FilteredRows implements ColumnSink {

    final List<Object> rows = new ArrayList<>();

    /** The number of rows that the prefilter rejected. */
    int ruledOut;

    /** The number of rows in batches for which the filter was not called. */
    int selected;

    private int sourceColumns;

    static <T> FilteredRows of(List<T> input, SerializablePredicate<T> filter) throws Exception {
        CachedBatches builder = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        for (T row : input) {
            builder.add(row);
        }
        FilteredRows result = new FilteredRows();
        ColumnSink sink = new StepSink.Filtering(filter, result);
        CachedBatch.Reader reader = new CachedBatch.Reader();
        for (CachedBatch batch : builder.finish()) {
            ColumnRows rows = reader.open(batch);
            result.sourceColumns = rows.columns().length;
            rows.pushEach(rows.offer(0, sink), sink);
        }
        return result;
    }

    /** Also asserts that the rows are those of a plain loop. */
    static <T> FilteredRows checked(List<T> input, SerializablePredicate<T> filter) throws Exception {
        List<Object> expected = new ArrayList<>();
        for (T row : input) {
            if (filter.test(row)) {
                expected.add(row);
            }
        }
        FilteredRows result = of(input, filter);
        assertThat(result.rows).isEqualTo(expected);
        return result;
    }

    @Override
    public boolean accept(Object row) {
        return rows.add(row);
    }

    @Override
    public int acceptAll(ColumnRows batch) throws Exception {
        Vector[] columns = batch.columns();
        for (int row = 0; columns.length > sourceColumns && row < batch.size(); row++) {
            ruledOut += columns[sourceColumns].get(batch.place(row)) == 0 ? 1 : 0;
        }
        selected += batch.steps().get(0).isSelection() ? batch.size() : 0;
        return batch.push(this);
    }
}
