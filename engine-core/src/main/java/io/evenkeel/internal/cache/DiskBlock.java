package io.evenkeel.internal.cache;

import java.nio.file.Path;
import java.util.List;

/** A block on disk: the concatenated bytes of its chunks, whose index stays in memory. Immutable. */
record DiskBlock(Path path, List<Part> parts, long bytes) {

    /** A chunk's location, and the CRC32C of its bytes. */
    record Part(String codec, int rows, long offset, int length, int checksum) {}

    /** Copies the parts. */
    DiskBlock {
        parts = List.copyOf(parts);
    }
}
