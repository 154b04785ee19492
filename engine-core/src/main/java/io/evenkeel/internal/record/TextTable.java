package io.evenkeel.internal.record;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats rows as a table for a terminal. Characters that a terminal would act on are escaped. Stateless. */
public final class TextTable {

    private static final int MAX_CELL_WIDTH = 60;
    private static final int ZERO_WIDTH_JOINER = 0x200D;

    private TextTable() {}

    /** Returns the table of a dataset's rows, with the columns of their {@link TableLayout}. */
    public static String of(List<?> rows) {
        TableLayout layout = TableLayout.ofAll(rows);
        return of(
                layout.schema("row").names(), rows.stream().map(layout::values).toList());
    }

    /** Returns a table with a header. Long values are truncated. */
    public static String of(List<String> names, List<? extends List<?>> rows) {
        List<List<String>> lines = new ArrayList<>();
        lines.add(names.stream().map(TextTable::cell).toList());
        rows.forEach(row -> lines.add(row.stream().map(TextTable::cell).toList()));
        return aligned(lines);
    }

    /** Returns lines of equally many cells, which are already escaped, in aligned columns. */
    public static String aligned(List<List<String>> lines) {
        int[] widths = new int[lines.isEmpty() ? 0 : lines.get(0).size()];
        for (List<String> line : lines) {
            Arrays.setAll(widths, column -> Math.max(widths[column], width(line.get(column))));
        }
        StringBuilder text = new StringBuilder();
        for (List<String> line : lines) {
            StringBuilder padded = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                padded.append(line.get(column)).append(" ".repeat(widths[column] - width(line.get(column)) + 2));
            }
            text.append(padded.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }

    /** Returns a value as a string: a single value as in CSV, and anything else by {@link RowText#whole}. */
    public static String text(@Nullable Object value) {
        if (value instanceof BigDecimal decimal && decimal.scale() > MAX_CELL_WIDTH) {
            return decimal.toString();
        } else if (value == null) {
            return "null";
        }
        return ScalarText.of(value).orElseGet(() -> RowText.whole(value));
    }

    private static String cell(@Nullable Object value) {
        String whole = text(value);
        if (whole.codePointCount(0, whole.length()) <= MAX_CELL_WIDTH) {
            return escaped(whole);
        }
        return escaped(whole.substring(0, whole.offsetByCodePoints(0, MAX_CELL_WIDTH - 1))) + "…";
    }

    /** Returns a string with Java's escapes for control characters, line separators and marks that reorder or hide text. */
    public static String escaped(String text) {
        StringBuilder safe = new StringBuilder();
        text.codePoints().forEach(character -> {
            int named = "\n\r\t".indexOf(character);
            if (named >= 0) {
                safe.append('\\').append("nrt".charAt(named));
            } else if (isPrintable(character)) {
                safe.appendCodePoint(character);
            } else {
                for (char unit : Character.toChars(character)) {
                    safe.append("\\u%04x".formatted((int) unit));
                }
            }
        });
        return safe.toString();
    }

    private static boolean isPrintable(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                false;
            case Character.FORMAT -> character == ZERO_WIDTH_JOINER;
            default -> true;
        };
    }

    /** Estimates the number of terminal cells: none for combining marks, two for East Asian scripts and emoji. */
    private static int width(String text) {
        return text.codePoints()
                .map(character -> {
                    int type = Character.getType(character);
                    if (type == Character.NON_SPACING_MARK || type == Character.FORMAT) {
                        return 0;
                    }
                    boolean isWide = (character >= 0x2E80 && character <= 0xA4CF)
                            || (character >= 0xAC00 && character <= 0xD7A3)
                            || (character >= 0xFF01 && character <= 0xFF60)
                            || (character >= 0x1F300 && character <= 0x1FAFF)
                            || Character.isIdeographic(character);
                    return isWide ? 2 : 1;
                })
                .sum();
    }
}
