package io.evenkeel.internal.exec.window;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.exchange.HotPart;
import io.evenkeel.internal.exec.exchange.LaneWriter;
import io.evenkeel.internal.exec.exchange.Redistribution;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.group.GroupRecords;
import io.evenkeel.internal.exec.group.KeyGroups;
import io.evenkeel.internal.lambda.FieldType;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a hot partition of a grouping in parallel. The function of a group needs all its values in one task, so only
 * that part stays serial. Each hot key gets a task of its own, which streams the values to the function without hashing,
 * buffering or sorting them. The other keys are spread over the remaining tasks. Immutable.
 *
 * <p>Without an order, one round per input moves the rows to the lanes of their keys. With one, the rows are first divided
 * into {@link OrderRanges}, and each range is sorted on its way to the lanes, which are read in the order of the ranges.
 *
 * @param sides the number of inputs; more than one for a cogroup
 * @param order the order of the values of a key, or null for that of their arrival
 * @param field the field whose natural order that is, if there is one
 */
public record GroupSplit(
        int sides,
        @Nullable Comparator<Object> order,
        @Nullable SerializableFunction<Object, Object> field) implements Redistribution {
    @Override
    public String name() {
        return "hot groups";
    }

    @Override
    public List<Round> rounds() {
        if (order == null) {
            return IntStream.range(0, sides)
                    .<Round>mapToObj(side -> new Separating(side, sides))
                    .toList();
        }
        RowOrder ofValues = new RowOrder(SameValue.function(), order);
        // Every task holds all sampled sort keys, so these are not whole rows if a simple field will do.
        RowOrder ofRanges =
                field != null && ConstantClasses.isValue(FieldType.of(field).type())
                        ? new RowOrder(new NullIfFailing(field), KeyOrder.ASCENDING)
                        : ofValues;
        return new OrderRanges(ofRanges, OrderRanges.Peers.TOGETHER).followedBy(new Sorting(ofValues));
    }

    @Override
    public List<Source> sources() {
        return order == null
                ? IntStream.range(0, sides).mapToObj(Source::own).toList()
                : List.of(Source.own(OrderRanges.RANGES + 1));
    }

    @Override
    public boolean splitsOutput() {
        return true;
    }

    /** A single round costs less than the ranges, but also saves less. */
    @Override
    public double minSlotShares() {
        return OrderRanges.MIN_SLOT_SHARES;
    }

    @Override
    public int maxParts(long records) {
        return order == null ? Integer.MAX_VALUE : OrderRanges.maxRanges(records);
    }

    @Override
    public Records<Object> finish(ReduceInputs inputs, HotPart part) throws Exception {
        if (new KeyLanes(part, inputs).isOfHotKey(part.index())) {
            return new StreamedGroup(inputs, new GroupSplit(sides, null, null));
        }
        return sides == 1 ? GroupRecords.groupByKey(inputs, null) : GroupRecords.cogroup(inputs, sides);
    }

    /** Opens the group of inputs that have a single key, and have not passed the rounds. */
    public Records<Object> ofOneKey(ReduceInputs inputs) {
        return new StreamedGroup(inputs, this);
    }

    /** A field that fails is an error only if its group has another row, and then the sort reports it. */
    private record NullIfFailing(SerializableFunction<Object, Object> field)
            implements SerializableFunction<Object, Object> {
        @Override
        @SuppressWarnings("NullAway") // sort keys may be null
        public Object apply(Object row) {
            try {
                return field.apply(row);
            } catch (Exception e) {
                return null;
            }
        }
    }

    /** Reads one side, with the key type that covers all of them. */
    private record Separating(int side, int sides) implements Round {
        @Override
        public List<Source> sources() {
            return IntStream.range(0, sides).mapToObj(Source::rows).toList();
        }

        @Override
        public void run(ReduceInputs inputs, HotPart part, LaneWriter output) throws Exception {
            KeyLanes keyLanes = new KeyLanes(part, inputs);
            int[] lanes = new int[Batch.MAX_ROWS];
            try (BatchSource input = inputs.batches(side)) {
                for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
                    keyLanes.of(pairs.keys(), lanes);
                    output.write(pairs, lanes);
                }
            }
        }
    }

    private record Sorting(RowOrder order) implements Round {
        @Override
        public List<Source> sources() {
            return List.of(Source.own(OrderRanges.RANGES));
        }

        @Override
        public void run(ReduceInputs inputs, HotPart part, LaneWriter output) throws Exception {
            KeyLanes keyLanes = new KeyLanes(part, inputs);
            output.beginWith(inputs.pairType(0));
            RowSorter sorter = new RowSorter(inputs, 0, order);
            try (KeyGroups groups = new KeyGroups(inputs, UnaryOperator.identity())) {
                while (groups.next()) {
                    Object key = groups.key();
                    int lane = keyLanes.of(key);
                    try (SortedRows sorted = sorter.sort(groups.values())) {
                        RowCursor rows = sorted.cursor();
                        for (long position = 0; position < sorted.count(); position++) {
                            output.write(lane, key, rows.row(position));
                        }
                    }
                }
            }
        }
    }
}
