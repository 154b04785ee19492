package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.OrNull;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;

/**
 * The output vectors of a {@link ColumnProbe}. Only those that the next sink reads are filled, by position and without copying
 * dictionaries. Confined to the task's thread.
 *
 * <pre>
 * columns:  those of the probe side | those of the build values | whether the row has a match
 * </pre>
 */
final class JoinedColumns {
    private final int probeColumns;
    private final Vector[] build;
    private final boolean isOuter;
    private final RecordLoops loops;
    private final BitSet read;
    private final Vector[] gathered;

    /** @param pair the form of the probe rows */
    JoinedColumns(JoinSpec spec, ColumnRows probe, Struct pair, Lookup.Rows buildRows, ColumnSink next) {
        this.probeColumns = probe.columns().length;
        this.build = buildRows.columns();
        this.isOuter = spec.type().emitsPairs() && spec.preservesProbe();
        this.gathered = new Vector[probeColumns + build.length + 1];
        Arrays.setAll(gathered, column -> new Vector());
        RowForm value = pair.parts().get(1);
        if (spec.type().emitsPairs()) {
            RowForm match = buildRows.form().moved(probeColumns);
            match = isOuter ? new OrNull(gathered.length - 1, match) : match;
            value = spec.buildsLeft() ? Struct.pair(match, value) : Struct.pair(value, match);
        }
        this.loops = probe.records().on(Struct.pair(pair.parts().get(0), value));
        this.read = Objects.requireNonNullElse(
                next.componentsRead(loops.reads()), loops.form().columns());
    }

    /**
     * Returns output rows that are valid until the next call.
     *
     * @param isPrefix whether the probe positions are 0, 1, 2 and so on, so that the probe vectors can be passed on as they are
     * @param buildPositions negative for a row without a match; overwritten
     */
    ColumnRows gather(ColumnRows probe, int[] probePositions, boolean isPrefix, int[] buildPositions, int size) {
        Vector[] columns = gathered.clone();
        if (isOuter) {
            markMatches(buildPositions, size, columns[columns.length - 1].open(size));
        }
        for (int column = 0; column < columns.length - 1; column++) {
            if (!read.get(column)) {
                continue;
            }
            if (column >= probeColumns) {
                columns[column].pick(build[column - probeColumns], buildPositions, 0, size);
            } else if (isPrefix) {
                columns[column] = probe.columns()[column];
            } else {
                columns[column].pick(probe.columns()[column], probePositions, 0, size);
            }
        }
        return new ColumnRows(loops, columns, size, null);
    }

    /** Assigns rows without a match the build position 0, whose values the flag hides. */
    private static void markMatches(int[] buildPositions, int size, long[] hasMatch) {
        for (int row = 0; row < size; row++) {
            hasMatch[row] = buildPositions[row] < 0 ? 0 : 1;
            buildPositions[row] = Math.max(0, buildPositions[row]);
        }
    }
}
