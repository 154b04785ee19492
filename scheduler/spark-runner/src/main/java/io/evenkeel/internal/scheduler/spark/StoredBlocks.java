package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.NodeId;
import io.evenkeel.internal.storage.CachedSize;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.spark.SparkContext;
import org.apache.spark.rdd.RDD;
import org.apache.spark.storage.BlockManagerMaster;
import org.apache.spark.storage.RDDBlockId;
import org.apache.spark.storage.RDDInfo;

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

    /** Returns the sizes of cached datasets. They come from a listener, which may lag behind. */
    static Map<NodeId, CachedSize> sizes(SparkContext context, Map<NodeId, RDD<byte[]>> cached) {
        Map<Integer, RDDInfo> infos = new HashMap<>();
        for (RDDInfo info : context.getRDDStorageInfo()) {
            infos.put(info.id(), info);
        }
        Map<NodeId, CachedSize> sizes = new HashMap<>();
        cached.forEach((dataset, rows) -> {
            RDDInfo info = infos.get(rows.id());
            if (info != null) {
                sizes.put(dataset, new CachedSize(dataset, info.memSize(), info.diskSize()));
            }
        });
        return sizes;
    }
}
