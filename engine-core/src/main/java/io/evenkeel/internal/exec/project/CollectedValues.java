package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.ElementCollector;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The values that the rounds of a {@link FoldKernel} pass to an {@link ElementCollector}, grouped by their rows. Confined to the
 * task's thread.
 */
final class CollectedValues {
    /** The limit for the strings of a batch, before and after they are collected. */
    private static final long MAX_BYTES = 2L * Batch.MAX_BYTES;

    private final ElementCollector collector;

    /** The column that is 1 where a step has a value. */
    private final int flag;

    private final RowAssembler assembler;
    private final int[] stringColumns;
    private final Vector results = new Vector();

    /** Each row has room for one value per element of its list, from its start on. */
    private @Nullable Object[] values = {};

    private final int[] starts = new int[Batch.MAX_ROWS];
    private final int[] ends = new int[Batch.MAX_ROWS];
    private int count;
    private long bytes;

    CollectedValues(ElementCollector collector, int flag, RowForm form) {
        this.collector = collector;
        this.flag = flag;
        this.assembler = RecordLoops.of(form).assembler();
        Class<?>[] types = form.types();
        this.stringColumns =
                form.columns().stream().filter(i -> types[i] == String.class).toArray();
    }

    /** Returns the form of single values of a type, or of records of such, over the next columns. */
    static RowForm formOf(Class<?> type, AtomicInteger columns, int depth) {
        NotVectorizableException.unless(columns.get() + depth <= VectorizedFunction.MAX_COLUMNS);
        if (LogicalType.isSingleValue(type)) {
            return RowForm.ofDeclared(type, columns::getAndIncrement);
        }
        NotVectorizableException.unless(RecordLoops.of(type).isPresent());
        RecordShape shape = RecordShape.of(type);
        List<RowForm> parts = shape.components().stream()
                .map(component -> formOf(component.type(), columns, depth + 1))
                .toList();
        return new RowForm.OrNull(columns.getAndIncrement(), new RowForm.Struct(shape, parts));
    }

    /** Starts on some rows, given the ranges of their elements. */
    void start(int[] firstElements, int[] elementEnds, int rows) {
        int total = 0;
        for (int row = 0; row < rows; row++) {
            starts[row] = total;
            total += elementEnds[row] - firstElements[row];
            NotVectorizableException.unless(total <= MAX_BYTES / Long.BYTES);
        }
        System.arraycopy(starts, 0, ends, 0, rows);
        values = new Object[total];
        count = rows;
        bytes = 0;
    }

    /** Takes the values of a round, given its columns and the row of each of its lists. */
    void add(Vector[] columns, int[] rows, int size) {
        for (int column : stringColumns) {
            bytes += MergedResults.length(columns[column].dictionary(), columns[column].words(size), size);
        }
        NotVectorizableException.unless(bytes <= MAX_BYTES);
        long[] hasValue = columns[flag].words(size);
        assembler.preload(columns);
        for (int i = 0; i < size; i++) {
            if (hasValue[i] != 0) {
                values[ends[rows[i]]++] = assembler.make(columns, i);
            }
        }
    }

    /**
     * Returns the collector's result for each row.
     *
     * @param failed gets the rows for which the collector throws
     */
    Vector finish(IntConsumer failed) {
        Class<?> type = collector.resultType();
        Dictionary objects = Dictionary.flat(type == String.class ? Concatenation.STRINGS : null, count, 0);
        long[] words = results.open(count);
        for (int row = 0; row < count; row++) {
            Object result = collect(row);
            if (result == null) {
                failed.accept(row);
                words[row] = 0;
            } else if (result instanceof String string) {
                NotVectorizableException.unless((long) objects.start(objects.size()) + string.length() <= MAX_BYTES);
                words[row] = objects.add(string);
            } else {
                words[row] = type.isPrimitive() ? PrimitiveKind.of(type).word(result) : objects.addObject(result);
            }
        }
        results.use(type.isPrimitive() ? null : objects);
        values = new Object[0];
        return results;
    }

    private @Nullable Object collect(int row) {
        try {
            return collector.collect(values, starts[row], ends[row]);
        } catch (RuntimeException e) {
            return null; // the call of the function reports it
        }
    }
}
