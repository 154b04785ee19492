package io.evenkeel.internal.skew.strategy;

import java.io.Serializable;
import java.util.List;

/**
 * How the rows of one key are spread in a join: the left ones over rows of a grid, the right ones over its columns. A
 * left row is copied to all cells of its line, a right one to all of its column, so that every pair is joined in one
 * cell. Immutable.
 *
 * @param lines over how many parts the left rows are spread; with 1, right rows are not copied
 * @param columns over how many parts the right rows are spread; with 1, left rows are not copied
 * @param reducers where each cell goes, each to another reducer; empty if cells are placed by their hash
 */
record Grid(int lines, int columns, List<Integer> reducers) implements Serializable {

    static final Grid WHOLE = new Grid(1, 1);

    Grid(int lines, int columns) {
        this(lines, columns, List.of());
    }

    /** Returns whether the key goes where it hashes. */
    boolean isWhole() {
        return cells() == 1 && reducers.isEmpty();
    }

    int cells() {
        return lines * columns;
    }

    int cell(int line, int column) {
        return line * columns + column;
    }

    Grid to(List<Integer> wanted) {
        return new Grid(lines, columns, List.copyOf(wanted));
    }
}
