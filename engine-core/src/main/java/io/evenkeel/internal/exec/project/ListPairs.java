package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Traversed;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The elements of a list that a scan has read into child vectors, or that a shuffle has encoded. Confined to the task's thread. */
final class ListPairs extends ElementPairs {
    private static final int MAX_EARLIER_FOLDS = 3;

    /** Each attempt costs an analysis of the function. */
    private static final int MAX_TRIED_LISTS = 3;

    /** A fold over a list of the row is repeated for each element, so the function is called for a row that would take more steps. */
    private static final int MAX_FOLD_STEPS = 24 * 24;

    /** The lists that the function reads, and the ways in which it may go through them that have not failed. */
    private final List<RowForm.Column> lists;

    private final Deque<Traversed.ListPart> attempts = new ArrayDeque<>();
    private final int[] children = new int[Batch.MAX_ROWS];

    /** The traversed lists of the open batch, and those that may be folded for each of their elements. */
    private Vector ids = new Vector();

    private List<Vector> folded = List.of();
    private @Nullable ColumnRows elements;

    private EncodedLists encoded = new EncodedLists();

    /** Whether the lists of the open batch are encoded. */
    private boolean decodes;

    /** What last created the elements, and the form of their pairs with their positions. */
    private @Nullable RecordLoops values;

    private RowForm form = new RowForm.Unread();
    private int positionColumn;

    /** @param lists the columns of the lists that the function reads; at least one */
    ListPairs(List<RowForm.Column> lists) {
        this.lists = lists;
        List<RowForm.Column> tried = lists.subList(0, Math.min(lists.size(), MAX_TRIED_LISTS));
        tried.forEach(list -> attempts.add(new Traversed.ListPart(list, 0, false)));
        boolean hasOthers = lists.size() > 1;
        for (int earlierFolds = hasOthers ? 0 : 1; earlierFolds <= MAX_EARLIER_FOLDS; earlierFolds++) {
            for (RowForm.Column list : tried) {
                if (isScanned(list)) {
                    attempts.add(new Traversed.ListPart(list, earlierFolds, hasOthers));
                }
            }
        }
    }

    private static boolean isScanned(RowForm.Column list) {
        return list.elementType() != null;
    }

    /** The function may go through another list, or compute something of a whole list, such as a total. */
    @Override
    public Optional<ElementPairs> alternative() {
        if (attempts.size() == 1) {
            return super.alternative();
        }
        attempts.remove();
        encoded = new EncodedLists(); // which remembers the type of the elements
        return Optional.of(this);
    }

    private int list() {
        return ((RowForm.Column) traversed().list()).number();
    }

    private boolean mayFold(RowForm.Column list) {
        return isScanned(list)
                && (list.number() == list()
                        ? traversed().earlierFolds() > 0
                        : traversed().foldsOthers());
    }

    @Override
    public boolean mayOpen(ColumnRows rows) {
        Vector column = rows.columns()[list()];
        return EncodedLists.sourceOf(column) != null || column.dictionary().listElements() instanceof ListElements;
    }

    @Override
    public boolean open(ColumnRows rows, int[] positions, int count) {
        ids = rows.columns()[list()];
        folded = lists.stream()
                .filter(this::mayFold)
                .map(list -> rows.columns()[list.number()])
                .toList();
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
        Dictionary offsets = ids.dictionary();
        size = 0;
        for (int index = from; index < to; index++) {
            int id = (int) ids.get(positions[index]);
            int length = offsets.length(id);
            int first = length == 0 ? 0 : offsets.start(id);
            int end = first + Math.max(1, length);
            if (size + end - first > Batch.MAX_ROWS
                    || !offsets.isInChildVectors(id)
                    || (length > 1 && length * longestFolded(positions[index]) > MAX_FOLD_STEPS)) {
                return index;
            }
            for (int child = first; child < end; child++) {
                parents[size] = positions[index];
                children[size++] = child;
            }
        }
        return to;
    }

    private long longestFolded(int position) {
        int longest = 0;
        for (int i = 0; i < folded.size(); i++) {
            Vector list = folded.get(i);
            longest = Math.max(longest, list.dictionary().length((int) list.get(position)));
        }
        return longest;
    }

    @Override
    Traversed.ListPart traversed() {
        return attempts.element();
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
        return column == list() ? ids : super.parentColumn(rows, column);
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
