package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.exec.exchange.ExchangeWriter;
import io.evenkeel.internal.exec.exchange.KeyTracker;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSerde;
import java.util.ArrayList;
import java.util.List;

/** Writes the shuffle batches of a task's subtasks to its map output. Confined to the task's thread. */
final class SubtaskBatches {

    private final ExchangeWriter exchange;
    private final ExecutorServices services;
    private final boolean keepsOrder;
    private final BatchSerde serde = new BatchSerde();

    /** The keys that the subtasks have counted. */
    private final List<KeySketch> sketches = new ArrayList<>();

    private long checksum;

    SubtaskBatches(ExchangeWriter exchange, ExecutorServices services, boolean keepsOrder) {
        this.exchange = exchange;
        this.services = services;
        this.keepsOrder = keepsOrder;
    }

    /**
     * Writes all output of the current split. The exchange must be flushed, and then resumes counting keys in a
     * tracker.
     */
    void writeSplit(TaskSplitter splitter, KeyTracker keys) throws Exception {
        exchange.trackWith(KeyTracker.none());
        splitter.shareLayout(keepsOrder ? exchange.layout() : null);
        for (Object output = splitter.nextOutput(); output != null; output = splitter.nextOutput()) {
            if (output instanceof SubtaskRun.ShuffleBatch batch) {
                write(batch, splitter);
            } else if (output instanceof SubtaskRun.Checksum ofSlice) {
                checksum += ofSlice.value();
            } else {
                add((KeySketch) output);
            }
        }
        exchange.flush();
        exchange.trackWith(keys);
    }

    /**
     * A map output holds a reducer's rows layout by layout, so their order survives only if the layout never returns to an
     * earlier one. A batch with another layout than the task's is therefore encoded again, which widens the task's if needed.
     */
    @SuppressWarnings("NullAway") // keys and values may be null
    private void write(SubtaskRun.ShuffleBatch batch, TaskSplitter splitter) throws Exception {
        if (!keepsOrder || batch.layout().equals(exchange.layout())) {
            exchange.writeSerialized(batch.layout(), batch.reducer(), batch.bytes(), batch.rows());
            return;
        }
        Batch pairs = new Batch(batch.layout().rowType(services.codecs()));
        ByteWriter serialized = new ByteWriter(batch.bytes().length);
        serialized.writeBytes(batch.bytes(), 0, batch.bytes().length);
        serde.deserialize(serialized, pairs);
        Batch keys = pairs.keys();
        Batch values = pairs.values();
        for (int row = 0; row < pairs.size(); row++) {
            exchange.write(keys.value(row), values.value(row));
        }
        splitter.shareLayout(exchange.layout());
    }

    private void add(KeySketch sketch) {
        sketches.add(sketch);
        KeySketch all =
                KeySketch.merge(sketches).truncated(2 * services.sketches().keys());
        sketches.clear();
        sketches.add(all);
    }

    /** Returns the sum of the checksums of the subtasks. */
    long checksum() {
        return checksum;
    }

    /** Returns the sketch of all keys, given that of the rows that the task has processed itself. */
    KeySketch sketchWith(KeySketch own) {
        if (sketches.isEmpty()) {
            return own;
        }
        add(own);
        return sketches.get(0);
    }
}
