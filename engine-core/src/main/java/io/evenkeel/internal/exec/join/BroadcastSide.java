package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.broadcast.BuiltOnExecutor;
import io.evenkeel.internal.exec.exchange.WidenedSource;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.PairProjection;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BatchSerde;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.PairBatchBuilder;
import io.evenkeel.internal.vector.Positions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The build side of a broadcast join in transit. A {@link BroadcastCollector} serialises each partition, the driver concatenates the blocks
 * without decoding them, and each executor builds one {@link BroadcastTable}. Immutable.
 */
public record BroadcastSide(JoinType type, List<Block> blocks) implements BuiltOnExecutor {

    /** A serialised batch of pairs, with the descriptors of its codecs. */
    @SuppressWarnings("ArrayRecordComponent") // never modified
    public record Block(String keyCodec, String valueCodec, byte[] bytes) {}

    /** Serialises the rows of one partition. Confined to the task's thread. */
    static final class Writer {
        /** The objects of a dictionary are negligible if a batch has this many rows for each. */
        private static final int ROWS_PER_ENTRY = 16;

        private final JoinType type;
        private final PairBatchBuilder builder;
        private final BatchSerde serde = new BatchSerde();
        private final ByteWriter out = new ByteWriter(0);
        private final List<Block> blocks = new ArrayList<>();
        private StoredColumns columns = StoredColumns.NONE;
        private boolean hasDistinctValues;

        Writer(JoinType type, CodecRegistry codecs) {
            this.type = type;
            this.builder = new PairBatchBuilder(BatchBuilder.ofKeys(codecs), BatchBuilder.ofValues(codecs));
        }

        /** Copies a row, unless its key can match nothing. A semi or anti join ignores the value. */
        void add(@Nullable Object key, @Nullable Object value) {
            if (key != null || type.matchesNull()) {
                builder.add(key, type.emitsPairs() ? value : false);
                if (builder.isFull()) {
                    flush();
                }
            }
        }

        /**
         * Copies the selected rows of a batch if they fit the row type that earlier rows have established.
         *
         * @return their serialised size, or -1 if nothing was added
         */
        int tryAdd(ColumnRows rows, PairProjection projection, int[] positions, int count) {
            if (!builder.hasRowType()) {
                return -1;
            }
            Batch pairs = new Batch(builder.rowType());
            pairs.blank();
            pairs.size(count);
            boolean fits = (type.matchesNull() || !pairs.keys().codec().accepts(null))
                    && projection.key().projectKeys(rows, positions, count, pairs.keys())
                    && (!type.emitsPairs() || projection.value().project(rows, positions, count, pairs.values()))
                    && count <= pairs.rowsAtATime();
            if (!fits) {
                return -1;
            }
            flush();
            hasDistinctValues |= !pairs.hasOnlyRepeatedValues(ROWS_PER_ENTRY);
            return serialize(pairs);
        }

        /** Returns whether a batch of {@link #tryAdd} has had values that are too many to share their objects. */
        boolean hasDistinctValues() {
            return hasDistinctValues;
        }

        /** Returns the columns of the blocks so far. */
        StoredColumns columns() {
            return columns;
        }

        /** Returns the blocks of all rows. */
        List<Block> finish() {
            flush();
            return blocks;
        }

        private void flush() {
            if (builder.size() > 0) {
                serialize(builder.build());
                builder.clear();
            }
        }

        private int serialize(Batch pairs) {
            columns = columns.plus(StoredColumns.of(pairs));
            int[] positions = new int[pairs.size()];
            Positions.ascend(0, positions.length, positions);
            out.reset();
            serde.serialize(pairs, positions, 0, positions.length, out);
            blocks.add(new Block(
                    pairs.keys().codec().descriptor(), pairs.values().codec().descriptor(), out.toByteArray()));
            return out.position();
        }
    }

    @Override
    public long encodedBytes() {
        return blocks.stream()
                .mapToLong(block -> 2L * Long.BYTES
                        + block.keyCodec().length()
                        + block.valueCodec().length()
                        + block.bytes().length)
                .sum();
    }

    @Override
    public Built build(CodecRegistry codecs) {
        // The key type accepts null, so that probe batches with null keys can be converted to it.
        RowType pairType = RowType.pair(
                RowType.of(codecs.widened(covering(Block::keyCodec, codecs), null)),
                RowType.of(covering(Block::valueCodec, codecs)));
        JoinTable table = JoinTable.forAnyProbe(pairType, !type.emitsPairs());
        try (BatchSource rows = new WidenedSource(read(codecs), pairType)) {
            for (Batch pairs = rows.next(); pairs != null; pairs = rows.next()) {
                table.add(pairs);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        BroadcastTable shared = new BroadcastTable(table);
        return new Built(shared, shared.bytes());
    }

    private Codec<Object> covering(Function<Block, String> descriptor, CodecRegistry codecs) {
        return codecs.covering(blocks.stream().map(descriptor));
    }

    private BatchSource read(CodecRegistry codecs) {
        Iterator<Block> remaining = blocks.iterator();
        BatchSerde serde = new BatchSerde();
        return () -> {
            if (!remaining.hasNext()) {
                return null;
            }
            Block block = remaining.next();
            Batch pairs =
                    Batch.ofPairs(codecs.fromDescriptor(block.keyCodec()), codecs.fromDescriptor(block.valueCodec()));
            serde.deserialize(new ByteReader(block.bytes()), pairs);
            return pairs;
        };
    }
}
