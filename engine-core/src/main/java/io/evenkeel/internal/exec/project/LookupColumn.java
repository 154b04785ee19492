package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.vector.DistinctValues;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of {@link LookupEntries}, or one of their components, to vectors. A cached entry is converted
 * once, when the first row needs it. Confined to the task's thread.
 */
final class LookupColumn implements CallResults.Step {
    /** The size of the cache is checked between batches, so strings are not cached if one batch has more than this. */
    private static final int MAX_NEW_CHARACTERS = 1 << 18;

    private final LookupEntries entries;
    private final int numbers;
    private final RecordShape.@Nullable Component component;
    private final CallResults results;
    private final Vector[] outputs;

    /** The generation of the entries that the next three fields belong to. */
    private int generation = -1;

    private BitSet isConverted = new BitSet();

    /** For each output, the word of each converted entry. */
    private final long[][] words;

    /** Null unless the words are the ids of strings. */
    private @Nullable DistinctValues strings;

    private long[] unconverted = {};
    private @Nullable Object[] objects = {};

    private boolean hasLongStrings;

    private LookupColumn(LookupEntries entries, int numbers, Class<?> type, RecordShape.@Nullable Component component) {
        this.entries = entries;
        this.numbers = numbers;
        this.component = component;
        this.results = new CallResults(type, VectorWriter.Usage.SCAN);
        this.outputs = Vector.array(results.types().size());
        this.words = new long[outputs.length][];
    }

    /**
     * Adds the step to a program, and returns the form of its values.
     *
     * @param numbers the register with the numbers of the entries
     * @param component null for the values themselves
     */
    static RowForm compile(
            ExpressionCompiler compiler,
            LookupEntries entries,
            int numbers,
            Class<?> type,
            RecordShape.@Nullable Component component) {
        LookupColumn column = new LookupColumn(entries, numbers, type, component);
        return column.results.addStep(compiler, column);
    }

    @Override
    public Vector[] run(Vector[] registers, int count) {
        if (generation != entries.generation()) {
            generation = entries.generation();
            isConverted = new BitSet();
            Arrays.fill(words, new long[0]);
            strings = results.types().contains(String.class) ? new DistinctValues(Concatenation.STRINGS) : null;
        }
        long[] wanted = registers[numbers].words(count);
        if (!entries.isCached() || hasLongStrings || !convertNew(wanted, count)) {
            return convert(wanted, count);
        }
        for (int i = 0; i < outputs.length; i++) {
            gather(words[i], wanted, count, outputs[i].open(count));
            outputs[i].use(strings == null ? null : strings.dictionary());
            outputs[i].settle(count);
        }
        return outputs;
    }

    private static void gather(long[] known, long[] wanted, int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = known[(int) wanted[row]];
        }
    }

    /** Caches the entries that are not yet converted. Returns false if their strings are too long for that. */
    private boolean convertNew(long[] wanted, int count) {
        unconverted = unconverted.length < count ? new long[count] : unconverted;
        int added = 0;
        for (int row = 0; row < count; row++) {
            if (!isConverted.get((int) wanted[row])) {
                unconverted[added++] = wanted[row];
            }
        }
        if (added == 0) {
            return true;
        }
        long before = bytes();
        Vector[] converted = convert(unconverted, added);
        if (hasLongStrings) {
            return false;
        }
        for (int i = 0; i < words.length; i++) {
            long[] fresh = (strings == null ? converted[i] : strings.ids(converted[i], added, true)).words(added);
            words[i] = words[i].length < entries.capacity() ? Arrays.copyOf(words[i], entries.capacity()) : words[i];
            for (int next = 0; next < added; next++) {
                words[i][(int) unconverted[next]] = fresh[next];
                isConverted.set((int) unconverted[next]);
            }
        }
        entries.addColumnBytes(bytes() - before);
        return true;
    }

    private long bytes() {
        return (long) Long.BYTES * words.length * words[0].length + (strings == null ? 0 : strings.bytes());
    }

    /** Each stage is a short loop of its own, so that the cache misses of several rows overlap. */
    private Vector[] convert(long[] wanted, int count) {
        objects = objects.length < count ? new Object[count] : objects;
        for (int row = 0; row < count; row++) {
            Object value = present(entries.value(wanted[row]));
            objects[row] = component == null ? value : component.valueOf(value);
        }
        long length = 0;
        for (int row = 0; row < count; row++) {
            length += objects[row] instanceof String text ? text.length() : 0;
        }
        hasLongStrings |= length > MAX_NEW_CHARACTERS;
        results.nextBatch(count);
        for (int row = 0; row < count; row++) {
            results.store(present(objects[row]), row);
        }
        return results.vectors();
    }

    /** An expression is never null, so the function is called if a value is. */
    private static Object present(@Nullable Object value) {
        if (value == null) {
            throw new NotVectorizableException();
        }
        return value;
    }
}
