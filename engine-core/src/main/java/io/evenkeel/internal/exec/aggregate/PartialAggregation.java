package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.exchange.ExchangeWriter;
import io.evenkeel.internal.exec.exchange.KeyChecksum;
import io.evenkeel.internal.exec.exchange.RowOutput;
import io.evenkeel.internal.vector.Batch;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The end of a map stage that aggregates its rows before it writes them to the shuffle. Confined to the task's thread. */
public final class PartialAggregation extends AggregationInput implements RowOutput {

    private final ExchangeWriter output;

    /**
     * Creates the operator, which takes over the writer.
     *
     * @param reducers the number of partitions of the shuffle
     * @param maxBytes the memory limit of its hash table
     * @param checksum takes the rows before they are combined; null if they are not checked
     */
    public PartialAggregation(
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value,
            Combiner<Object, Object> combiner,
            AggregationContext context,
            ExchangeWriter output,
            int reducers,
            long maxBytes,
            @Nullable KeyChecksum checksum) {
        super(
                HashAggregation.partial(combiner, context, new ToExchange(output, reducers), maxBytes),
                key,
                value,
                combiner,
                context);
        this.output = output;
        checkWith(checksum);
    }

    private record ToExchange(ExchangeWriter writer, int reducers) implements PartialOutput {

        @Override
        public void write(Batch pairs) throws Exception {
            writer.write(pairs);
        }

        @Override
        public void write(@Nullable Object key, @Nullable Object state) throws Exception {
            writer.write(key, state);
        }
    }

    @Override
    public void finish() throws Exception {
        super.finish();
        output.flush();
    }

    @Override
    public void close() throws IOException {
        try (output) {
            release();
        }
    }
}
