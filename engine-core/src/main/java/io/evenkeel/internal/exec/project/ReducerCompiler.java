package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.VectorProgram.Instruction;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.SerializedLambdas;
import io.evenkeel.internal.lambda.Trace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Traces all paths through a function of an aggregation, and compiles them into a {@link WordReducer}. The columns of
 * the state come first, and are followed by those of the value and of the result. Confined to one thread.
 */
final class ReducerCompiler {
    /** Bounds the time of the analysis. */
    private static final int MAX_PATHS = 64;

    private final Object userFunction;
    private final SerializableBiFunction<?, ?, ?> function;
    private final WordRows states;
    private final WordRows values;
    private final Map<Integer, Integer> stringSources;
    private final int columns;
    private final RowForm arguments;
    private final ReducerCode code;
    private int paths;
    private boolean hasResult;

    /**
     * @param userFunction the function itself, or one that the user has passed along with the one that it wraps
     * @param stringSources for a column of strings in the states, that of the values; missing entries are added
     */
    ReducerCompiler(
            SerializableBiFunction<?, ?, ?> function,
            Object userFunction,
            WordRows states,
            WordRows values,
            Map<Integer, Integer> stringSources) {
        this.userFunction = userFunction;
        this.function = function;
        this.states = states;
        this.values = values;
        this.stringSources = stringSources;
        this.columns = states.form().columns().length();
        this.arguments = RowForm.Struct.pair(states.form(), values.form().moved(columns));
        this.code = new ReducerCode(states.columns(), values.columns(), columns);
    }

    /** Returns the code; empty if no path through the function is understood. */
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
        return SerializedLambdas.isCreatedBy(userFunction, type) || contains(arguments, type);
    }

    private static boolean contains(RowForm form, Class<?> type) {
        return form.valueType() == type || form.parts().stream().anyMatch(part -> contains(part, type));
    }

    private int result(ExpressionCompiler compiler, Trace trace) {
        int first = columns + values.form().columns().length();
        ResultProgram result = new ResultProgram(compiler, trace, states.form().moved(first), first, columns);
        List<Instruction> instructions = compiler.program.instructions();
        for (int word : states.strings()) {
            int column = states.columns().get(word);
            NotVectorizableException.unless(mayHoldString(instructions, result.output(column), column));
        }
        hasResult = true;
        return code.result(
                instructions, states.columns().stream().map(result::output).toList());
    }

    /**
     * The word of a string is an id that only its own column understands. So a column of the states may keep its string,
     * or take those of one column of the values. The only operation on such a word is the mask of a null.
     */
    private boolean mayHoldString(List<Instruction> instructions, int register, int column) {
        Instruction source = instructions.get(register);
        boolean takesNull = states.nullableStrings().contains(column);
        if (source instanceof VectorProgram.Apply mask) {
            return mayHoldString(instructions, mask.left(), column);
        } else if (!(source instanceof VectorProgram.Load load)) {
            return takesNull;
        } else if (load.column() < columns) {
            return load.column() == column;
        } else {
            int ofValue = load.column() - columns;
            return (takesNull || !values.nullableStrings().contains(ofValue))
                    && stringSources.computeIfAbsent(column, unused -> ofValue) == ofValue;
        }
    }
}
