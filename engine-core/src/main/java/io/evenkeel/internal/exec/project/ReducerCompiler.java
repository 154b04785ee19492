package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.VectorProgram.Instruction;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.SerializedLambdas;
import io.evenkeel.internal.lambda.Trace;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Traces all paths through a reduce function, and compiles them into a {@link WordReducer}. The columns of the state
 * come first, and are followed by those of the value and of the result. Confined to one thread.
 */
final class ReducerCompiler {
    /** Bounds the time of the analysis. */
    private static final int MAX_PATHS = 64;

    private final SerializableBiFunction<?, ?, ?> function;
    private final WordRows rows;
    private final int columns;
    private final RowForm arguments;
    private final ReducerCode code;
    private int paths;
    private boolean hasResult;

    ReducerCompiler(SerializableBiFunction<?, ?, ?> function, WordRows rows) {
        this.function = function;
        this.rows = rows;
        this.columns = rows.form().columns().length();
        this.arguments = RowForm.Struct.pair(rows.form(), rows.form().moved(columns));
        this.code = new ReducerCode(rows.columns(), columns);
    }

    Optional<WordReducer> compile() {
        int root = follow(List.of());
        return hasResult ? Optional.of(code.define(root)) : Optional.empty();
    }

    private int follow(List<Boolean> answers) {
        return ++paths > MAX_PATHS
                ? ReducerCode.UNKNOWN
                : node(answers, LambdaAnalyzer.traceReduce(function, arguments, answers));
    }

    /** Compiles the rest of the function after some answers to its tests. */
    private int node(List<Boolean> answers, Trace trace) {
        ExpressionCompiler compiler = new ExpressionCompiler(arguments, new FunctionResources());
        try {
            if (answers.size() >= trace.tests().size()) {
                return result(compiler, trace);
            }
            Decision.Test test = trace.tests().get(answers.size());
            if (test instanceof Decision.Initialized used) {
                return isInitialized(used.type()) ? follow(with(answers, true)) : ReducerCode.UNKNOWN;
            }
            int outcome = new WordTests(compiler).compile(test);
            return code.branch(
                    compiler.program.instructions(),
                    outcome,
                    node(with(answers, false), trace),
                    follow(with(answers, true)));
        } catch (NotVectorizableException e) {
            return ReducerCode.UNKNOWN;
        }
    }

    private static List<Boolean> with(List<Boolean> answers, boolean next) {
        return Stream.concat(answers.stream(), Stream.of(next)).toList();
    }

    /**
     * A path that no row takes must not run an initialiser. Those of the lambda's class and of the rows' classes run
     * anyway.
     */
    private boolean isInitialized(Class<?> type) {
        return SerializedLambdas.isCreatedBy(function, type) || contains(rows.form(), type);
    }

    private static boolean contains(RowForm form, Class<?> type) {
        return form.valueType() == type || form.parts().stream().anyMatch(part -> contains(part, type));
    }

    private int result(ExpressionCompiler compiler, Trace trace) {
        ResultProgram result = new ResultProgram(compiler, trace, rows.form().moved(2 * columns), 2 * columns, columns);
        List<Instruction> instructions = compiler.program.instructions();
        for (int word : rows.strings()) {
            int column = rows.columns().get(word);
            NotVectorizableException.unless(staysInColumn(instructions, result.output(column), column));
        }
        hasResult = true;
        return code.result(
                instructions, rows.columns().stream().map(result::output).toList());
    }

    /** The word of a string means nothing in another column. The only operation on one is the mask of a null. */
    private boolean staysInColumn(List<Instruction> instructions, int register, int column) {
        Instruction source = instructions.get(register);
        if (source instanceof VectorProgram.Apply mask) {
            return staysInColumn(instructions, mask.left(), column);
        }
        return source instanceof VectorProgram.Load load
                ? load.column() % columns == column
                : rows.nullableStrings().contains(column);
    }
}
