package io.evenkeel.internal.skew.spark;

import java.io.IOException;
import org.apache.spark.scheduler.MapStatus;
import org.apache.spark.shuffle.ShuffleWriter;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.Product2;
import scala.collection.Iterator;

/** Wraps Spark's shuffle writer and samples the records that it receives. Confined to one thread. */
final class WatchedWriter<K, V> extends ShuffleWriter<K, V> {

    private final ShuffleWriter<K, V> writer;
    private final KeyCounter counter;
    private final CountsReceiver receiver;
    private @Nullable WatchedRecords<K, V> records;

    /** Receives the key counts when the task finishes. It never fails. */
    interface CountsReceiver {

        void counted(KeyCounter counter, long records);
    }

    WatchedWriter(ShuffleWriter<K, V> writer, KeyCounter counter, CountsReceiver receiver) {
        this.writer = writer;
        this.counter = counter;
        this.receiver = receiver;
    }

    @Override
    public void write(Iterator<Product2<K, V>> all) throws IOException {
        records = new WatchedRecords<>(all, counter);
        writer.write(records);
    }

    @Override
    public Option<MapStatus> stop(boolean success) {
        Option<MapStatus> status = writer.stop(success);
        WatchedRecords<K, V> watched = records;
        records = null;
        if (success && watched != null && watched.isWhole() && watched.count() > 0) {
            receiver.counted(counter, watched.count());
        }
        return status;
    }

    @Override
    public long[] getPartitionLengths() {
        return writer.getPartitionLengths();
    }
}
