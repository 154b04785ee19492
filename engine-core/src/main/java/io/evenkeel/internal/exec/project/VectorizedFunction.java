package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.Trace;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a function on vectors, without calling it and without creating objects. Its branches split the rows of a
 * batch, as SQL's {@code CASE} does, and each path computes its expressions for only its own rows, unless an earlier test has. A path is
 * {@linkplain LambdaAnalyzer#trace traced} and compiled when the first row takes it, which also proves that it is pure.
 * When it is {@link #merging}, the paths through a region end there, and all rows go on together with its values as further columns.
 *
 * <p>It gives up if an operation would throw or overflow, or a row takes a path that is not understood. The function is
 * then called, which defines the result and reports any failure. With a {@linkplain #fallBackTo fallback}, it is called
 * for only the {@link DeclinedRows} while those are few. Confined to the task's thread.
 */
final class VectorizedFunction implements ColumnFunction {
    /** Bounds the time of the analysis. */
    private static final int MAX_PATHS = 48;

    /** From so many paths on, the remaining ones are saved for at least one in {@link #ROWS_PER_RARE_PATH} rows. */
    private static final int FREE_PATHS = 16;

    private static final int ROWS_PER_RARE_PATH = 64;

    static final int MAX_COLUMNS = 64;

    private static final int MAX_REGIONS = 64;

    private final PathScope whole;
    private final BiFunction<RowForm, List<Boolean>, Trace> tracer;
    final FunctionResources resources;
    private @Nullable Node root;
    private int maxPaths = MAX_PATHS;
    private int paths;
    private int regions;

    /** The length of the current batch, and the number of its rows that are evaluated. */
    private int batchLength;

    private int batchRows;

    private @Nullable ColumnFunction fallback;

    /**
     * @param tracer returns the path of rows of the form, given the answers to its first tests
     * @param resultForm the form of the results. Its columns before {@code firstColumn} are known to be copied from the input.
     */
    VectorizedFunction(RowForm form, Function<List<Boolean>, Trace> tracer, RowForm resultForm, int firstColumn) {
        this(
                PathScope.of(form, resultForm, firstColumn),
                (same, answers) -> tracer.apply(answers),
                new FunctionResources());
    }

    /** Creates a function that runs within another one, and counts towards its memory. */
    VectorizedFunction(
            RowForm form, Function<List<Boolean>, Trace> tracer, RowForm resultForm, FunctionResources outer) {
        this(PathScope.of(form, resultForm, 0), (same, answers) -> tracer.apply(answers), new FunctionResources(outer));
    }

    private VectorizedFunction(
            PathScope whole, BiFunction<RowForm, List<Boolean>, Trace> tracer, FunctionResources resources) {
        this.whole = whole;
        this.tracer = tracer;
        this.resources = resources;
    }

    static VectorizedFunction of(
            RowForm form, SerializableFunction<Object, Object> function, RowForm resultForm, int firstColumn) {
        return new VectorizedFunction(
                form, answers -> LambdaAnalyzer.trace(function, form, answers), resultForm, firstColumn);
    }

    /** Works like {@link #of}, but merges the branches of each {@linkplain Decision.Enters region}. */
    static VectorizedFunction merging(
            RowForm form, SerializableFunction<Object, Object> function, RowForm resultForm, int firstColumn) {
        return new VectorizedFunction(
                PathScope.of(PathScope.withSkipped(form, List.of()), resultForm, firstColumn),
                (input, answers) -> LambdaAnalyzer.traceRegions(function, input, answers),
                new FunctionResources());
    }

    /**
     * Returns whether it is worth trying in place of a loop that stores each result. For primitives, that loop is
     * faster if the function branches, or may throw as in a division of integers, which the JIT replaces by a
     * multiplication.
     */
    static boolean paysToStore(RowForm form, Object function, ComputedColumns computed) {
        if (pays(form, computed)) {
            return true;
        }
        Analysis analysis = LambdaAnalyzer.analyze(function, form);
        return computed.types().size() <= MAX_COLUMNS
                && !analysis.branches()
                && (analysis.isRemovable() || readsNestedRow(form, computed));
    }

    /** Such a row may be null, so the function may throw. But the JIT seldom eliminates its objects from the loop. */
    private static boolean readsNestedRow(RowForm form, ComputedColumns computed) {
        return form.parts().stream()
                .anyMatch(part -> !part.shapes().isEmpty() && part.columns().intersects(computed.used()));
    }

    /**
     * Returns whether it is worth trying. A loop that consumes primitives as it computes them is faster than several
     * passes.
     */
    static boolean pays(RowForm form, ComputedColumns computed) {
        return computed.types().size() <= MAX_COLUMNS
                && (form.createsObjects(computed.used())
                        || form instanceof RowForm.Elements
                        || !computed.types().stream().allMatch(Class::isPrimitive));
    }

    /** Sets what computes the declined rows. */
    void fallBackTo(ColumnFunction calls) {
        fallback = calls;
    }

    /** Makes it give up at fewer paths than usual. */
    void limitPaths(int limit) {
        maxPaths = limit;
    }

    /** Returns whether it has needed more paths than it may have. */
    boolean hasTooManyPaths() {
        return paths > maxPaths;
    }

    @Override
    public Vector @Nullable [] compute(Vector[] columns, int rows, int[] positions, int count) {
        MergedResults results = whole.results();
        try {
            results.clear();
            batchLength = rows;
            batchRows = count;
            if (fallback != null) {
                resources.declined.allow(count);
            }
            resources.matches.values().forEach(RegexMatches::clear);
            if (count > 0) {
                root = root == null ? new Node(whole, List.of(), newPath(whole, List.of()), null) : root;
                root.evaluate(columns, positions, count);
            }
            int[] declined = resources.declined.toArray();
            if (declined.length > 0) {
                Vector[] called = Objects.requireNonNull(fallback).compute(columns, rows, declined, declined.length);
                if (called == null) {
                    return null;
                }
                results.replace(called, declined);
            }
            return results.merge(rows);
        } catch (NotVectorizableException | ArithmeticException e) {
            return null;
        }
    }

    private Trace newPath(PathScope scope, List<Boolean> answers) {
        NotVectorizableException.unless(++paths <= maxPaths);
        return tracer.apply(scope.input(), answers);
    }

    /** Independent branches multiply the paths, of which most have few rows. Those are left to calls. */
    private boolean isNotWorthAPath(int rows) {
        return paths >= FREE_PATHS
                && (paths == MAX_PATHS || rows * ROWS_PER_RARE_PATH < batchRows)
                && !resources.isNested
                && resources.declined.allows(rows);
    }

    private void decline(int[] positions, int count) {
        for (int i = 0; i < count; i++) {
            resources.declined.add(positions[i]);
        }
    }

    /** A failure of the static initialiser is an error, as it would be in a call. */
    private static void initialize(Class<?> type) {
        try {
            Class.forName(type.getName(), true, type.getClassLoader());
        } catch (ClassNotFoundException hidden) {
            throw new NotVectorizableException();
        }
    }

    /** The rest of the function after some answers to its tests. */
    private final class Node {
        private final PathScope scope;
        private final List<Boolean> answers;
        private final Trace trace;
        private @Nullable ResultProgram result;
        private @Nullable BranchProgram branch;

        /** The scope within the region that starts here; null if there is none. */
        private @Nullable PathScope region;

        private @Nullable Node ifTrue;
        private @Nullable Node ifFalse;
        private boolean isDeclined;

        /** The size of its program, and the most rows that this has run on. */
        private int registers;

        private int maxRows;

        /** The compiler of the last test up to and including this node; null if there is none. */
        private @Nullable ExpressionCompiler tested;

        Node(PathScope scope, List<Boolean> answers, Trace trace, @Nullable ExpressionCompiler tested) {
            this.scope = scope;
            this.answers = answers;
            this.trace = trace;
            this.tested = tested;
            try {
                compile();
            } catch (NotVectorizableException e) {
                isDeclined = true;
            }
        }

        private void compile() {
            ExpressionCompiler compiler = new ExpressionCompiler(scope.input(), resources, tested);
            if (answers.size() >= trace.tests().size()) {
                result = new ResultProgram(compiler, trace, scope.resultForm(), scope.firstColumn(), scope.width());
            } else if (trace.tests().get(answers.size()) instanceof Decision.Initialized used) {
                initialize(used.type());
            } else if (trace.tests().get(answers.size()) instanceof Decision.Enters entry) {
                NotVectorizableException.unless(regions < MAX_REGIONS);
                entry.roots().forEach(compiler::compile);
                region = scope.inside(entry.types());
                tested = compiler;
            } else {
                branch = new BranchProgram(compiler, trace.tests().get(answers.size()));
                tested = compiler;
            }
            registers = compiler.program.size() + (region == null ? 0 : region.width());
        }

        void evaluate(Vector[] columns, int[] positions, int count) {
            if (count > maxRows) {
                resources.reserve(registers, count - maxRows);
                maxRows = count;
            }
            BranchProgram test = branch;
            if (isDeclined) {
                decline(positions, count);
            } else if (result != null) {
                scope.results().add(result.run(columns, positions, count), positions, count);
            } else if (region != null) {
                merge(region, columns, positions, count);
            } else if (test == null) {
                next(true).evaluate(columns, positions, count);
            } else {
                long version = resources.declined.version();
                int holding = test.split(columns, positions, count);
                if (holding == 0 || holding == count) {
                    descend(holding > 0, columns, positions, count, version);
                } else {
                    boolean common = 2 * holding > count; // which gets its paths first
                    int most = Math.max(holding, count - holding);
                    descend(common, columns, test.positions(common), most, version);
                    descend(!common, columns, test.positions(!common), count - most, version);
                }
            }
        }

        /** Takes all rows through a region, and then on from its end. */
        private void merge(PathScope inside, Vector[] columns, int[] positions, int count) {
            long version = resources.declined.version();
            Objects.requireNonNull(tested).program.run(columns, positions, count);
            inside.results().clear();
            descend(true, columns, positions, count, version);
            descend(false, inside.appendResults(columns, batchLength), positions, count, version);
        }

        /** Leaves out the rows that were declined since a version, whose answers are meaningless. */
        private void descend(boolean answer, Vector[] columns, int[] positions, int count, long version) {
            if (answer && ifTrue == null && region == null && isNotWorthAPath(count)) {
                decline(positions, count);
                return;
            } else if (resources.declined.version() == version) {
                next(answer).evaluate(columns, positions, count);
                return;
            }
            int[] others = resources.declined.others(positions, count);
            if (others.length > 0) {
                next(answer).evaluate(columns, others, others.length);
            }
        }

        private Node next(boolean answer) {
            Node known = answer ? ifTrue : ifFalse;
            return known != null ? known : addNext(answer);
        }

        private Node addNext(boolean answer) {
            List<Boolean> longer =
                    Stream.concat(answers.stream(), Stream.of(answer)).toList();
            Node next;
            if (region == null) {
                next = new Node(scope, longer, answer ? newPath(scope, longer) : trace, tested);
            } else {
                PathScope other = answer ? region : scope.after(region, regions++);
                next = new Node(other, longer, tracer.apply(other.input(), longer), tested);
            }
            ifTrue = answer ? next : ifTrue;
            ifFalse = answer ? ifFalse : next;
            return next;
        }
    }
}
