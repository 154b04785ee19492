package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.StructuralHash;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/**
 * The record layouts that the map tasks of a shuffle have reported. Reduce tasks choose their algorithm by them before they
 * read. A recomputed map can add one; Spark serialises a stage again for each of its attempts, and so picks that up.
 *
 * <p>Thread-safe: a concurrent collection.
 */
final class KnownLayouts implements Serializable {

    private final CopyOnWriteArraySet<RecordLayout> layouts = new CopyOnWriteArraySet<>();

    /** Null in executors. */
    private final transient @Nullable Runnable awaitReports;

    /** @param awaitReports returns when all reports that have reached the driver are processed */
    KnownLayouts(Runnable awaitReports) {
        this.awaitReports = awaitReports;
    }

    void addAll(List<RecordLayout> reported) {
        layouts.addAll(reported);
    }

    /** Returns the layouts in an order that does not depend on which map finished first. */
    List<RecordLayout> list() {
        return layouts.stream()
                .sorted(Comparator.comparing(RecordLayout::keyCodec)
                        .thenComparing(RecordLayout::valueCodec)
                        .thenComparingInt(RecordLayout::section))
                .toList();
    }

    /** Returns the layouts by their fingerprints. */
    Map<Long, RecordLayout> byFingerprint() {
        Map<Long, RecordLayout> known = new HashMap<>();
        for (RecordLayout layout : layouts) {
            RecordLayout other = known.put(fingerprint(layout), layout);
            if (other != null) {
                throw new IllegalStateException(layout + " and " + other + " have the same fingerprint");
            }
        }
        return known;
    }

    /** Returns the 64 bits that stand for a layout in frames. */
    static long fingerprint(RecordLayout layout) {
        byte[] name = (layout.keyCodec() + '\0' + layout.valueCodec() + '\0' + layout.section())
                .getBytes(StandardCharsets.UTF_8);
        return StructuralHash.hashBytes(name, 0, name.length);
    }

    private void writeObject(ObjectOutputStream out) throws IOException {
        if (awaitReports != null) {
            awaitReports.run();
        }
        out.defaultWriteObject();
    }
}
