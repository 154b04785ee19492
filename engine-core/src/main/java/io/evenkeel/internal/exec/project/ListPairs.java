package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Traversed;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The elements of a list that a scan has read into child vectors, or that a shuffle has encoded. Confined to the task's thread. */
final class ListPairs extends ElementPairs {
    private static final int MAX_EARLIER_FOLDS = 3;

    /** Such a fold is repeated for each element, so the function is called for longer lists. */
    private static final int MAX_FOLDED_LENGTH = 24;

    private final RowForm.Column listForm;
    private final int list;
    private final int[] children = new int[Batch.MAX_ROWS];
    private Vector ids = new Vector();
    private @Nullable ColumnRows elements;

    private final EncodedLists encoded = new EncodedLists();

    /** Whether the lists of the open batch are encoded. */
    private boolean decodes;

    /** What last created the elements, and the form of their pairs with their positions. */
    private @Nullable RecordLoops values;

    private RowForm form = new RowForm.Unread();
    private int positionColumn;

    /** See {@link Traversed.ListPart}. */
    private int earlierFolds;

    /** @param listForm the column of the lists */
    ListPairs(RowForm.Column listForm) {
        this.listForm = listForm;
        this.list = listForm.number();
    }

    /** The function may compute something of the whole list first, such as a total. */
    @Override
    public Optional<ElementPairs> alternative() {
        if (listForm.elementType() == null || earlierFolds == MAX_EARLIER_FOLDS) {
            return super.alternative();
        }
        earlierFolds++;
        return Optional.of(this);
    }

    @Override
    public boolean mayOpen(ColumnRows rows) {
        Vector column = rows.columns()[list];
        return EncodedLists.sourceOf(column) != null || column.dictionary().listElements() instanceof ListElements;
    }

    @Override
    public boolean open(ColumnRows rows, int[] positions, int count) {
        ids = rows.columns()[list];
        Vector source = EncodedLists.sourceOf(ids);
        decodes = source != null;
        if (source != null) {
            elements = encoded.open(source, positions, 0, count) ? encoded.rows() : null;
        } else {
            elements = ids.dictionary().listElements() instanceof ListElements vectors ? vectors.rows() : null;
        }
        return elements != null;
    }

    @Override
    public int pair(int[] positions, int from, int to) {
        if (!decodes) {
            return pairAll(positions, from, to);
        }
        RowForm expected = elementForm();
        int end = encoded.read(positions, from, to);
        ids = encoded.lists();
        elements = encoded.rows();
        // The first null among the elements changes their form, for which the function has to be traced again.
        return expected.equals(elementForm()) ? pairAll(positions, from, end) : from;
    }

    private int pairAll(int[] positions, int from, int to) {
        Dictionary lists = ids.dictionary();
        size = 0;
        for (int index = from; index < to; index++) {
            int id = (int) ids.get(positions[index]);
            int length = lists.length(id);
            int first = length == 0 ? 0 : lists.start(id);
            int end = first + Math.max(1, length);
            if (size + end - first > Batch.MAX_ROWS
                    || !lists.isInChildVectors(id)
                    || (earlierFolds > 0 && length > MAX_FOLDED_LENGTH)) {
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
        return new Traversed.ListPart(listForm, earlierFolds);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    RowForm elementForm() {
        RecordLoops current = Objects.requireNonNull(elements).records();
        if (current != values) {
            values = current;
            positionColumn = current.form().columns().length();
            form = RowForm.Struct.pair(current.form(), new RowForm.Column(positionColumn, int.class));
        }
        return form;
    }

    @Override
    Vector parentColumn(ColumnRows rows, int column) {
        return column == list ? ids : super.parentColumn(rows, column);
    }

    @Override
    void load(int column, Vector into) {
        if (column < positionColumn) {
            into.pick(Objects.requireNonNull(elements).columns()[column], children, 0, size);
        } else {
            loadPositions(into);
        }
    }
}
