package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.ColumnRows;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Optional;

/**
 * The fields of each group's row that a {@link SelectionTable} compares, as the words of {@link RankColumn}s or as
 * {@link GroupStrings}. Confined to the task's thread.
 */
final class ComparedFields {
    private final SelectionTable table;

    private final GroupStrings[] strings;
    private final int stringCombinations;

    /** Two for each other field. */
    private final int width;

    private long[] words = {};
    private int size;

    /** The words of the current rows. */
    private final long[][] current;

    /** The one scale that all decimals of a field have. */
    private final long[] scales;

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private long prefetched;

    ComparedFields(SelectionTable table) {
        this.table = table;

        this.strings = new GroupStrings[table.strings()];
        Arrays.setAll(strings, field -> new GroupStrings());
        this.stringCombinations = (int) Math.pow(SelectionTable.SIGNS, strings.length);
        this.width = 2 * (table.fields().size() - strings.length);
        this.current = new long[width][0];
        this.scales = new long[width / 2];
    }

    /** Reads the fields of one or more rows. Returns false if one is null, or cannot be compared by its words. */
    boolean load(ColumnRows rows, int[] positions, int count) {
        if (!(rows.records().form() instanceof RowForm.Struct form) || form.valueType() != table.rows()) {
            return false;
        }
        for (int field = 0; field < scales.length; field++) {
            Optional<RankColumn> column =
                    RankColumn.of(form.parts().get(table.fields().get(field)), rows.columns());
            if (column.isEmpty() || !load(field, column.get(), positions, count)) {
                return false;
            }
        }
        for (int i = 0; i < strings.length; i++) {
            RowForm field = form.parts().get(table.fields().get(scales.length + i));
            if (!strings[i].load(field, rows.columns(), positions, count) || strings[i].hasNull(count)) {
                return false;
            }
        }
        return true;
    }

    private boolean load(int field, RankColumn column, int[] positions, int count) {
        if (current[2 * field].length < count) {
            current[2 * field] = new long[count];
            current[2 * field + 1] = new long[count];
        }
        long[] seconds = current[2 * field + 1];
        column.gather(positions, count, current[2 * field], seconds);
        boolean areDecimals = column.type().javaType() == BigDecimal.class;
        scales[field] = size == 0 ? seconds[0] : scales[field];
        for (int row = 0; row < count; row++) {
            if (seconds[row] == RankColumn.NULL || (areDecimals && seconds[row] != scales[field])) {
                return false;
            }
        }
        return true;
    }

    /**
     * Adds the loaded rows, and returns how many have become the row of their group.
     *
     * @param groups as {@link GroupedAccumulator#addAll} takes them
     * @param winners receives the positions of those rows; it may be {@code positions}
     * @param targets receives their groups
     */
    int select(int[] positions, int[] groups, int count, int[] winners, int[] targets) {
        if (size > GroupedAccumulator.CACHED_GROUPS) {
            prefetch(groups, count);
        }
        int found = 0;
        for (int row = 0; row < count; row++) {
            int group = GroupedAccumulator.id(groups[row]);
            if (groups[row] < 0 || replaces(row, group)) {
                set(group, row);
                winners[found] = positions[row];
                targets[found++] = group;
            }
        }
        return found;
    }

    /** Loads the fields of some groups into the CPU cache. */
    void prefetch(int[] groups, int count) {
        prefetched = width == 0 ? 0 : GroupedAccumulator.prefetchRows(words, width, groups, count);
    }

    /** Returns whether the function prefers a loaded row to that of a group. */
    boolean replaces(int row, int group) {
        return (table.replaces() >> combination(row, group) & 1) != 0;
    }

    /** Gives a group the fields of a loaded row. */
    void set(int group, int row) {
        for (int word = 0; word < width; word++) {
            words[group * width + word] = current[word][row];
        }
        for (GroupStrings field : strings) {
            field.set(group, row);
        }
        size = Math.max(size, group + 1);
    }

    private int combination(int row, int group) {
        int combination = 0;
        for (int word = 0, at = group * width; word < width; word += 2, at += 2) {
            int sign = Integer.signum(
                    2 * compare(words[at], current[word][row]) + compare(words[at + 1], current[word + 1][row]));
            combination = SelectionTable.SIGNS * combination + sign + 1;
        }
        if (strings.length == 0 || !table.dependsOnRest(combination, stringCombinations)) {
            return combination * stringCombinations;
        }
        for (GroupStrings field : strings) {
            combination = SelectionTable.SIGNS * combination + Integer.signum(field.compare(group, row)) + 1;
        }
        return combination;
    }

    /** Unlike {@link Long#compare}, it has no branch that the CPU could mispredict. */
    private static int compare(long left, long right) {
        long difference = left - right;
        long signed = difference ^ ((left ^ right) & (difference ^ left)); // corrects the sign after an overflow
        return (int) (signed >> (Long.SIZE - 1) | (difference | -difference) >>> (Long.SIZE - 1));
    }

    long groupBytes() {
        return (long) Long.BYTES * width + (long) GroupStrings.GROUP_BYTES * strings.length;
    }

    long stringBytes() {
        long bytes = 0;
        for (GroupStrings field : strings) {
            bytes += field.bytes();
        }
        return bytes;
    }

    /** Grows to this many groups. */
    void resize(int groups) {
        for (GroupStrings field : strings) {
            field.resize(groups);
        }
        words = Arrays.copyOf(words, Math.multiplyExact(groups, width));
    }
}
