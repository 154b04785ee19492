package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Traversed;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The elements of a list that a scan has read into child vectors. Confined to the task's thread. */
final class ListPairs extends ElementPairs {
    private final int list;
    private final int[] children = new int[Batch.MAX_ROWS];
    private Vector ids = new Vector();
    private @Nullable ColumnRows elements;

    /** @param list the column of the lists */
    ListPairs(int list) {
        this.list = list;
    }

    @Override
    public boolean mayOpen(ColumnRows rows) {
        return rows.columns()[list].dictionary().listElements() instanceof ListElements;
    }

    @Override
    public boolean open(ColumnRows rows, int[] positions, int count) {
        ids = rows.columns()[list];
        elements = ids.dictionary().listElements() instanceof ListElements vectors ? vectors.rows() : null;
        return elements != null;
    }

    @Override
    public int pair(int[] positions, int from, int to) {
        Dictionary lists = ids.dictionary();
        size = 0;
        for (int index = from; index < to; index++) {
            int id = (int) ids.get(positions[index]);
            int length = lists.length(id);
            int first = length == 0 ? 0 : lists.start(id);
            int end = first + Math.max(1, length);
            if (size + end - first > Batch.MAX_ROWS || lists.listSize(id) != length) {
                return index;
            }
            for (int child = first; child < end; child++) {
                parents[size] = positions[index];
                children[size++] = child;
            }
        }
        return to;
    }

    @Override
    Traversed traversed() {
        return new Traversed.ListPart(new RowForm.Column(list, List.class));
    }

    @Override
    RowForm elementForm() {
        return Objects.requireNonNull(elements).records().form();
    }

    @Override
    void load(int column, Vector into) {
        into.pick(Objects.requireNonNull(elements).columns()[column], children, 0, size);
    }
}
