package io.evenkeel.internal.storage;

import io.evenkeel.id.NodeId;
import java.io.Serializable;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The size of some cached blocks of one dataset. Immutable. */
public record CachedSize(NodeId dataset, long memoryBytes, long diskBytes) implements Serializable {

    /** Returns the total size of each dataset. */
    public static Map<NodeId, CachedSize> totals(Stream<CachedSize> sizes) {
        return sizes.collect(Collectors.toMap(CachedSize::dataset, size -> size, CachedSize::plus));
    }

    private CachedSize plus(CachedSize other) {
        return new CachedSize(dataset, memoryBytes + other.memoryBytes, diskBytes + other.diskBytes);
    }
}
