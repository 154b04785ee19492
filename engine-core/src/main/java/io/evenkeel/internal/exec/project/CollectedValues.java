package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.ElementCollector;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The values that the rounds of a {@link FoldKernel} pass to an {@link ElementCollector}, grouped by their rows. Confined to the
 * task's thread.
 */
final class CollectedValues {
    /** The limit for the values of a batch, before and after they are collected. */
    private static final long MAX_BYTES = 2L * Batch.MAX_BYTES;

    private final ElementCollector collector;

    /** The column that is 1 where a step has a value. */
    private final int flag;

    private final RecordLoops elements;
    private final Class<?>[] types;
    private final MergedResults merged;
    private final Vector results = new Vector();

    /** The row of each value of each round. {@link #finish} replaces it by the position of the value. */
    private final List<int[]> rounds = new ArrayList<>();

    /** The number of values of each row, and then the position after them. */
    private final int[] ends = new int[Batch.MAX_ROWS];

    private final int[] picks = new int[Batch.MAX_ROWS];
    private int count;
    private int total;
    private long bytes;

    /** @param form that of the values, whose columns follow the flag */
    CollectedValues(ElementCollector collector, int flag, RowForm form) {
        this.collector = collector;
        this.flag = flag;
        this.elements = RecordLoops.of(form.moved(-flag - 1));
        this.types = elements.form().types();
        this.merged = new MergedResults(List.of(types));
    }

    /** Starts on some rows. */
    void start(int rows) {
        Arrays.fill(ends, 0, rows, 0);
        merged.clear();
        rounds.clear();
        count = rows;
        total = 0;
        bytes = 0;
    }

    /** Takes the values of a round, given its columns and the row of each of its lists. */
    void add(Vector[] columns, int[] rows, int size) {
        int found = Positions.ofMarked(columns[flag].words(size), 0, size, picks);
        if (found == 0) {
            return;
        }
        Vector[] picked = Vector.picked(Arrays.copyOfRange(columns, flag + 1, flag + 1 + types.length), picks, found);
        for (int column = 0; column < picked.length; column++) {

            bytes += picked[column].isConstant() ? 0 : (long) Long.BYTES * found;
            if (types[column] == String.class) {
                bytes += MergedResults.detachStrings(picked[column], found, MAX_BYTES - bytes);
            }
        }
        total += found;
        NotVectorizableException.unless(bytes <= MAX_BYTES && total <= MAX_BYTES / Long.BYTES);
        int[] owners = new int[found];
        for (int i = 0; i < found; i++) {
            owners[i] = rows[picks[i]];
            ends[owners[i]]++;
        }
        rounds.add(owners);
        merged.add(picked, owners, found);
    }

    /**
     * Returns the collector's result for each row.
     *
     * @param failed gets the rows for which the collector throws
     */
    Vector finish(IntConsumer failed) {
        Vector[] columns = groupByRow();
        if (collector.keepsAll()) {
            return lists(columns, total);
        }
        @Nullable Object[] values = new Object[total];
        RowAssembler assembler = elements.assembler();
        Arrays.setAll(values, position -> assembler.make(columns, position));
        int[] order = arrange(values, failed);
        if (collector.resultType() != List.class) {
            return reduce(values, order);
        }
        int size = count == 0 ? 0 : ends[count - 1];
        return lists(Vector.picked(columns, order, size), size);
    }

    /** Returns the values in the order of their rows. */
    private Vector[] groupByRow() {
        for (int row = 0, start = 0; row < count; row++) {
            int size = ends[row];
            ends[row] = start;
            start += size;
        }
        for (int[] owners : rounds) {
            for (int i = 0; i < owners.length; i++) {
                owners[i] = ends[owners[i]]++;
            }
        }
        return merged.merge(total);
    }

    /** Returns the positions of the values after any sorting and removal of duplicates, to which {@link #ends} then refer. */
    private int[] arrange(@Nullable Object[] values, IntConsumer failed) {
        int[] order = new int[total];
        for (int row = 0, position = 0, end = 0; row < count; row++) {
            int start = end;
            while (position < ends[row]) {
                order[end++] = position++;
            }
            try {
                end = collector.arrange(values, order, start, end);
            } catch (RuntimeException e) {
                failed.accept(row); // the call of the function reports it
                end = start;
            }
            ends[row] = end;
        }
        return order;
    }

    private Vector lists(Vector[] columns, int size) {
        ComputedLists child = new ComputedLists(elements, collector.isMutableList());
        child.complete(columns, size);
        Dictionary lists = Dictionary.flat(null, count, 0);
        long[] ids = results.open(count);
        for (int row = 0; row < count; row++) {
            ids[row] = lists.addList(ends[row], child);
        }
        results.use(lists);
        return results;
    }

    private Vector reduce(@Nullable Object[] values, int[] order) {
        Class<?> type = collector.resultType();
        Dictionary strings = type == String.class ? Dictionary.flat(Concatenation.STRINGS, count, 0) : null;
        long[] words = results.open(count);
        for (int row = 0; row < count; row++) {
            Object result = collector.reduce(values, order, row == 0 ? 0 : ends[row - 1], ends[row]);
            if (strings != null) {
                NotVectorizableException.unless(
                        (long) strings.start(strings.size()) + ((String) result).length() <= MAX_BYTES);
                words[row] = strings.add(result);
            } else {
                words[row] = PrimitiveKind.of(type).word(result);
            }
        }
        results.use(strings);
        return results;
    }
}
