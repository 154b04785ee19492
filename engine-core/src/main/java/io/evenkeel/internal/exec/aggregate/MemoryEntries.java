package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.sort.RestOfRun;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a map in order, that go on from a file when their memory is wanted half way. Stands before the first at
 * the start. Confined to the task's thread.
 */
final class MemoryEntries<K, C> implements AutoCloseable {

    /** Writes entries behind everything that was spilled. */
    @FunctionalInterface
    interface Spilling<K, C> {

        /** What reads them again, with some of what they hold; empty if that would take more. */
        Optional<RestOfRun> spill(List<ObjectAggregationMap.Entry<K, C>> entries, MemoryLease held) throws IOException;
    }

    private final Codec<K> keyCodec;
    private final Codec<C> combinedCodec;
    private final Spilling<K, C> spilling;
    private final ByteReader reader = new ByteReader();
    private List<ObjectAggregationMap.Entry<K, C>> entries;
    private int next;
    private ObjectAggregationMap.@Nullable Entry<K, C> current;

    /** What the entries take; when they are on file, what one of them does. */
    private final MemoryLease held;

    /** Where they go on; what is in memory is over then. */
    private @Nullable RestOfRun rest;

    MemoryEntries(
            List<ObjectAggregationMap.Entry<K, C>> entries,
            MemoryLease held,
            Codec<K> keyCodec,
            Codec<C> combinedCodec,
            Spilling<K, C> spilling) {
        this.entries = entries;
        this.held = held;
        this.keyCodec = keyCodec;
        this.combinedCodec = combinedCodec;
        this.spilling = spilling;
    }

    /** Moves to the next entry; null at the end. */
    ObjectAggregationMap.@Nullable Entry<K, C> next() throws IOException {
        if (next < entries.size()) {
            current = entries.get(next++);
        } else if (rest != null && rest.next()) {
            reader.reset(rest.array(), rest.offset(), rest.length());
            current =
                    new ObjectAggregationMap.Entry<>(rest.prefix(), keyCodec.read(reader), combinedCodec.read(reader));
        } else {
            current = null;
        }
        return current;
    }

    /** The entry it stands at; null before the first and behind the last. */
    ObjectAggregationMap.@Nullable Entry<K, C> current() {
        return current;
    }

    /** Puts the entries behind the current one into a file. */
    void spill() throws IOException {
        if (rest != null || held.bytes() == 0) {
            return;
        }
        if (next < entries.size()) {
            Optional<RestOfRun> spilled = spilling.spill(entries.subList(next, entries.size()), held);
            if (spilled.isEmpty()) {
                return;
            }
            rest = spilled.get();
            forget((long) ObjectAggregationMap.OBJECT_FACTOR * spilled.get().longestRecord());
        } else {
            forget(0);
        }
    }

    private void forget(long stillHeld) {
        entries = List.of();
        next = 0;
        held.shrinkTo(stillHeld);
    }

    @Override
    public void close() throws IOException {
        current = null;
        forget(0);
        if (rest != null) {
            rest.close();
        }
    }
}
