package io.evenkeel.internal.scheduler.spark;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.spark.rdd.RDD;
import org.apache.spark.storage.BlockManagerMaster;
import org.apache.spark.storage.RDDBlockId;

/** Asks Spark about the blocks of a cached RDD. Stateless. */
final class StoredBlocks {

    private StoredBlocks() {}

    /** Returns the number of partitions that no executor stores. Unlike Spark's storage status, it is up to date. */
    static int missing(RDD<?> rows) {
        BlockManagerMaster blocks = rows.context().env().blockManager().master();
        return (int) IntStream.range(0, rows.getNumPartitions())
                .filter(partition -> !blocks.contains(new RDDBlockId(rows.id(), partition)))
                .count();
    }

    /** Returns the bytes in memory and on disk. They come from a listener, which may lag behind. */
    static long[] bytes(RDD<?> rows) {
        return Arrays.stream(rows.context().getRDDStorageInfo())
                .filter(info -> info.id() == rows.id())
                .findFirst()
                .map(info -> new long[] {info.memSize(), info.diskSize()})
                .orElse(new long[2]);
    }
}
