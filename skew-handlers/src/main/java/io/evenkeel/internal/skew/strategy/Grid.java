package io.evenkeel.internal.skew.strategy;

import java.io.Serializable;
import java.util.List;

/**
 * The grid over which a join spreads the rows of one key: left rows over its lines, right rows over its columns. A left
 * row is replicated to all cells of its line and a right row to all cells of its column, so that every pair is joined
 * in one cell. Immutable.
 *
 * @param lines the number of parts of the left rows; with 1, right rows are not replicated
 * @param columns the number of parts of the right rows; with 1, left rows are not replicated
 * @param reducers a distinct reducer for each cell; empty if cells are placed by their hash
 */
record Grid(int lines, int columns, List<Integer> reducers) implements Serializable {

    static final Grid WHOLE = new Grid(1, 1);

    Grid(int lines, int columns) {
        this(lines, columns, List.of());
    }

    /** Returns whether the key is not split and goes to the reducer of its hash. */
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
