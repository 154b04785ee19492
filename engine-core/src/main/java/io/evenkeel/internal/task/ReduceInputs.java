package io.evenkeel.internal.task;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.aggregate.GroupTable;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.adapt.KeyChoice;
import io.evenkeel.internal.read.ChunkReader;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.shuffle.MapStatus;
import io.evenkeel.internal.shuffle.ShufflePartitionSpec;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.operator.TaskContext;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The shuffles that a reduce step reads, and how their records are encoded. Confined to the task's thread. */
final class ReduceInputs {

    /** What is read of one shuffle. */
    private record Input(Supplier<ChunkReader> chunks, Set<RecordLayout> layouts, LongSupplier bytes) {}

    private final TaskContext context;
    private final ExecutorServices services;
    private final SpillContext spills;
    private final List<Input> inputs = new ArrayList<>();
    private @Nullable KeyChoice choice;

    ReduceInputs(TaskContext context, ExecutorServices services, SpillContext spills) {
        this.context = context;
        this.services = services;
        this.spills = spills;
    }

    void add(List<MapStatus> statuses, ShuffleId shuffle, ShufflePartitionSpec share) {
        Set<RecordLayout> layouts = new LinkedHashSet<>();
        statuses.forEach(status -> layouts.addAll(status.layouts()));
        inputs.add(new Input(
                () -> services.chunks().open(shuffle, share, statuses, context.counters(), spills.memory()),
                layouts,
                () -> bytes(statuses, share)));
    }

    /** Adds rows that no shuffle brought; they are read once, and closed then. */
    void add(Records<Object> rows, MergeOperator.KeyedSide side, LocalShuffle kept) throws Exception {
        try (ColumnOutput output = new ColumnOutput(
                side.key(),
                side.value(),
                RowPartitioner.of(new PartitionRule.ByHash(1), 0, codecs()),
                1,
                kept,
                KeyWatch.none(),
                services,
                spills.memory())) {
            rows.forEachRemaining(output);
            output.finish();
        }
        kept.finish();
        inputs.add(new Input(() -> kept, new LinkedHashSet<>(kept.layouts()), kept::bytes));
    }

    /** Only some of the rows are taken, by their keys. */
    void choose(KeyChoice keys) {
        choice = keys;
    }

    /** Which rows are taken, by keys that a codec writes; null for all. */
    @Nullable
    ChosenKeys chosen(Codec<Object> keyCodec) {
        return choice == null ? null : ChosenKeys.of(choice, keyCodec, codecs());
    }

    /** How many there are. */
    int count() {
        return inputs.size();
    }

    TaskContext context() {
        return context;
    }

    CodecRegistry codecs() {
        return services.codecs();
    }

    SpillContext spills() {
        return spills;
    }

    /** Starts to read one of the shuffles; the caller closes the cursor. */
    ShuffleCursor open(int number) {
        return new ShuffleCursor(inputs.get(number).chunks().get(), context);
    }

    /** The same as flat pairs, of the keys that are taken. */
    BatchSource openFlat(int number, RowType pairs) {
        return new FlatShuffle(open(number), pairs, chosen(pairs.parts().get(0).ownCodec()));
    }

    /** What takes pairs into memory, and leaves room for other structures of the task. */
    HeldInput hold(BatchSource input, RowType pairs) {
        return new HeldInput(input, pairs, spills.memory(), heldBytes());
    }

    /** How much memory rows may take that can't be spilled. */
    long heldBytes() {
        return Math.min(services.combineBytes(), GroupTable.MOST_BYTES);
    }

    /** The pairs of one input, with such keys. */
    RowType flatPairs(RowType keys, int number) {
        return RowType.pair(keys, RowType.of(covering(valueCodecs(number)).orElse(codecs().tagged())));
    }

    /** The columns that take all keys of all inputs, if keys are equal where these are. */
    Optional<RowType> flatKeys() {
        return covering(keyCodecs()).filter(Codec::canonical).map(RowType::of);
    }

    /** Whether some records of an input lie column by column. */
    boolean hasBlocks(int number) {
        return inputs.get(number).layouts().stream().anyMatch(RecordLayout::isInColumns);
    }

    /** Whether no value of any input is written by another codec. */
    boolean hasOnlyValuesOf(Codec<Object> codec) {
        return IntStream.range(0, count())
                .allMatch(number -> Set.of(codec.descriptor()).containsAll(valueCodecs(number)));
    }

    private Optional<Codec<Object>> covering(Set<String> names) {
        Optional<Codec<Object>> all = names.stream().findFirst().map(codecs()::fromDescriptor);
        for (String name : names) {
            all = all.flatMap(codec -> codecs().covering(codec, codecs().fromDescriptor(name)));
        }
        return all;
    }

    /** How many bytes there are to read of one shuffle, about. */
    long bytes(int number) {
        return inputs.get(number).bytes().getAsLong();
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

    /** How much memory values of groups may take that are not sorted, so that other structures of the task have room. */
    long joinBytes() {
        return services.combineBytes() / 2;
    }

    /** The codec that all keys of all inputs are written by; empty if they differ, or nothing was written. */
    Optional<Codec<Object>> keyCodec() {
        return only(keyCodecs());
    }

    private Set<String> keyCodecs() {
        Set<String> names = new LinkedHashSet<>();
        for (int i = 0; i < inputs.size(); i++) {
            inputs.get(i).layouts().forEach(layout -> names.add(layout.keyCodec()));
        }
        return names;
    }

    /** The codec that all values of one input are written by; empty if they differ, or nothing was written. */
    Optional<Codec<Object>> valueCodec(int number) {
        return only(valueCodecs(number));
    }

    private Set<String> valueCodecs(int number) {
        Set<String> names = new LinkedHashSet<>();
        inputs.get(number).layouts().forEach(layout -> names.add(layout.inRows().valueCodec()));
        return names;
    }

    private Optional<Codec<Object>> only(Set<String> names) {
        return names.size() == 1
                ? Optional.of(codecs().fromDescriptor(names.iterator().next()))
                : Optional.empty();
    }
}
