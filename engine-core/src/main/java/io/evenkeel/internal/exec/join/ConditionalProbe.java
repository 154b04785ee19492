package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.Positions;
import java.io.IOException;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One pass of the probe side over a {@link JoinTable} for a join with a condition. It emits rows in the order of a {@link
 * JoinProbe}, but records matches per row and not per key. Confined to the task's thread.
 */
final class ConditionalProbe implements BatchSource {

    private final JoinSpec spec;
    private final HashJoin.Condition condition;
    private final JoinTable table;
    private final BatchSource input;
    private final JoinOutput output;
    private final @Nullable MatchHistory history;
    private final Runnable checkCancelled;
    private final int nullGroup;
    private final BitSet matchedBuild = new BitSet();
    private final int[] probePositions = new int[Batch.MAX_ROWS];
    private final int[] buildPositions = new int[Batch.MAX_ROWS];
    private final int[] groups = new int[Batch.MAX_ROWS];

    /** Created for the first probe row whose key is in the table. */
    private @Nullable BatchCondition matcher;

    private @Nullable Matches matches;
    private @Nullable RowDecoder decoder;

    /** The current probe batch, and those of its rows that have had a match in any pass. */
    private @Nullable Batch probe;

    private BitSet matchedProbe = new BitSet();

    /** The next probe row whose matches are to be found. */
    private int next;

    /** The next probe row to consider for being emitted alone. */
    private int nextAlone;

    /** The build rows after the probe side has ended, and the position of the next one. */
    private @Nullable BatchSource buildRows;

    private int nextBuild;

    /** @param history null if the table holds the whole build side */
    ConditionalProbe(
            JoinSpec spec,
            HashJoin.Condition condition,
            JoinTable table,
            BatchSource input,
            JoinOutput output,
            @Nullable MatchHistory history,
            Runnable checkCancelled) {
        this.spec = spec;
        this.condition = condition;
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

    private void readProbeBatch() throws Exception {
        Batch rows = input.next();
        probe = rows;
        if (rows == null) {
            buildRows = spec.preservesBuild() ? table.pairs(group -> true) : () -> null;
            return;
        }
        matchedProbe = history == null ? new BitSet() : history.nextBatch(rows.size());
        nextAlone = 0;
        next = rows.size();
        if (findGroups(rows)) {
            Batch values = rows.values();
            decoder = decoder == null ? new RowDecoder(values.rowType()) : decoder;
            Positions.ascend(0, rows.size(), probePositions);
            matcher().start(JoinRows.of(decoder, values), probePositions, groups, rows.size(), condition.usesVectors());
            next = 0;
        }
    }

    /** Looks up the rows that may still find a match, and returns whether there are any. */
    private boolean findGroups(Batch rows) {
        table.keys().find(rows.keys(), groups);
        boolean skipsMatched = history != null && condition.match().matchesOnce(spec.type());
        boolean hasGroup = false;
        for (int row = 0; row < rows.size(); row++) {
            if (groups[row] == nullGroup || (skipsMatched && matchedProbe.get(row))) {
                groups[row] = GroupByHash.NONE;
            }
            hasGroup |= groups[row] != GroupByHash.NONE;
        }
        return hasGroup;
    }

    private BatchCondition matcher() throws Exception {
        if (matcher == null) {
            JoinRows rows = JoinRows.of(new RowDecoder(table.values().rowType()), table.values());
            boolean usesVectors = condition.usesVectors() && table.size() >= ColumnRows.FEWEST_ROWS;
            MatchIndex index = new MatchIndex(condition.match(), rows, table.starts(), table.size(), usesVectors);
            matcher = new BatchCondition(spec, condition.match(), index, rows, checkCancelled);
            matches = new Matches(matcher.starts(), Batch.MAX_ROWS);
        }
        return matcher;
    }

    /** Returns the next output of a probe batch: its matches, and then the rows that are emitted alone. */
    private @Nullable Batch joined(Batch rows) throws Exception {
        int limit = Math.min(table.rowsAtATime(), rows.rowsAtATime());
        Batch pairs = pairs(rows, limit);
        while (pairs == null && next < rows.size()) {
            findMatches(limit);
            pairs = pairs(rows, limit);
        }
        if (pairs != null) {
            return pairs;
        }
        int count = 0;
        boolean isSemi = spec.type() == JoinType.SEMI;
        if ((isSemi || spec.preservesProbe()) && (history == null || history.isLastPass())) {
            for (; nextAlone < rows.size() && count < limit; nextAlone++) {
                probePositions[count] = nextAlone;
                count += matchedProbe.get(nextAlone) == isSemi ? 1 : 0;
            }
        }
        return count == 0 ? null : output.alone(rows, !spec.buildsLeft(), probePositions, count);
    }

    private void findMatches(int limit) throws Exception {
        int from = next;
        try {
            next = matcher().narrow(groups, from, limit);
        } catch (FailedRowException e) {
            throw e.reason();
        }
        for (int row = from; row < next; row++) {
            if (groups[row] != GroupByHash.NONE) {
                matchedProbe.set(row);
            }
        }
        if (spec.type().emitsPairs()) {
            Objects.requireNonNull(matches).start(groups, from, next, Matches.Emit.PAIRS);
        }
    }

    /** Returns the next of the matches that have been found; null if all are emitted. */
    private @Nullable Batch pairs(Batch rows, int limit) throws Exception {
        Matches found = matches;
        int count = found == null ? 0 : found.next(limit);
        if (found == null || count == 0) {
            return null;
        }
        matcher().resolve(found.buildPositions(), count);
        for (int row = 0; row < count && spec.preservesBuild(); row++) {
            matchedBuild.set(found.buildPositions()[row]);
        }
        return output.matched(rows, found.probePositions(), table, found.buildPositions(), spec.buildsLeft(), count);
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
