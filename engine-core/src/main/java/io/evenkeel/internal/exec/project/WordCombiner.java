package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.ClassScopedCache;
import io.evenkeel.internal.lambda.FunctionKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The functions of an aggregation, compiled to work on {@link WordRows} so that they create no objects. Each call
 * depends on the last one of its key, so they run row by row, but with the kernels of a {@link VectorizedFunction}.
 * Immutable.
 */
public final class WordCombiner {
    private static final ClassScopedCache<Optional<WordCombiner>> COMPILED = new ClassScopedCache<>();

    private final int stateWidth;
    private final WordRows values;

    /** Null if a state starts as a copy of its first value. */
    private final @Nullable WordReducer create;

    /** Null if every further value needs a call. */
    private final @Nullable WordReducer add;

    /** For a column of strings in the states, the one column of the values that it takes strings from. */
    private final Map<Integer, Integer> stringSources;

    private WordCombiner(
            WordRows states,
            WordRows values,
            @Nullable WordReducer create,
            @Nullable WordReducer add,
            Map<Integer, Integer> stringSources) {
        this.stateWidth = states.width();
        this.values = values;
        this.create = create;
        this.add = add;
        this.stringSources = Map.copyOf(stringSources);
    }

    /** Returns a combiner that only stores the first value of each group. */
    public static WordCombiner storing(WordRows rows) {
        return new WordCombiner(rows, rows, null, null, sameColumns(rows));
    }

    /** Compiles a reduce function; empty if no path through it is understood. */
    public static Optional<WordCombiner> reducing(SerializableBiFunction<?, ?, ?> function, WordRows rows) {
        return FunctionKey.of(function)
                .flatMap(key -> COMPILED.get(List.of(key, rows.key()), () -> {
                    Map<Integer, Integer> sources = sameColumns(rows);
                    return new ReducerCompiler(function, function, rows, rows, sources)
                            .compile()
                            .map(add -> new WordCombiner(rows, rows, null, add, sources));
                }));
    }

    /** Compiles the functions that start a state and add to one; empty unless a path through each is understood. */
    public static Optional<WordCombiner> folding(
            SerializableFunction<?, ?> create, SerializableBiFunction<?, ?, ?> add, WordRows states, WordRows values) {
        Optional<FunctionKey> createKey = FunctionKey.of(create);
        Optional<FunctionKey> addKey = FunctionKey.of(add);
        if (createKey.isEmpty() || addKey.isEmpty()) {
            return Optional.empty();
        }
        return COMPILED.get(List.of(createKey.get(), addKey.get(), states.key(), values.key()), () -> {
            Map<Integer, Integer> sources = new HashMap<>();
            return new ReducerCompiler(add, add, states, values, sources)
                    .compile()
                    .flatMap(adding -> new ReducerCompiler(ignoringState(create), add, states, values, sources)
                            .compile()
                            .map(creating -> new WordCombiner(states, values, creating, adding, sources)));
        });
    }

    @SuppressWarnings("unchecked") // the function is only analysed
    private static SerializableBiFunction<Object, Object, Object> ignoringState(SerializableFunction<?, ?> create) {
        var untyped = (SerializableFunction<Object, Object>) create;
        return (state, value) -> untyped.apply(value);
    }

    private static Map<Integer, Integer> sameColumns(WordRows rows) {
        Map<Integer, Integer> sources = new HashMap<>();
        rows.strings().stream().map(rows.columns()::get).forEach(column -> sources.put(column, column));
        return sources;
    }

    /** Returns the layout of the values. */
    public WordRows values() {
        return values;
    }

    /** Returns the column of the values whose strings a column of the states may get, or -1 if there is none. */
    public int sourceOf(int stateColumn) {
        return stringSources.getOrDefault(stateColumn, -1);
    }

    /**
     * Adds values to the states of their groups, in order.
     *
     * @param groups the group of each value, or its complement if the value starts the state
     * @return the first row that needs a call of a function, or {@code count}
     */
    public int addAll(long[] states, int[] groups, long[] words, int count) {
        int width = values.width();
        int row = 0;
        try {
            for (; row < count; row++) {
                int group = groups[row];
                if (group >= 0) {
                    if (add == null || !add.reduce(states, group * stateWidth, words, row * width)) {
                        break;
                    }
                } else if (create == null) {
                    System.arraycopy(words, row * width, states, ~group * width, width);
                } else if (!create.reduce(states, ~group * stateWidth, words, row * width)) {
                    break;
                }
            }
            return row;
        } catch (NotVectorizableException | ArithmeticException e) {
            return row;
        }
    }
}
