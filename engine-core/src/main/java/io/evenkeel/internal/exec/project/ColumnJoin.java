package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.KeyNumbers;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Made;
import io.evenkeel.internal.codegen.RowForm.Perhaps;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Pair;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Joins pairs that lie in columns with the side of a join that is in memory. What it gives lies in columns too, of which only those
 * are filled that somebody looks at. Confined to the task's thread.
 */
public final class ColumnJoin {

    /** So many rows are joined at a time, and given on: as many as a batch has. */
    private static final int MOST_ROWS = Batch.MOST_ROWS;

    /** What is joined to what. */
    public enum Kind {
        /** Each row with each that it meets. */
        INNER,
        /** The same, and rows that meet nothing with null. */
        OUTER,
        /** The rows that meet something, as they are. */
        SEMI,
        /** The rows that meet nothing, as they are. */
        ANTI;

        boolean givesPairs() {
            return this == INNER || this == OUTER;
        }
    }

    private record Key() implements SerializableFunction<Object, Object> {
        @Override
        @SuppressWarnings("NullAway") // keys may be null
        public Object apply(Object pair) {
            return ((Pair<?, ?>) pair).key();
        }
    }

    private record Itself() implements SerializableFunction<Object, Object> {
        @Override
        public Object apply(Object pair) {
            return pair;
        }
    }

    private final Kind kind;
    private final HeldSide side;
    private final boolean isHeldLeft;
    private final HeldColumns held;
    private final ColumnSink next;
    private final Consumer<Object> rest;

    /** For rows such as came last. */
    private @Nullable Way way;

    private @Nullable ColumnRows last;
    private @Nullable ColumnWork work;
    private long given;

    /** The numbers of keys, and the places of the rows that these meet, counted from 2; 0 where that is not known. */
    private @Nullable Object numbering;

    private int[] found = {};

    /** Which row meets which. */
    private final int[] places = new int[MOST_ROWS];

    private final int[] met = new int[MOST_ROWS];
    private int count;

    /** The first row that each of those at hand meets. */
    private final int[] firsts = new int[MOST_ROWS];

    /**
     * Joins rows with those of a side.
     *
     * @param isHeldLeft whether the side in memory is the left one
     * @param values of the rows in memory
     * @param rest gets the rows that are due when the next sink wants no more
     */
    public ColumnJoin(
            Kind kind, HeldSide side, boolean isHeldLeft, PlacedValues values, ColumnSink next, Consumer<Object> rest) {
        this.kind = kind;
        this.side = side;
        this.isHeldLeft = isHeldLeft;
        this.held = values.open();
        this.next = next;
        this.rest = rest;
    }

    /** How rows of one form are joined. */
    @SuppressWarnings("ArrayRecordComponent") // reused for each batch
    private record Way(RowWork keys, RowValues values, RecordLoops joined, BitSet looked, Vector[] outputs) {}

    /** What is looked at of the pairs. */
    public PartsRead partsRead() {
        PartsRead ofValue = next.partsRead().value();
        return new PartsRead(
                false,
                Map.of(
                        PartsRead.KEY,
                        PartsRead.ALL,
                        PartsRead.VALUE,
                        !kind.givesPairs() ? ofValue : isHeldLeft ? ofValue.value() : ofValue.key()));
    }

    /** Joins rows as {@link ColumnSink#acceptAll} takes them; none if they are no pairs that lie in columns. */
    public int acceptAll(ColumnRows rows) throws Exception {
        Way known = way(rows);
        if (known == null) {
            return 0;
        }
        ColumnWork taking = work;
        if (taking == null || !taking.takes(rows)) {
            taking = ColumnWork.of(rows, known.keys(), true).orElse(null);
            work = taking;
        }
        if (taking == null) {
            return 0;
        }
        int done = 0;
        while (done < rows.size()) {
            int taken = Math.min(MOST_ROWS, rows.size() - done);
            taking.run(rows, done, taken, known.values());
            done += taken;
            if (!join(rows, known)) {
                return ~done;
            }
        }
        return done;
    }

    private @Nullable Way way(ColumnRows rows) {
        if (!rows.isLike(last)) {
            last = rows;
            work = null;
            way = !rows.isMapped()
                            && rows.records().form() instanceof Made pair
                            && pair.shape().type() == Pair.class
                    ? way(rows, pair)
                    : null;
        }
        return way;
    }

    private Way way(ColumnRows rows, Made pair) {
        int own = rows.columns().length;
        RowForm met = held.form().moved(own);
        if (kind == Kind.OUTER) {
            met = new Perhaps(own + held.columns().length, met);
        }
        RowForm value = pair.parts().get(1);
        RowForm both = !kind.givesPairs() ? value : isHeldLeft ? Made.pair(met, value) : Made.pair(value, met);
        RecordLoops joined = rows.records().on(Made.pair(pair.parts().get(0), both));
        BitSet looked = Objects.requireNonNullElse(
                next.componentsRead(joined.reads()), joined.form().columns());
        RowWork keys = new RowWork(
                rows.steps(),
                new Key(),
                new Itself(),
                List.of(new RowWork.Input(null, RowWork.Kind.CALLED)),
                RowWork.NO_COMPONENT);
        Vector[] blanks = new Vector[own + held.columns().length + 1];
        Arrays.setAll(blanks, column -> new Vector());
        return new Way(keys, new RowValues(keys, MOST_ROWS), joined, looked, blanks);
    }

    /** Joins the rows whose keys are there; false if the sink wants no more. */
    private boolean join(ColumnRows rows, Way known) throws Exception {
        RowValues keys = known.values();
        findAll(keys);
        if (givesEachOnce()) {
            count = select(keys.places, keys.size());
            return give(rows, known, true);
        }
        boolean wantsMore = true;
        for (int row = 0; row < keys.size(); row++) {
            if (firsts[row] == HeldSide.NONE && kind == Kind.OUTER) {
                wantsMore = add(rows, known, keys.places[row], HeldSide.NONE, wantsMore);
            }
            for (int place = firsts[row]; place != HeldSide.NONE; place = side.next(place)) {
                wantsMore = add(rows, known, keys.places[row], place, wantsMore);
            }
        }
        return give(rows, known, wantsMore);
    }

    private boolean givesEachOnce() {
        return !kind.givesPairs() || side.isUnique();
    }

    /** Takes the rows that are given, without a branch; gives how many. */
    private int select(int[] all, int rows) {
        int withMatch = kind == Kind.ANTI ? 0 : 1;
        int always = kind == Kind.OUTER ? 1 : 0;
        int taken = 0;
        for (int row = 0; row < rows; row++) {
            places[taken] = all[row];
            met[taken] = firsts[row];
            taken += ((firsts[row] >>> (Integer.SIZE - 1)) ^ withMatch) | always;
        }
        return taken;
    }

    private void findAll(RowValues keys) {
        Object numbers = keys.numbering();
        if (numbers == null || keys.numberBits() > KeyNumbers.FEW_BITS) {
            side.findAll(keys, firsts);
            return;
        }
        if (numbers != numbering || found.length < 1 << keys.numberBits()) {
            numbering = numbers;
            found = new int[1 << keys.numberBits()];
        }
        if (!findKnown(keys.keyNumbers(), keys.size())) {
            for (int row = 0; row < keys.size(); row++) {
                int number = (int) keys.keyNumbers()[row];
                if (found[number] == 0) {
                    found[number] = side.find(keys.key(row)) + 2;
                }
            }
            findKnown(keys.keyNumbers(), keys.size());
        }
    }

    /** False if some numbers are not known. */
    private boolean findKnown(long[] numbers, int rows) {
        int unknown = 0;
        for (int row = 0; row < rows; row++) {
            int place = found[(int) numbers[row]];
            unknown |= place - 1;
            firsts[row] = place - 2;
        }
        return unknown >= 0;
    }

    private boolean add(ColumnRows rows, Way known, int place, int other, boolean wantsMore) throws Exception {
        boolean goesOn = count < MOST_ROWS ? wantsMore : give(rows, known, wantsMore);
        places[count] = place;
        met[count++] = other;
        return goesOn;
    }

    /** Gives on what was joined; false if the sink wants no more, and the rest was put aside. */
    private boolean give(ColumnRows rows, Way known, boolean wantsMore) throws Exception {
        int joined = count;
        if (joined == 0) {
            return wantsMore;
        }
        count = 0;
        ColumnRows all = joined(rows, known, joined);
        given += joined;
        int taken = 0;
        try {
            if (wantsMore && given >= ColumnRows.FEWEST_ROWS) {
                taken = next.acceptAll(all);
            }
        } catch (FailedRowException e) {
            throw new FailedRowException(places[e.at()], e.reason());
        }
        boolean goesOn = wantsMore && taken >= 0;
        for (int at = taken < 0 ? ~taken : taken; at < joined; at++) {
            Object row = all.row(at);
            if (!goesOn) {
                rest.accept(row);
                continue;
            }
            try {
                goesOn = next.accept(row);
            } catch (Exception e) {
                throw new FailedRowException(places[at], e);
            }
        }
        return goesOn;
    }

    private ColumnRows joined(ColumnRows rows, Way known, int joined) {
        Vector[] own = rows.columns();
        Vector[] columns = known.outputs().clone();
        if (kind == Kind.OUTER) {
            markPresent(joined, columns[columns.length - 1].open(joined));
        }
        boolean areInPlace = givesEachOnce() && places[joined - 1] == joined - 1;
        for (int number = 0; number < columns.length - 1; number++) {
            if (!known.looked().get(number)) {
                continue;
            }
            if (number >= own.length) {
                columns[number].pick(held.columns()[number - own.length], met, 0, joined);
            } else if (areInPlace) {
                columns[number] = own[number];
            } else {
                columns[number].pick(own[number], places, 0, joined);
            }
        }
        return new ColumnRows(known.joined(), columns, joined, null);
    }

    /** Rows that meet nothing are given the first place from now on, at which nobody looks. */
    private void markPresent(int joined, long[] areThere) {
        for (int row = 0; row < joined; row++) {
            areThere[row] = met[row] != HeldSide.NONE ? 1 : 0;
            met[row] = Math.max(0, met[row]);
        }
    }
}
