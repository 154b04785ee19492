package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowForm;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The layout of rows that are consecutive words of one array. A row has a word for each column of its {@link BatchView}
 * form, except for those of long decimals, which it cannot hold. The word of a string is 0 for null, and otherwise up
 * to the array's owner. Immutable.
 *
 * @param columns the column of each word
 * @param strings the words that are strings
 * @param nullableStrings the columns of strings that follow a null flag of their own
 * @param overflows the columns of long decimals
 */
public record WordRows(
        RowForm form,
        List<Integer> columns,
        List<Integer> strings,
        List<Integer> nullableStrings,
        List<Integer> overflows) {
    public static final int MAX_COLUMNS = 64;

    /** Returns whether the rows of a type consist of only numbers, logical types and strings, in records, beans or {@code Row}s. */
    public static boolean supports(RowType type) {
        return switch (type.kind()) {
            case NUMBER, LOGICAL -> true;
            case ENCODED -> type.type() == String.class && type.isImmutable();
            case NULLABLE -> supports(type.withoutNull());
            case PARTS ->
                type.columns() > 0
                        && type.columns() <= MAX_COLUMNS
                        && (type.type().isRecord()
                                || type.isBean()
                                || type.schema().isPresent())
                        && !type.checksWholeValues()
                        && type.parts().stream().allMatch(WordRows::supports);
        };
    }

    /** Returns the layout for a form of a type. If that is not supported, functions can read only some of its words. */
    public static WordRows of(RowType type, RowForm form) {
        Class<?>[] types = form.types();
        List<Integer> columns = form.columns().stream()
                .filter(column -> types[column] != BigDecimal.class)
                .boxed()
                .toList();
        List<Integer> nullableStrings = new ArrayList<>();
        findNullableStrings(type, 0, nullableStrings);
        return new WordRows(
                form,
                columns,
                IntStream.range(0, columns.size())
                        .filter(word -> types[columns.get(word)] == String.class)
                        .boxed()
                        .toList(),
                List.copyOf(nullableStrings),
                form.columns().stream()
                        .filter(column -> !columns.contains(column))
                        .boxed()
                        .toList());
    }

    private static void findNullableStrings(RowType type, int first, List<Integer> into) {
        int next = type.kind() == RowType.Kind.NULLABLE ? first + 1 : first;
        for (RowType part : type.parts()) {
            if (type.kind() == RowType.Kind.NULLABLE && part.kind() == RowType.Kind.ENCODED) {
                into.add(next);
            }
            findNullableStrings(part, next, into);
            next += part.columns();
        }
    }

    /** Returns what identifies the layout in a cache. */
    List<Object> key() {
        return List.of(form, nullableStrings);
    }

    /** Returns the number of words in a row. */
    public int width() {
        return columns.size();
    }
}
