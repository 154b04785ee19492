package io.evenkeel.internal.exec.group;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.sort.InferredOrder;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.sort.OrderSource;
import io.evenkeel.internal.sort.Sorter;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.record.Groups;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The result of a {@link Grouping} as pairs of a key and its values. Confined to the task's thread. */
public final class GroupRecords implements Records<Object> {

    /** A group is sorted as a list of objects if it has at most this many batches of values. */
    private static final int MAX_LIST_BATCHES = 2;

    private final SpillContext context;
    private final GroupSchema schema;
    private final GroupsByRange grouping;
    private final boolean isCogroup;
    private final @Nullable Comparator<Object> valueOrder;

    /** Null unless the values are sorted by a field. */
    private final @Nullable PresortedGroups presorted;

    /** Null at the end. */
    private @Nullable GroupCursor groups;

    /** Changes whenever the current values become invalid. */
    private long ordinal;

    /** The sorted values of the current group, if they are many. */
    private @Nullable SpillableValues sortedValues;

    /** Created for the first such group. */
    private @Nullable OrderSource largeGroupOrder;

    private GroupRecords(
            ReduceInputs inputs,
            int sides,
            boolean isCogroup,
            @Nullable Comparator<Object> valueOrder,
            @Nullable SerializableFunction<Object, Object> field)
            throws IOException {
        this.context = inputs.spills();
        this.schema = GroupSchema.of(inputs, sides);
        this.presorted =
                field == null ? null : new PresortedGroups(schema.values().get(0), field, inputs.codecs());
        this.isCogroup = isCogroup;
        this.valueOrder = valueOrder;
        this.grouping = new GroupsByRange(inputs, schema, UnaryOperator.identity());
        this.groups = grouping;
    }

    /**
     * Groups one input. A row has an {@code Iterable} of values.
     *
     * @param valueOrder the order of the values of a key, in which equal ones stay in the order of their arrival; null for none
     */
    public static Records<Object> groupByKey(ReduceInputs inputs, @Nullable Comparator<Object> valueOrder)
            throws IOException {
        return new GroupRecords(inputs, 1, false, valueOrder, null);
    }

    /** Works like {@link #groupByKey} for an order that is the natural one of a pure field, nulls first. */
    public static Records<Object> sortedByField(
            ReduceInputs inputs, Comparator<Object> valueOrder, SerializableFunction<Object, Object> field)
            throws IOException {
        return new GroupRecords(inputs, 1, false, valueOrder, field);
    }

    /** Groups several inputs. A row has {@link Groups} of values. */
    public static Records<Object> cogroup(ReduceInputs inputs, int sides) throws IOException {
        return new GroupRecords(inputs, sides, true, null, null);
    }

    long ordinal() {
        return ordinal;
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        Object row = nextRow();
        if (row != null) {
            sink.accept(row);
        }
        return row != null;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        for (Object row = nextRow(); row != null; row = nextRow()) {
            if (!sink.accept(row)) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings("NullAway") // keys and values may be null
    private @Nullable Object nextRow() throws IOException {
        invalidateValues();
        GroupCursor cursor = groups;
        List<@Nullable Object> sorted = cursor == null || presorted == null ? null : presorted.next(cursor);
        if (cursor == null || !cursor.next()) {
            close();
            return null;
        } else if (sorted != null) {
            return new Pair<>(cursor.key(), sorted);
        } else if (!isCogroup) {
            ValueList values = cursor.values(0);
            return new Pair<>(
                    cursor.key(), valueOrder == null ? new GroupValues(this, values) : sort(values, valueOrder));
        }
        List<Iterable<Object>> sides = new ArrayList<>(schema.sides());
        for (int side = 0; side < schema.sides(); side++) {
            sides.add(new GroupValues(this, cursor.values(side)));
        }
        return new Pair<>(cursor.key(), Groups.of(sides));
    }

    private Iterable<@Nullable Object> sort(ValueList values, Comparator<Object> order) throws IOException {
        if (values.count() <= (long) MAX_LIST_BATCHES * values.rowsAtATime()) {
            List<@Nullable Object> list = new ArrayList<>((int) values.count());
            values.forEach(list::add);
            list.sort(order);
            return list;
        }
        SpillableValues result = new SpillableValues(context, schema.values().get(0));
        sortedValues = result;
        largeGroupOrder = largeGroupOrder == null ? InferredOrder.of(schema.valueType(0), order) : largeGroupOrder;
        try (Sorter sorter = new Sorter(context, largeGroupOrder)) {
            BatchSource unsorted = values.batches();
            for (Batch batch = unsorted.next(); batch != null; batch = unsorted.next()) {
                sorter.add(batch);
            }
            BatchSource sorted = sorter.sorted();
            for (Batch batch = sorted.next(); batch != null; batch = sorted.next()) {
                result.add(batch.keys());
            }
        }
        return new GroupValues(this, result);
    }

    private void invalidateValues() throws IOException {
        ordinal++;
        SpillableValues last = sortedValues;
        if (last != null) {
            sortedValues = null;
            last.close();
        }
    }

    @Override
    public void close() throws IOException {
        groups = null;
        try (grouping) {
            invalidateValues();
        }
    }
}
