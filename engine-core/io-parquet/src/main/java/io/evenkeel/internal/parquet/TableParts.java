package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.InputFile;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.ConditionRewrites;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.Values;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.UnaryOperator;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.schema.MessageType;

/**
 * The row groups that a task reads of a table's files. A file is opened when its turn comes: its columns are bound, the
 * predicate is reduced by its partition values, its row groups are pruned, and its deletes are read. Confined to one
 * thread.
 */
final class TableParts implements Iterator<RowGroups> {

    private static final ConditionNode TRUE = new ConditionNode.AllOf(List.of());
    private static final ConditionNode FALSE = new ConditionNode.AnyOf(List.of());

    private final TableRows rows;
    private final Iterator<TableFile> files;
    private final Deque<RowGroups> ready = new ArrayDeque<>();
    private final Map<Object, Object> cache = new HashMap<>();

    TableParts(TableRows rows, List<TableFile> files) {
        this.rows = rows;
        this.files = files.iterator();
    }

    @Override
    public boolean hasNext() {
        while (ready.isEmpty() && files.hasNext()) {
            TableFile file = files.next();
            try {
                plan(file);
            } catch (IOException e) {
                String advice = e instanceof NoSuchFileException ? "; the table's snapshot may have expired" : "";
                throw new EngineException(
                        ErrorCode.INPUT_UNREADABLE,
                        file.location() + " or its deletes can't be read: " + Thrown.textOf(e) + advice,
                        e);
            } catch (BadValueException e) {
                throw new EngineException(ErrorCode.MALFORMED_INPUT, file.location() + ": " + e.reason(), e);
            }
        }
        return !ready.isEmpty();
    }

    @Override
    public RowGroups next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return ready.remove();
    }

    static FilePiece piece(String location) throws IOException {
        return new InputFile(StoredFile.of(TableStorage.status(location)), "", List.of(), List.of()).whole();
    }

    private void plan(TableFile file) throws IOException {
        FilePiece piece = piece(file.location());
        ConditionNode where = file.matchesAll() ? null : rows.where();
        Footer footer = where == null ? Footer.read(piece) : Footer.withBounds(piece);
        TableBinding binding = new TableBinding(rows.schema(), footer.columns(), file.constants());
        ConditionNode residual = where == null ? TRUE : residual(where, false, binding, footer.columns());
        if (residual.equals(FALSE)) {
            return;
        }
        RowShape<?> bound = new BoundShape<>(binding.rows(rows, footer.columns()));
        RowShape<?> shape = residual.equals(TRUE) ? bound : new FilteredShape<>(bound, residual);
        BitSet deleted = new BitSet();
        for (int i = 0; i < footer.rowGroups().size(); i++) {
            BlockMetaData group = footer.rowGroups().get(i);
            boolean isInRange = group.getRowCount() > 0 && file.contains(group.getStartingPos());
            if (isInRange
                    && (!(shape instanceof FilteredShape<?> filtered)
                            || InputRows.mayBeWanted(filtered, footer, group))) {
                RowGroups last = !ready.isEmpty() && ready.getLast().end() == i ? ready.removeLast() : null;
                long count = group.getRowCount() + (last == null ? 0 : last.rows());
                ready.add(new RowGroups(piece, last == null ? i : last.first(), i + 1, count, shape, deleted));
            }
        }
        TableFile.Deletes deletes = file.deletes();
        if (deletes != null && !ready.isEmpty()) {
            deletes.mark(file, deleted, cache);
        }
    }

    /**
     * Returns the predicate on the file's own column names, without the columns that are constant in it. Negations are
     * moved to the leaves, so that an unknown outcome counts as false.
     */
    private ConditionNode residual(ConditionNode node, boolean isNegated, TableBinding binding, MessageType file) {
        if (node instanceof ConditionNode.Not not) {
            return residual(not.condition(), !isNegated, binding, file);
        } else if (node instanceof ConditionNode.AllOf all) {
            return combine(all.conditions(), !isNegated, each -> residual(each, isNegated, binding, file));
        } else if (node instanceof ConditionNode.AnyOf any) {
            return combine(any.conditions(), isNegated, each -> residual(each, isNegated, binding, file));
        }
        ConditionNode leaf = isNegated ? new ConditionNode.Not(node) : node;
        String name = Outcomes.columns(node).iterator().next();
        ColumnReading column = binding.field(ColumnReading.ANY, rows.schema().column(name), file, name);
        if (column instanceof FixedReading fixed) {
            return Outcomes.canBeTrue(leaf, unused -> Values.of(fixed.value())) ? TRUE : FALSE;
        }
        return ConditionRewrites.renamed(leaf, unused -> column.projection().getName());
    }

    private static ConditionNode combine(
            List<ConditionNode> nodes, boolean isAnd, UnaryOperator<ConditionNode> reduce) {
        ConditionNode neutral = isAnd ? TRUE : FALSE;
        ConditionNode decisive = isAnd ? FALSE : TRUE;
        List<ConditionNode> left =
                nodes.stream().map(reduce).filter(node -> !node.equals(neutral)).toList();
        if (left.contains(decisive)) {
            return decisive;
        }
        return isAnd ? new ConditionNode.AllOf(left) : new ConditionNode.AnyOf(left);
    }
}
