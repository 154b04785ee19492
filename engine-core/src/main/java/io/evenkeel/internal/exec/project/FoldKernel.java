package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.lambda.ElementCollector;
import io.evenkeel.internal.lambda.Fold;
import io.evenkeel.internal.lambda.Trace;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a {@link Fold} over the child vectors of a scan's lists. It goes through the lists of all rows in lockstep: round
 * k applies the step, as a {@link VectorizedFunction}, to element k of each list that has not ended. So each row sees its
 * elements in order, and any step works, whether or not it is associative. Confined to the task's thread.
 */
final class FoldKernel implements VectorProgram.Step {
    /** The evaluation ends if the rounds have fewer elements than this on average, as with a few long lists. */
    private static final int MIN_ELEMENTS_PER_ROUND = 16;

    private static final int FREE_ROUNDS = 1 << 13;

    /** Its arrays, and the copies of each column of the variables, count as so many registers. */
    private static final int OWN_REGISTERS = 3;

    private final Fold fold;
    private final VectorProgram program;
    private final FunctionResources resources;
    private final RowForm rowForm;
    private final int lists;

    /** The register with the index of the first element. */
    private final int firstIndexes;

    /** The form of each variable, and of all. */
    private final List<RowForm> forms = new ArrayList<>();

    private final RowForm variables;

    /** The registers with the first values of the columns that pass from round to round. Those of a collector do not. */
    private final int[] initial;

    private final Vector[] carried;
    private final MergedResults ended;
    private final @Nullable CollectedValues collected;
    private Vector[] results = {};

    /** The length of the strings that were copied for {@link #ended}. */
    private long endedBytes;

    private @Nullable RowForm elementForm;
    private @Nullable VectorizedFunction step;
    private PickedColumns inputs = new PickedColumns(0);
    private long rounds;
    private long elements;

    /** For each list that has not ended: its row in the program and in the batch, its next element, and the end of these. */
    private final int[] rows = new int[Batch.MAX_ROWS];

    private final int[] positions = new int[Batch.MAX_ROWS];
    private final int[] children = new int[Batch.MAX_ROWS];
    private final int[] ends = new int[Batch.MAX_ROWS];
    private int active;

    /** The indexes in the last round of the lists that go on, and of the others. */
    private final int[] continuing = new int[Batch.MAX_ROWS];

    private final int[] ending = new int[Batch.MAX_ROWS];

    private FoldKernel(ExpressionCompiler compiler, Fold fold) {
        this.fold = fold;
        this.program = compiler.program;
        this.resources = compiler.resources;
        this.rowForm = compiler.rows;
        this.lists = compiler.lists(compiler.find(fold.list()));
        this.firstIndexes = compiler.word(fold.firstIndex());
        ResultForms layout = new ResultForms(0);
        fold.types().forEach(type -> forms.add(layout.ofType(type)));
        int width = layout.end();
        this.variables = ResultForms.nested(forms);
        resources.reserve(OWN_REGISTERS * (1 + width));

        ElementCollector collector = fold.collector();
        int carriedWidth = collector == null ? width : ((Column) forms.get(forms.size() - 2)).number();
        this.collected =
                collector == null ? null : new CollectedValues(collector, carriedWidth, forms.get(forms.size() - 1));
        ResultProgram first =
                new ResultProgram(compiler, new Trace(List.of(), fold.initial(), List.of()), variables, 0, width);
        this.initial = IntStream.range(0, carriedWidth).map(first::output).toArray();
        this.carried = Vector.array(carriedWidth);
        this.ended = new MergedResults(Arrays.asList(variables.types()).subList(0, carriedWidth));
    }

    /** Adds the steps of a fold to a program, and returns the forms of all its results. */
    static Map<Value, RowForm> compile(ExpressionCompiler compiler, Fold fold) {
        return new FoldKernel(compiler, fold).addSteps();
    }

    private Map<Value, RowForm> addSteps() {
        int first = program.add(this);
        for (int i = 1; i < carried.length + (collected == null ? 0 : 1); i++) {
            int column = i;
            program.add((registers, count) -> results[column]);
        }
        Map<Value, RowForm> compiled = new HashMap<>();
        for (int i = 0; i < forms.size() - (collected == null ? 0 : 2); i++) {
            addResult(i, forms.get(i).moved(first), compiled);
        }
        if (collected != null) {
            int last = forms.size() - 1;
            addResult(last, new Column(first + carried.length, fold.result(last).type()), compiled);
        }
        return compiled;
    }

    private void addResult(int variable, RowForm form, Map<Value, RowForm> compiled) {
        if (form instanceof RowForm.OrNull nullable) {
            compiled.put(fold.presence(variable), new Column(nullable.number(), int.class));
        } else if (form.isNullable()) {
            int flag = program.mapWith(((Column) form).number(), 0, (id, none) -> id == none ? 0 : 1);
            compiled.put(fold.presence(variable), new Column(flag, int.class));
        }
        compiled.put(fold.result(variable), form instanceof RowForm.OrNull nullable ? nullable.form() : form);
    }

    @Override
    public Vector run(Vector[] registers, int count) {
        Dictionary offsets = registers[lists].dictionary();
        if (!(offsets.listElements() instanceof ListElements child)) {
            throw new NotVectorizableException();
        }
        ColumnRows all = child.rows();
        VectorizedFunction function = stepFor(all.records().form());
        ended.clear();
        endedBytes = 0;
        int found = start(offsets, registers[lists].words(count), registers[firstIndexes].words(count), count);
        if (collected != null) {
            collected.start(count);
        }
        Vector[] state = Arrays.stream(initial).mapToObj(i -> registers[i]).toArray(Vector[]::new);
        advance(state, found, 0);
        while (active > 0) {
            elements += active;
            NotVectorizableException.unless(++rounds <= FREE_ROUNDS + elements / MIN_ELEMENTS_PER_ROUND);
            state = function.compute(inputs(all.columns()), active, resources.allRows, active);
            if (state == null) {
                throw new NotVectorizableException();
            }
            if (collected != null) {
                collected.add(state, rows, active);
            }
            advance(state, split(state[0]), 1);
        }
        results = ended.merge(count);
        if (collected != null) {
            results = Arrays.copyOf(results, carried.length + 1);
            results[carried.length] = collected.finish(row -> resources.declined.add(program.positions()[row]));
        }
        return results[0];
    }

    /** Starts all lists, and returns how many have elements. */
    private int start(Dictionary offsets, long[] ids, long[] skipped, int count) {
        System.arraycopy(resources.allRows, 0, rows, 0, count);
        System.arraycopy(program.positions(), 0, positions, 0, count);
        active = count;
        int found = 0;
        for (int row = 0; row < count; row++) {
            int id = (int) ids[row];
            int length = offsets.length(id);
            if (!offsets.isInChildVectors(id)) {
                resources.declined.add(positions[row]);
            }
            ends[row] = offsets.start(id) + length;
            length = skipped[row] < 0 ? 0 : (int) Math.max(0, length - skipped[row]);
            children[row] = ends[row] - length;
            continuing[found] = row;
            ending[row - found] = row;
            found += -length >>> (Integer.SIZE - 1);
        }
        return found;
    }

    /** Finds the lists that go on after a round, and returns their number. */
    private int split(Vector statuses) {
        long[] status = statuses.words(active);
        int found = 0;
        for (int i = 0; i < active; i++) {
            continuing[found] = i;
            ending[i - found] = i;
            int isRunning = (int) ((Math.abs(status[i]) - 1) >>> (Long.SIZE - 1));
            found += isRunning & ((children[i] + 1 - ends[i]) >>> (Integer.SIZE - 1));
        }
        return found;
    }

    /** Stores the variables of the lists that end, and moves the others on by some elements. */
    private void advance(Vector[] state, int remaining, int distance) {
        int done = active - remaining;
        if (done > 0) {
            Vector[] last = Vector.array(carried.length);
            int[] doneRows = new int[done];
            for (int column = 0; column < last.length; column++) {
                last[column].pick(state[column], ending, 0, done);
                if (last[column].dictionary().isFlat()) {
                    endedBytes += MergedResults.detachStrings(last[column], done, Batch.MAX_BYTES - endedBytes);
                }
            }
            for (int i = 0; i < done; i++) {
                doneRows[i] = rows[ending[i]];
            }
            ended.add(last, doneRows, done);
        }
        for (int column = 0; column < carried.length && remaining > 0; column++) {
            carried[column].pick(state[column], continuing, 0, remaining);
        }
        for (int i = 0; i < remaining; i++) {
            int from = continuing[i];
            rows[i] = rows[from];
            positions[i] = positions[from];
            children[i] = children[from] + distance;
            ends[i] = ends[from];
        }
        active = remaining;
    }

    /** Returns the columns of a round: those of the rows, of the elements, and of the variables. */
    private Vector[] inputs(Vector[] ofElements) {

        int rowWidth = rowForm.columns().length();
        int width = rowWidth + Objects.requireNonNull(elementForm).columns().length();
        inputs.pick(0, rowWidth, program.columns(), positions, active);
        inputs.pick(rowWidth, width, ofElements, children, active);
        System.arraycopy(carried, 0, inputs.vectors, width, carried.length);
        return inputs.vectors;
    }

    private VectorizedFunction stepFor(RowForm form) {
        if (step == null || !form.equals(elementForm)) {
            int rowWidth = rowForm.columns().length();
            int width = rowWidth + form.columns().length();
            RowForm input = Struct.pair(rowForm, Struct.pair(form.moved(rowWidth), variables.moved(width)));
            elementForm = form;
            inputs = new PickedColumns(input.columns().length());
            step = new VectorizedFunction(input, answers -> fold.traceStep(input, answers), variables, resources);
            step.fallBackTo((columns, size, declined, count) -> decline(declined, count));
        }
        return step;
    }

    /** Leaves the rows of some lists to a call of the whole function, and returns variables that end their folds. */
    private Vector[] decline(int[] indexes, int count) {
        for (int i = 0; i < count; i++) {
            resources.declined.add(positions[indexes[i]]);
        }
        Vector[] state = Vector.array(variables.columns().length());
        state[0].fill(1);
        return state;
    }
}
