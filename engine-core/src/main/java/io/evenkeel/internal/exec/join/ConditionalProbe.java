package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.BitSet;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One pass of the probe side over a {@link JoinTable} for a join with a condition. It emits rows in the order of a {@link
 * JoinProbe}, but records matches per row and not per key. Confined to the task's thread.
 */
final class ConditionalProbe implements BatchSource {

    private final JoinSpec spec;
    private final JoinMatch match;
    private final JoinTable table;
    private final BatchSource input;
    private final JoinOutput output;
    private final @Nullable MatchHistory history;
    private final Runnable checkCancelled;
    private final int nullGroup;
    private final BitSet matchedBuild = new BitSet();
    private final int[] probePositions = new int[Batch.MAX_ROWS];
    private final int[] buildPositions = new int[Batch.MAX_ROWS];
    private int[] groups = {};

    private MatchIndex.@Nullable Finder finder;
    private @Nullable RowDecoder decoder;

    /** The current probe batch, its rows as objects, and those of them that have had a match in any pass. */
    private @Nullable Batch probe;

    private IntFunction<@Nullable Object> probeRows = row -> null;
    private BitSet matchedProbe = new BitSet();

    /** The next probe row to look up; the matches of the one before it, and how many of them were emitted. */
    private int next;

    private int found;
    private int emitted;

    /** The next probe row to consider for being emitted alone. */
    private int nextAlone;

    /** The build rows after the probe side has ended, and the position of the next one. */
    private @Nullable BatchSource buildRows;

    private int nextBuild;

    /** @param history null if the table holds the whole build side */
    ConditionalProbe(
            JoinSpec spec,
            JoinMatch match,
            JoinTable table,
            BatchSource input,
            JoinOutput output,
            @Nullable MatchHistory history,
            Runnable checkCancelled) {
        this.spec = spec;
        this.match = match;
        this.table = table;
        this.input = input;
        this.output = output;
        this.history = history;
        this.checkCancelled = checkCancelled;
        this.nullGroup = table.keys().find(null);
    }

    @Override
    public @Nullable Batch next() throws IOException {
        try {
            while (buildRows == null) {
                Batch rows = probe == null ? null : joined(probe);
                if (rows != null) {
                    return rows;
                }
                readProbeBatch();
            }
            return unmatchedBuildRows(buildRows);
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("the condition of a join failed", e);
        }
    }

    private void readProbeBatch() throws IOException {
        Batch rows = input.next();
        probe = rows;
        if (rows == null) {
            buildRows = spec.preservesBuild() ? table.pairs(group -> true) : () -> null;
            return;
        }
        groups = groups.length < rows.size() ? new int[rows.size()] : groups;
        table.keys().find(rows.keys(), groups);
        Batch values = rows.values();
        decoder = decoder == null ? new RowDecoder(values.rowType()) : decoder;
        probeRows = decoder.ofUnchanging(values);
        matchedProbe = history == null ? new BitSet() : history.nextBatch(rows.size());
        next = 0;
        nextAlone = 0;
    }

    /** Returns the next output of a probe batch: its matches, and then the rows that are emitted alone. */
    private @Nullable Batch joined(Batch rows) throws Exception {
        int limit = Math.min(table.rowsAtATime(), rows.rowsAtATime());
        int count = 0;
        while (count < limit && (emitted < found || next < rows.size())) {
            if (emitted == found) {
                lookUp(next++);
            } else {
                probePositions[count] = next - 1;
                buildPositions[count] = Objects.requireNonNull(finder).position(emitted++);
                matchedBuild.set(buildPositions[count++]);
            }
        }
        if (count > 0) {
            return output.matched(rows, probePositions, table, buildPositions, spec.buildsLeft(), count);
        }
        boolean isSemi = spec.type() == JoinType.SEMI;
        if ((isSemi || spec.preservesProbe()) && (history == null || history.isLastPass())) {
            for (; nextAlone < rows.size() && count < limit; nextAlone++) {
                probePositions[count] = nextAlone;
                count += matchedProbe.get(nextAlone) == isSemi ? 1 : 0;
            }
        }
        return count == 0 ? null : output.alone(rows, !spec.buildsLeft(), probePositions, count);
    }

    private void lookUp(int row) throws Exception {
        boolean matchesOnce = !spec.type().emitsPairs() || match.kind() == JoinMatch.Kind.AS_OF;
        if (groups[row] == GroupByHash.NONE || groups[row] == nullGroup || (matchesOnce && matchedProbe.get(row))) {
            return;
        }
        if (finder == null) {
            IntFunction<@Nullable Object> rows = new RowDecoder(table.values().rowType()).ofUnchanging(table.values());
            finder = new MatchIndex(match, rows, table.starts(), table.size())
            .new Finder(rows, spec.buildsLeft(), matchesOnce);
        }
        checkCancelled.run();
        found = finder.find(probeRows.apply(row), groups[row]);
        emitted = spec.type().emitsPairs() ? 0 : found;
        if (found > 0) {
            matchedProbe.set(row);
        }
    }

    private @Nullable Batch unmatchedBuildRows(BatchSource all) throws IOException {
        for (Batch rows = all.next(); rows != null; rows = all.next()) {
            int count = 0;
            for (int row = 0; row < rows.size(); row++) {
                buildPositions[count] = row;
                count += matchedBuild.get(nextBuild++) ? 0 : 1;
            }
            if (count > 0) {
                return output.alone(rows, spec.buildsLeft(), buildPositions, count);
            }
        }
        return null;
    }
}
