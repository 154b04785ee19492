package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.Trace;
import io.evenkeel.internal.lambda.Traversed;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The parts of a string that a function splits. The code that leads to the string runs once for each row. Confined to the task's thread. */
final class SplitPairs extends ElementPairs {
    private static final RowForm STRING = new RowForm.Column(0, String.class);
    private static final RowForm NUMBERED = RowForm.Struct.pair(STRING, new RowForm.Column(1, int.class));

    /** Computes the strings; null once it has given up. */
    private @Nullable VectorizedFunction source;

    /** Null until a row has reached a split. */
    private @Nullable Tokenizer tokenizer;

    /** The number of parts at the end of a string that get no pair, but are read with earlier ones. */
    private int span;

    private Vector strings = new Vector();
    private Dictionary parts = Dictionary.flat(Concatenation.STRINGS, 0, 0);
    private final long[] ids = new long[Batch.MAX_ROWS];

    SplitPairs(ColumnRows rows, SerializableFunction<?, ?> function) {
        RowForm form = RowForm.Struct.pair(rows.records().form(), new RowForm.Unread());
        this.source = new VectorizedFunction(
                form,
                answers -> ofString(LambdaAnalyzer.trace(function, form, Traversed.Split.STRING, answers)),
                STRING,
                0);
    }

    /** Compiles a later part of the same string, whose id follows that of the current one. Returns null for any other operation. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Value.Expression expression) {
        if (!expression.name().equals(Value.Expression.LATER_PART)) {
            return null;
        }
        int current = compiler.word(expression.operands().get(0));
        int distance = compiler.word(expression.operands().get(1));
        return new RowForm.Column(compiler.program.mapUnless(current, distance, 0, Long::sum), String.class);
    }

    /** Replaces a split by its string. All paths must split in the same way. */
    private Trace ofString(Trace trace) {
        if (!(trace.result() instanceof Value.Struct found && found.parts().get(0) instanceof Value.Expression split)) {
            return trace;
        }
        int wanted = (int) ExpressionCompiler.literal(found.parts().get(1));
        span = tokenizer == null ? wanted : span;
        Pattern separators =
                (Pattern) ExpressionCompiler.literal(split.operands().get(1));
        int limit = (int) ExpressionCompiler.literal(split.operands().get(2));
        tokenizer = tokenizer == null ? new Tokenizer(separators, limit) : tokenizer;
        NotVectorizableException.unless(limit <= 0 && span == wanted && tokenizer.isFor(separators, limit));
        return new Trace(trace.tests(), split.operands().get(0), trace.roots());
    }

    @Override
    public boolean open(ColumnRows rows, int[] positions, int count) {
        Vector[] results = source == null ? null : source.compute(rows.columns(), rows.end(), positions, count);
        if (results == null) {
            source = null;
            return false;
        }
        strings = results[0];
        return strings.dictionary().isUtf8();
    }

    @Override
    public boolean hasGivenUp() {
        return source == null;
    }

    @Override
    public int pair(int[] positions, int from, int to) {
        int lastLength = parts.start(parts.size());
        parts = Dictionary.flat(Concatenation.STRINGS, Batch.MAX_ROWS, lastLength + lastLength / 8);
        size = 0;
        int index = from;
        while (index < to
                && size < Batch.MAX_ROWS
                && parts.start(parts.size()) < Batch.MAX_BYTES
                && add(positions[index])) {
            index++;
        }
        return index;
    }

    private boolean add(int position) {
        int id = (int) strings.get(position);
        int first = parts.size();
        if (id != 0
                && !Objects.requireNonNull(tokenizer).split(strings.dictionary(), id, Batch.MAX_ROWS - size, parts)) {
            return false;
        }
        if (first >= parts.size() - span) {
            parents[size] = position;
            ids[size++] = 0;
        }
        for (int part = first; part < parts.size() - span; part++) {
            parents[size] = position;
            ids[size++] = part;
        }
        return true;
    }

    @Override
    Traversed traversed() {
        return Traversed.Split.ELEMENTS;
    }

    @Override
    RowForm elementForm() {
        return NUMBERED;
    }

    @Override
    void load(int column, Vector into) {
        if (column == 0) {
            System.arraycopy(ids, 0, into.open(size), 0, size);
            into.use(parts);
        } else {
            loadPositions(into);
        }
    }
}
