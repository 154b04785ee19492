package io.evenkeel.internal.exec.sort;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.sort.OrderSource;
import io.evenkeel.internal.sort.SortColumn;
import io.evenkeel.internal.sort.SortOrder;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a user's comparator, or the {@code compareTo} of a key, by normalized keys of the fields that it is
 * {@linkplain ComparatorProof proven} to compare. Most comparators fail on nulls, so the proof assumes that a field has
 * none until one arrives. It is then repeated, and if it fails, the comparator is called from there on. Confined to the
 * task's thread.
 */
public final class InferredOrder implements OrderSource {
    private final RowType keyType;
    private final Comparator<Object> comparator;
    private final SortOrder called;

    /** The nodes of the key type with their first columns, each before its parts. */
    private final List<Node> nodes = new ArrayList<>();

    /** The null flags that were always set so far, and the others. */
    private final BitSet assumedPresent = new BitSet();

    private final BitSet hasNulls = new BitSet();

    /** The sort columns of each compared value, by its first column; null before the first keys. */
    private @Nullable Map<Integer, List<SortColumn>> proven;

    private SortOrder current;

    private record Node(RowType type, int column) {
        int end() {
            return column + type.columns();
        }
    }

    private record Natural() implements Comparator<Object> {
        @Override
        @SuppressWarnings("unchecked") // it is only analysed, for a comparable class
        public int compare(Object left, Object right) {
            return ((Comparable<Object>) left).compareTo(right);
        }
    }

    private InferredOrder(SortOrder called, Comparator<Object> comparator) {
        this.keyType = called.keyType();
        this.comparator = comparator;
        this.called = called;
        this.current = called;
        addNodes(keyType, 0);
    }

    /** Returns the cheapest way to compare keys of a type in an order. */
    public static OrderSource of(RowType keyType, Comparator<Object> order) {
        SortOrder general =
                order instanceof KeyOrder fields ? SortOrder.byFields(keyType, fields) : SortOrder.of(keyType, order);
        return general.objects() == null ? general : new InferredOrder(general, order);
    }

    private void addNodes(RowType type, int column) {
        nodes.add(new Node(type, column));
        boolean isNullable = type.kind() == RowType.Kind.NULLABLE;
        if (isNullable) {
            assumedPresent.set(column);
        }
        int next = isNullable ? column + 1 : column;
        for (RowType part : type.parts()) {
            addNodes(part, next);
            next += part.columns();
        }
    }

    @Override
    public SortOrder current() {
        return current;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // there is one such order
    public void observe(Batch keys) {
        boolean hasGivenUp = proven != null && current == called;
        if (hasGivenUp || (!findNewNulls(keys) && proven != null)) {
            return;
        }
        Map<Integer, List<SortColumn>> columns = prove();
        if (!columns.equals(proven)) {
            proven = columns;
            current = columns.isEmpty() ? called : normalized(columns).orElse(called);
        }
    }

    private boolean findNewNulls(Batch keys) {
        for (int flag = assumedPresent.nextSetBit(0); flag >= 0; flag = assumedPresent.nextSetBit(flag + 1)) {
            Vector isPresent = keys.column(flag);
            isPresent.settle(keys.size());
            hasNulls.set(flag, !isPresent.isAlwaysSet());
        }
        boolean areNew = hasNulls.intersects(assumedPresent);
        assumedPresent.andNot(hasNulls);
        return areNew;
    }

    private Map<Integer, List<SortColumn>> prove() {
        Map<Integer, List<SortColumn>> columns = new HashMap<>();
        if (!(comparator instanceof KeyOrder)) {
            prove(comparator, nodes.get(0)).ifPresent(found -> columns.put(0, found));
            return columns;
        }
        int end = 0; // of the last comparable value, whose parts only it compares
        for (Node node : nodes) {
            RowType type = node.type();
            if (node.column() >= end
                    && type.kind() == RowType.Kind.PARTS
                    && Comparable.class.isAssignableFrom(type.type())) {
                end = node.end();
                prove(new Natural(), node).ifPresent(found -> columns.put(node.column(), found));
            }
        }
        return columns;
    }

    private Optional<List<SortColumn>> prove(Comparator<Object> order, Node value) {
        RowForm form = BatchView.formOf(value.type(), hasNulls.get(value.column(), value.end()));
        return ComparatorProof.of(order, form)
                .map(fields -> fields.stream()
                        .map(field -> sortColumn(field, value.column()))
                        .toList());
    }

    /** A field keeps its null flag also while it has no nulls, so that the first null seldom changes the order. */
    private SortColumn sortColumn(ComparatorProof.Field field, int offset) {
        int end = offset + field.form().columns().length();
        Node outermost = nodes.stream()
                .filter(node -> node.end() == end && node.type().withoutNull().kind() != RowType.Kind.PARTS)
                .findFirst()
                .orElseThrow();
        return new SortColumn(outermost.type(), outermost.column(), field.direction());
    }

    private Optional<SortOrder> normalized(Map<Integer, List<SortColumn>> columns) {
        return comparator instanceof KeyOrder fields
                ? SortOrder.normalized(keyType, fields, columns)
                : SortOrder.normalized(keyType, Objects.requireNonNull(columns.get(0)));
    }
}
