package io.evenkeel.internal.exec.join;

import static io.evenkeel.internal.hash.GroupByHash.NONE;

import io.evenkeel.internal.exec.join.Matches.Emit;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * One pass of the probe side over a {@link JoinTable}. For each probe batch it emits the matches and then the unmatched
 * rows. Build rows that are emitted on their own come at the end. A flat dictionary of the output is valid until the
 * next batch. Confined to the task's thread.
 */
final class JoinProbe implements BatchSource {
    private final JoinSpec spec;
    private final JoinTable table;
    private final BatchSource input;
    private final JoinOutput output;
    private final @Nullable MatchHistory history;
    private final Matches matches;

    /** The group of the null key if it must not match, otherwise {@code NONE}. */
    private final int nullGroup;

    /** Whether a group has had a match, at the index {@code group + 1}; null if the join does not need this. */
    private final boolean @Nullable [] marks;

    /** The kinds of output that the current probe batch has yet to produce, the current one first. */
    private final Queue<Emit> due = new ArrayDeque<>();

    private final List<Emit> emits;
    private int[] groups = {};
    private @Nullable Batch probe;
    private @Nullable BatchSource buildRows;

    /** @param history null if the table holds the whole build side */
    JoinProbe(JoinSpec spec, JoinTable table, BatchSource input, JoinOutput output, @Nullable MatchHistory history) {
        this.spec = spec;
        this.table = table;
        this.input = input;
        this.output = output;
        this.history = history;
        this.matches = new Matches(table.starts(), Batch.MAX_ROWS);
        this.nullGroup = spec.type().matchesNull() ? NONE : table.keys().find(null);
        this.marks = spec.marksBuild() ? new boolean[table.keys().size() + 1] : null;
        this.emits = emits(spec);
    }

    private static List<Emit> emits(JoinSpec spec) {
        if (spec.type().emitsPairs()) {
            return spec.preservesProbe() ? List.of(Emit.PAIRS, Emit.UNMATCHED) : List.of(Emit.PAIRS);
        }
        return spec.buildsLeft() ? List.of() : List.of(spec.preservesProbe() ? Emit.UNMATCHED : Emit.MATCHED);
    }

    @Override
    public @Nullable Batch next() throws IOException {
        while (buildRows == null) {
            Batch rows = probe;
            if (rows == null || due.isEmpty()) {
                readProbeBatch();
                continue;
            }
            int count = matches.next(Math.min(table.rowsAtATime(), rows.rowsAtATime()));
            if (count > 0) {
                return due.peek() == Emit.PAIRS
                        ? output.matched(
                                rows,
                                matches.probePositions(),
                                table,
                                matches.buildPositions(),
                                spec.buildsLeft(),
                                count)
                        : output.alone(rows, !spec.buildsLeft(), matches.probePositions(), count);
            }
            due.remove();
            startMatches(rows);
        }
        Batch rows = buildRows.next();
        return rows == null ? null : output.alone(rows, spec.buildsLeft());
    }

    private void readProbeBatch() throws IOException {
        input.recycle();
        Batch rows = input.next();
        boolean[] hasMatch = marks;
        probe = rows;
        if (rows == null) {
            buildRows = hasMatch == null ? () -> null : table.pairs(id -> hasMatch[id + 1] != spec.preservesBuild());
            return;
        }
        groups = groups.length < rows.size() ? new int[rows.size()] : groups;
        table.keys().find(rows.keys(), groups);
        if (nullGroup != NONE) {
            unmatchNulls(rows.size());
        }
        if (hasMatch != null) {
            mark(rows.size(), hasMatch);
        }
        if (history != null) {
            history.apply(groups, rows.size());
        }
        due.addAll(emits);
        startMatches(rows);
    }

    private void unmatchNulls(int count) {
        for (int row = 0; row < count; row++) {
            groups[row] = groups[row] == nullGroup ? NONE : groups[row];
        }
    }

    private void mark(int count, boolean[] hasMatch) {
        for (int row = 0; row < count; row++) {
            hasMatch[groups[row] + 1] = true;
        }
    }

    private void startMatches(Batch rows) {
        if (!due.isEmpty()) {
            matches.start(groups, rows.size(), due.element());
        }
    }
}
