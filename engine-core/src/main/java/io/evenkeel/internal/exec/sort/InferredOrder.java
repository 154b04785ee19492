package io.evenkeel.internal.exec.sort;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.exec.project.ObservedNulls;
import io.evenkeel.internal.sort.OrderSource;
import io.evenkeel.internal.sort.SortColumn;
import io.evenkeel.internal.sort.SortOrder;
import io.evenkeel.internal.vector.Batch;
import java.util.ArrayList;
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
    private final Comparator<Object> comparator;
    private final SortOrder called;

    /** The nodes of the key type with their first columns, each before its parts. */
    private final List<Node> nodes = new ArrayList<>();

    private final ObservedNulls nulls = new ObservedNulls();

    /** The sort columns of each compared value, by its first column; null before the first keys. */
    private @Nullable Map<Integer, List<SortColumn>> proven;

    private SortOrder current;

    private record Node(RowType type, int column) {
        int end() {
            return column + type.columns();
        }
    }

    private InferredOrder(SortOrder called, Comparator<Object> comparator) {
        this.comparator = comparator;
        this.called = called;
        this.current = called;
        addNodes(called.keyType(), 0);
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
            nulls.watch(column);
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
        if (hasGivenUp || (!nulls.observe(keys) && proven != null)) {
            return;
        }
        Map<Integer, List<SortColumn>> columns = prove();
        if (!columns.equals(proven)) {
            proven = columns;
            current = columns.isEmpty() ? called : normalized(columns).orElse(called);
        }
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
                prove(naturalOrder(), node).ifPresent(found -> columns.put(node.column(), found));
            }
        }
        return columns;
    }

    @SuppressWarnings("unchecked") // it is only analysed, for a comparable class
    private static Comparator<Object> naturalOrder() {
        return (Comparator<Object>) (Comparator<?>) Comparator.<String>naturalOrder();
    }

    private Optional<List<SortColumn>> prove(Comparator<Object> order, Node value) {
        RowForm form = BatchView.formOf(value.type(), nulls.within(value.column(), value.end()));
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
                ? SortOrder.normalized(called.keyType(), fields, columns)
                : SortOrder.normalized(called.keyType(), Objects.requireNonNull(columns.get(0)));
    }
}
