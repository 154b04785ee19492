package io.evenkeel.internal.exec.exchange;

import io.evenkeel.error.Cleanup;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.shuffle.read.ChunkReader;
import io.evenkeel.internal.shuffle.read.ChunkSource;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.stats.TaskMetrics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of a reduce-side operator as batches of pairs. An input is a share of a shuffle, or co-partitioned rows that the
 * task computes itself. Map tasks may have written different row types; an operator sees one type per input, and one key type
 * for all inputs. Confined to the task's thread.
 */
public final class ReduceInputs {

    /** Keeps the arrays of in-memory structures within Java's limits. */
    private static final long MAX_HELD_BYTES = 1L << 30;

    /** Smaller subpartitions are processed together, as long as that takes a small share of the memory. */
    private static final long MIN_RANGE_BYTES = 1 << 19;

    private static final int MIN_RANGES_IN_MEMORY = 64;

    /**
     * An input.
     *
     * @param shuffleBytes the size of the whole shuffle that it is a share of; 0 if it is none
     * @param hot null unless it is read ahead
     */
    private record Input(
            Supplier<BatchSource> batches,
            Set<RecordLayout> layouts,
            LongSupplier bytes,
            LongSupplier shuffleBytes,
            @Nullable Hot hot,
            @Nullable Subpartitions subpartitions) {}

    /** The subpartitions from {@code first} up to {@code end}, of which a shuffle has {@code total}. */
    private record KeyRange(int first, int end, int total) {

        static final KeyRange ALL = new KeyRange(0, 1, 1);

        @Override // hand-written, because the generated ones take long to bootstrap
        public boolean equals(@Nullable Object other) {
            return other instanceof KeyRange that && first == that.first && end == that.end && total == that.total;
        }

        @Override
        public int hashCode() {
            return first;
        }
    }

    /** The keys of an input that consists of whole subpartitions, and the input with only some of those. */
    private record Subpartitions(KeyRange keys, Function<KeyRange, Input> part) {}

    /** The two halves of {@link Input#batches}. Any thread may call the decoder. */
    private record Hot(ReadAhead readAhead, Supplier<ChunkReader> chunks, Function<ChunkReader, BatchSource> decoder) {

        Hot then(RowType pairs, UnaryOperator<BatchSource> filter) {
            return new Hot(
                    readAhead, chunks, decoder.andThen(batches -> filter.apply(new WidenedSource(batches, pairs))));
        }
    }

    private final TaskContext context;
    private final ColumnRules rules;
    private final ChunkSource shuffles;
    private final SpillContext spills;
    private final long operatorBytes;
    private final List<Input> inputs = new ArrayList<>();
    private final List<LocalShuffle> buffers = new ArrayList<>();
    private boolean ordersGroupsByPartitionHash;
    private boolean mayReuseTable;

    /** Creates the inputs of an operator that should take at most {@code operatorBytes} of the task's memory. */
    public ReduceInputs(
            TaskContext context, ColumnRules rules, ChunkSource shuffles, SpillContext spills, long operatorBytes) {
        this.context = context;
        this.rules = rules;
        this.shuffles = shuffles;
        this.spills = spills;
        this.operatorBytes = operatorBytes;
    }

    private ReduceInputs emptyView() {
        ReduceInputs view = new ReduceInputs(context, rules, shuffles, spills, operatorBytes);
        view.ordersGroupsByPartitionHash = ordersGroupsByPartitionHash;
        return view;
    }

    /**
     * Orders groups by the hash that also assigns their partitions and subpartitions. All tasks of an operator on a
     * shuffle with subpartitions do so, even those that read other shuffles in its place.
     */
    public void orderGroupsByPartitionHash() {
        ordersGroupsByPartitionHash = true;
    }

    /** Returns whether {@link #orderGroupsByPartitionHash} was called. */
    public boolean ordersGroupsByPartitionHash() {
        return ordersGroupsByPartitionHash;
    }

    /** Adds a share of a shuffle. */
    public void add(List<MapStatus> statuses, ShuffleId shuffle, ShufflePartitionSpec share) {
        add(statuses, shuffle, share, null);
    }

    /** Adds a share of a shuffle, which is read ahead if it is hot and {@code readAhead} is not null. */
    public void add(
            List<MapStatus> statuses, ShuffleId shuffle, ShufflePartitionSpec share, @Nullable ReadAhead readAhead) {
        inputs.add(input(statuses, shuffle, share, readAhead));
    }

    private Input input(
            List<MapStatus> statuses, ShuffleId shuffle, ShufflePartitionSpec share, @Nullable ReadAhead readAhead) {
        int factor = statuses.isEmpty() ? 1 : statuses.get(0).subpartitions();
        List<MapStatus> stored = factor == 1
                ? statuses
                : statuses.stream().map(MapStatus::asStored).toList();
        ShufflePartitionSpec storedShare = new ShufflePartitionSpec(
                share.first() * factor, share.end() * factor, share.part(), share.parts(), share.span());
        Set<RecordLayout> layouts = new LinkedHashSet<>();
        statuses.forEach(status -> layouts.addAll(status.layouts()));
        Supplier<ChunkReader> chunks =
                () -> shuffles.open(shuffle, storedShare, stored, context.counters(), spills.memory());
        Function<ChunkReader, BatchSource> decoder = reader -> new ShuffleSource(reader, context);
        Hot hot = readAhead != null
                        && share.isWhole()
                        && readAhead.applies(bytes(statuses, share), meanBytes(statuses, share))
                ? new Hot(readAhead, chunks, decoder)
                : null;
        Subpartitions subpartitions = factor > 1 && share.isWhole() && hot == null
                ? new Subpartitions(
                        new KeyRange(
                                storedShare.first(),
                                storedShare.end(),
                                stored.get(0).sizes().reducers()),
                        keys -> input(stored, shuffle, new ShufflePartitionSpec(keys.first(), keys.end(), 0, 1), null))
                : null;
        return new Input(
                () -> decoder.apply(chunks.get()),
                layouts,
                () -> bytes(statuses, share),
                () -> bytes(statuses),
                hot,
                subpartitions);
    }

    /**
     * Returns views with the same types, each of which has all rows of some keys, in the order of the hashes that
     * assign the partitions. An operator that processes them in turn has smaller hash tables. Inputs without common
     * subpartitions have one view, which is this object.
     */
    public List<ReduceInputs> byKeyRange() {
        KeyRange all = keysOf(inputs.get(0));
        if (all.total() == 1 || !inputs.stream().allMatch(input -> keysOf(input).equals(all))) {
            return List.of(this);
        }
        List<ReduceInputs> ranges = new ArrayList<>();
        for (int from = all.first(), end = from + 1; end <= all.end(); end++) {
            ReduceInputs range = emptyView();
            for (Input input : inputs) {
                range.inputs.add(Objects.requireNonNull(input.subpartitions())
                        .part()
                        .apply(new KeyRange(from, end, all.total())));
            }
            if (end == all.end() || range.bytes() >= Math.min(MIN_RANGE_BYTES, operatorBytes / MIN_RANGES_IN_MEMORY)) {
                range.mayReuseTable = !ranges.isEmpty()
                        && range.bytes() >= ranges.get(ranges.size() - 1).bytes() / 2;
                ranges.add(range);
                from = end;
            }
        }
        return List.copyOf(ranges);
    }

    /** Returns the views that a grouping processes in turn: the key ranges if that is the order of its groups. */
    public List<ReduceInputs> groupingRanges() {
        return ordersGroupsByPartitionHash ? byKeyRange() : List.of(this);
    }

    /** Returns whether this range of keys follows one that is not much larger, so that it can take over its table. */
    public boolean mayReuseTable() {
        return mayReuseTable;
    }

    private static KeyRange keysOf(Input input) {
        return input.subpartitions() == null
                ? KeyRange.ALL
                : input.subpartitions().keys();
    }

    /** Returns the approximate serialised size of all inputs. */
    private long bytes() {
        return inputs.stream().mapToLong(input -> input.bytes().getAsLong()).sum();
    }

    /** Returns the size that a share would have if all reducers were equal. */
    private static long meanBytes(List<MapStatus> statuses, ShufflePartitionSpec share) {
        return statuses.isEmpty()
                ? 0
                : (long)
                        ((double) bytes(statuses) / statuses.get(0).sizes().reducers() * (share.end() - share.first()));
    }

    private static long bytes(List<MapStatus> statuses) {
        return statuses.stream()
                .mapToLong(status -> status.sizes().bytes(0, status.sizes().reducers()))
                .sum();
    }

    private static long bytes(List<MapStatus> statuses, ShufflePartitionSpec share) {
        long bytes = 0;
        for (MapStatus status : statuses) {
            for (int reducer = share.first(); reducer < share.end(); reducer++) {
                bytes += status.sizes().bytes(reducer);
            }
        }
        return bytes / share.parts();
    }

    /** Adds the inputs of another operator of this task, which does not read them. */
    public void addAll(ReduceInputs others) {
        inputs.addAll(others.inputs);
    }

    /**
     * Adds co-partitioned rows. They are read into a buffer now, which {@link #closeBuffers} or closing the input's
     * batches frees.
     *
     * @param like null, or the other side of a join, whose subpartitions the rows then get
     */
    public void add(
            Records<Object> rows,
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value,
            @Nullable ReduceInputs like)
            throws Exception {
        KeyRange keys = like == null ? KeyRange.ALL : keysOf(like.inputs.get(0));
        LocalShuffle buffer = new LocalShuffle(spills, codecs(), keys.first(), keys.end());
        buffers.add(buffer);
        PartitionFunction function = PartitionFunction.of(new PartitionRule.ByHash(keys.total()), 0, codecs());
        ExchangeWriter writer =
                new ExchangeWriter(function, buffer, KeyTracker.none(), codecs(), spills.memory(), operatorBytes / 2);
        try (PartitionedOutput output = new PartitionedOutput(key, value, writer)) {
            rows.forEachRemaining(output);
            output.finish();
        }
        inputs.add(input(buffer, keys));
    }

    private static Input input(LocalShuffle buffer, KeyRange keys) {
        return new Input(
                () -> buffer.read(keys.first(), keys.end()),
                buffer.layouts(),
                () -> buffer.bytes(keys.first(), keys.end()),
                () -> 0,
                null,
                new Subpartitions(keys, part -> input(buffer, part)));
    }

    /** Frees the co-partitioned rows that have not been read. Idempotent. */
    public void closeBuffers() throws IOException {
        Cleanup.closeAll(buffers);
    }

    /** Returns a view of one input, whose key type does not depend on the others. */
    public ReduceInputs only(int input) {
        ReduceInputs view = emptyView();
        view.inputs.add(inputs.get(input));
        return view;
    }

    /**
     * Returns a view whose inputs have the same types, and the rows that a filter lets through. Their size is unknown, so 0. Any
     * thread may apply the filter to a part of an input.
     */
    public ReduceInputs filtered(UnaryOperator<BatchSource> filter) {
        ReduceInputs view = emptyView();
        for (int number = 0; number < inputs.size(); number++) {
            int input = number;
            Hot hot = inputs.get(input).hot();
            view.inputs.add(new Input(
                    () -> filter.apply(batches(input)),
                    inputs.get(input).layouts(),
                    () -> 0,
                    () -> 0,
                    hot == null ? null : hot.then(pairType(input), filter),
                    null));
        }
        return view;
    }

    /** Returns the narrowest type that accepts the keys of all inputs. */
    public RowType keyType() {
        return RowType.of(codecs().covering(inputs.stream()
                .flatMap(input -> input.layouts().stream())
                .map(RecordLayout::keyCodec)));
    }

    /** Returns the type of an input's pairs: {@link #keyType}, and the narrowest type that accepts its values. */
    public RowType pairType(int input) {
        return RowType.pair(
                keyType(),
                RowType.of(codecs().covering(inputs.get(input).layouts().stream()
                        .filter(layout -> !RawTag.marks(layout))
                        .map(RecordLayout::valueCodec))));
    }

    /** Returns whether some batches of an input have values with a {@link RawTag}, which keep their own type. */
    public boolean hasRawInputs(int input) {
        return inputs.get(input).layouts().stream().anyMatch(RawTag::marks);
    }

    /** Opens an input as batches of {@link #pairType}. The caller closes it. */
    public BatchSource batches(int input) {
        return batches(input, pairType(input));
    }

    /** Opens an input as batches of a type that accepts all its pairs. The caller closes it. */
    public BatchSource batches(int input, RowType pairs) {
        return batches(input, pairs, false);
    }

    /** Works like {@link #batches(int)}. If the result is a {@link ReadAhead.Source}, it may also have the values as objects. */
    public BatchSource batchesWithObjects(int input) {
        return batches(input, pairType(input), true);
    }

    private BatchSource batches(int input, RowType pairs, boolean wantsObjects) {
        Hot hot = inputs.get(input).hot();
        return hot == null
                ? new WidenedSource(batchesAsWritten(input), pairs)
                : hot.readAhead()
                        .open(
                                hot.chunks(),
                                hot.then(pairs, UnaryOperator.identity()).decoder(),
                                pairs,
                                wantsObjects);
    }

    /** Opens all rows of an input, for an operator that allows the row type to change between batches. The caller closes it. */
    public BatchSource batchesAsWritten(int input) {
        return inputs.get(input).batches().get();
    }

    /** Returns the approximate serialised size of an input. */
    public long bytes(int input) {
        return inputs.get(input).bytes().getAsLong();
    }

    /**
     * Returns the number of rows of an input if they are as long as those that the task has fetched; 0 if it has none.
     */
    public long estimatedRows(int input) {
        return rowsIn(bytes(input));
    }

    /** Works like {@link #estimatedRows} for the whole shuffle that an input is a share of. */
    long estimatedShuffleRows(int input) {
        return rowsIn(inputs.get(input).shuffleBytes().getAsLong());
    }

    private long rowsIn(long bytes) {
        TaskMetrics fetched = context.counters().snapshot(0);
        return (long) ((double) bytes
                * (double) fetched.shuffleRecordsRead()
                / (double) Math.max(1, fetched.shuffleBytesRead()));
    }

    /** Returns how much memory an operator may take that it cannot spill. */
    public long heldBytes() {
        return Math.min(operatorBytes, MAX_HELD_BYTES);
    }

    public TaskContext context() {
        return context;
    }

    public ColumnRules rules() {
        return rules;
    }

    public CodecRegistry codecs() {
        return context.codecs();
    }

    public SpillContext spills() {
        return spills;
    }
}
