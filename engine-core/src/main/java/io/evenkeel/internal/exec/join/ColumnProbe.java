package io.evenkeel.internal.exec.join;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.exec.join.Matches.Emit;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.RowFilter;
import io.evenkeel.internal.exec.project.RowProjection;
import io.evenkeel.internal.hash.KeyKind;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.record.Pair;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The batch path of a {@link StreamingProbe}. It applies the pending filters, looks up the key columns of the remaining rows, and
 * passes the {@link JoinedColumns} on. Confined to the task's thread.
 */
final class ColumnProbe implements ColumnSink {

    private static final int NOT_STOPPED = -1;

    private record KeyOfPair() implements SerializableFunction<Object, Object> {
        @Override
        @SuppressWarnings("NullAway") // keys may be null
        public Object apply(Object pair) {
            return ((Pair<?, ?>) pair).key();
        }
    }

    /**
     * How batches of one form are joined.
     *
     * @param values creates the probe values for the condition; null if there is none
     */
    private record Plan(
            RowFilter filters, RowProjection key, @Nullable RecordLoops values, JoinedColumns output) {}

    private final JoinSpec spec;
    private final Lookup lookup;
    private final @Nullable BatchCondition condition;
    private final Sink<Object> rowByRow;
    private final ColumnSink next;
    private final Consumer<Object> surplus;
    private final Emit emit;
    private final Matches matches;

    /** The positions of the probe rows that pass the filters, and their groups. */
    private final int[] selected = new int[Batch.MAX_ROWS];

    private final int[] groups = new int[Batch.MAX_ROWS];

    /** The probe position of each output row. */
    private final int[] positions = new int[Batch.MAX_ROWS];

    private @Nullable ColumnRows planned;
    private @Nullable Plan plan;

    /** The keys of the selected rows; null until a batch has shown that they can be looked up in columns. */
    private @Nullable Batch keys;

    private long emitted;

    /**
     * @param condition null if equal keys are a match
     * @param rowByRow joins a single row
     * @param surplus takes the output that is under way when {@code next} wants no more: at most a batch, and the other matches of its last probe row
     */
    ColumnProbe(
            JoinSpec spec,
            Lookup lookup,
            @Nullable BatchCondition condition,
            Sink<Object> rowByRow,
            ColumnSink next,
            Consumer<Object> surplus) {
        this.spec = spec;
        this.lookup = lookup;
        this.condition = condition;
        this.rowByRow = rowByRow;
        this.next = next;
        this.surplus = surplus;
        this.matches = new Matches(condition == null ? lookup.rows().starts() : condition.starts(), Batch.MAX_ROWS);
        if (spec.type().emitsPairs()) {
            this.emit = spec.preservesProbe() ? Emit.PAIRS_OR_UNMATCHED : Emit.PAIRS;
        } else {
            this.emit = spec.preservesProbe() ? Emit.UNMATCHED : Emit.MATCHED;
        }
    }

    @Override
    public boolean accept(Object row) throws Exception {
        return rowByRow.accept(row);
    }

    @Override
    public boolean encodesStrings() {
        return true;
    }

    @Override
    public PartsRead partsRead() {
        PartsRead value = next.partsRead().value();
        if (spec.type().emitsPairs()) {
            value = spec.buildsLeft() ? value.value() : value.key();
        }
        value = condition == null ? value : value.and(condition.partsRead());
        return new PartsRead(false, Map.of(PartsRead.KEY, PartsRead.ALL, PartsRead.VALUE, value));
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        if (!rows.isLike(planned)) {
            planned = rows;
            plan = plan(rows).orElse(null);
        }
        Plan current = plan;
        if (current == null) {
            return rows.push(this);
        }
        for (int done = 0; done < rows.size(); ) {
            int size = Math.min(Batch.MAX_ROWS, rows.size() - done);
            int count = current.filters().find(rows, done, size, selected);
            done += size;
            int last = count == 0 ? NOT_STOPPED : join(rows, current, count);
            if (last != NOT_STOPPED) {
                return ~(last - rows.place(0) + 1);
            }
        }
        return rows.size();
    }

    private Optional<Plan> plan(ColumnRows rows) {
        if (rows.isMapped()
                || (condition != null && !condition.isPure())
                || !(rows.records().form() instanceof Struct pair)
                || pair.shape().type() != Pair.class) {
            return Optional.empty();
        }
        return RowFilter.of(rows)
                .flatMap(filters -> RowProjection.of(rows, new KeyOfPair())
                        .map(key -> new Plan(
                                filters,
                                key,
                                condition == null
                                        ? null
                                        : rows.records().on(pair.parts().get(1)),
                                new JoinedColumns(spec, rows, pair, lookup.rows(), next))));
    }

    /** Returns the position of the last probe row that was joined if the next sink wants no more. */
    private int join(ColumnRows rows, Plan current, int count) throws Exception {
        findGroups(rows, current.key(), count);
        if (condition != null) {
            JoinRows values = JoinRows.of(Objects.requireNonNull(current.values()), rows.columns());
            condition.start(
                    values, selected, groups, count, rows.reads().rules().eliminatesCalls());
        }
        int last = NOT_STOPPED;
        for (int from = 0, to; from < count && last == NOT_STOPPED; from = to) {
            to = condition == null ? count : condition.narrow(groups, from, Batch.MAX_ROWS);
            matches.start(groups, from, to, emit);
            last = emitMatches(rows, current);
        }
        return last;
    }

    private int emitMatches(ColumnRows rows, Plan current) throws Exception {
        int last = NOT_STOPPED;
        for (int size = matches.next(Batch.MAX_ROWS); size > 0; size = matches.next(Batch.MAX_ROWS)) {
            int[] indexes = matches.probePositions();
            for (int row = 0; row < size; row++) {
                positions[row] = selected[indexes[row]];
            }
            int wanted = size;
            while (last != NOT_STOPPED && wanted > 0 && positions[wanted - 1] > last) {
                wanted--;
            }
            if (wanted == 0) {
                break;
            }
            if (condition != null && spec.type().emitsPairs()) {
                condition.resolve(matches.buildPositions(), wanted);
            }
            boolean isPrefix = matches.emitsAtMostOnce() && positions[wanted - 1] == wanted - 1;
            ColumnRows joined = current.output().gather(rows, positions, isPrefix, matches.buildPositions(), wanted);
            last = emit(joined, last == NOT_STOPPED) ? last : positions[wanted - 1];
        }
        return last;
    }

    /** Object keys are looked up as objects, which is cheaper than encoding them. So are keys that do not fit the key type. */
    private void findGroups(ColumnRows rows, RowProjection key, int count) throws Exception {
        Batch batch = keys;
        if (batch == null) {
            RowType type = lookup.keyType(key.make(rows, selected[0]));
            batch = KeyKind.forAnyProbe(type) == KeyKind.OBJECT ? null : new Batch(type);
        }
        if (batch != null && key.project(rows, selected, count, batch)) {
            keys = batch;
            lookup.find(batch, groups);
            return;
        }
        keys = null;
        for (int row = 0; row < count; row++) {
            try {
                groups[row] = lookup.find(key.make(rows, selected[row]));
            } catch (RuntimeException e) {
                throw new FailedRowException(selected[row], e);
            }
        }
    }

    /** Passes output rows on, and attributes a failure to the probe row. Returns whether the next sink still wants more. */
    private boolean emit(ColumnRows joined, boolean wantsMore) throws Exception {
        emitted += joined.size();
        int taken = 0;
        try {
            if (wantsMore && emitted >= ColumnRows.FEWEST_ROWS) {
                taken = next.acceptAll(joined);
            }
        } catch (FailedRowException e) {
            throw new FailedRowException(positions[e.at()], e.reason());
        }
        boolean continues = wantsMore && taken >= 0;
        for (int index = taken < 0 ? ~taken : taken; index < joined.size(); index++) {
            Object row = joined.row(index);
            if (!continues) {
                surplus.accept(row);
                continue;
            }
            try {
                continues = next.accept(row);
            } catch (Exception e) {
                throw new FailedRowException(positions[index], e);
            }
        }
        return continues;
    }
}
