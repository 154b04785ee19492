package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.ComponentReads;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes rows in columns, and says that it looks at all their components, or at the first one only. */
public record TakenRows(boolean readsAll, List<Object> rows) implements ColumnSink {

    public TakenRows(boolean readsAll) {
        this(readsAll, new ArrayList<>());
    }

    @Override
    public boolean accept(Object row) {
        return rows.add(row);
    }

    @Override
    public int acceptAll(ColumnRows columns) {
        for (int i = 0; i < columns.size(); i++) {
            rows.add(columns.row(i));
        }
        return columns.size();
    }

    @Override
    public @Nullable BitSet componentsRead(ComponentReads reads) {
        return readsAll ? null : BitSet.valueOf(new long[] {1});
    }
}
