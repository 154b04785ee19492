package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.ImmutableSizes;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the {@linkplain CombinerInputs inputs} of a combiner to a batch and back. It takes only immutable values that are stored
 * in columns, since a combiner cannot distinguish their copies from them. Confined to the task's thread.
 */
final class InputColumns {
    private final List<RowWork.Input> inputs;
    private final CodecRegistry codecs;
    private final List<BatchBuilder> builders;
    private final List<ValueColumns> copiers;
    private final List<BatchDecoder> decoders;

    InputColumns(List<RowWork.Input> inputs, CodecRegistry codecs) {
        this.inputs = inputs;
        this.codecs = codecs;
        this.builders =
                inputs.stream().map(input -> BatchBuilder.ofValues(codecs)).toList();
        this.copiers = IntStream.range(0, inputs.size())
                .mapToObj(input -> new ValueColumns(builders.get(input), input))
                .toList();
        this.decoders = inputs.stream().map(input -> new BatchDecoder()).toList();
    }

    /** Returns a tuple of the inputs of each row, valid until the next call; null if it does not take one of them. */
    @Nullable
    Batch encode(RowValues rows) throws FailedRowException {
        List<Batch> columns = new ArrayList<>();
        try {
            for (BatchBuilder builder : builders) {
                builder.clear();
                Batch copied = copiers.get(columns.size()).copy(rows);
                if ((copied == null && !encode(rows, columns.size(), builder))
                        || !RowDecoder.isImmutable(builder.rowType())) {
                    return null;
                }
                columns.add(copied != null ? copied : builder.build());
            }
        } catch (Exception e) {
            throw rows.failed(e);
        }
        return Batch.tuples(columns);
    }

    private boolean encode(RowValues rows, int input, BatchBuilder into) throws Exception {
        LateValues late = rows.late(input);
        for (int row = 0; row < rows.size(); row++) {
            Object value = late != null ? CombiningLoops.value(late, rows, row) : rows.boxed(input, row);
            if (!into.tryAdd(value)) {
                if (!canWiden(into, value)) {
                    return false;
                }
                into.add(value);
            }
            if (into.bytes() > Batch.MAX_BYTES) {
                return false;
            }
        }
        return true;
    }

    private boolean canWiden(BatchBuilder builder, @Nullable Object value) {
        Codec<Object> present = builder.hasRowType() ? builder.rowType().ownCodec() : null;
        return ImmutableSizes.of(value) != ImmutableSizes.UNKNOWN
                && RowDecoder.isImmutable(RowType.of(codecs.widened(present, value)));
    }

    /** Replaces some rows with tuples that {@link #encode} has returned. */
    void decode(Batch tuples, RowValues into) {
        into.clear();
        into.takeAll(0, tuples.size());
        for (int input = 0; input < inputs.size(); input++) {
            IntFunction<@Nullable Object> values = decoders.get(input).of(tuples.part(input));
            for (int row = 0; row < tuples.size(); row++) {
                into.set(input, row, values.apply(row));
            }
        }
    }
}
