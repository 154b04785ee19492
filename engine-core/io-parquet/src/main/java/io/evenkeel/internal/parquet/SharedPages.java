package io.evenkeel.internal.parquet;

import java.io.IOException;
import java.io.Serial;
import java.io.Serializable;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The large decompressed pages of one file, shared by the subtasks that read ranges of its row groups. A page can only be
 * decompressed from its start, and some writers put a whole column chunk into one. Each range would decompress it again.
 *
 * <p>The references are weak, so a page takes no memory once its readers have moved on. A serialised copy is empty.
 * Thread-safe; the pages must not be modified.
 */
final class SharedPages implements Serializable {

    @Serial
    private static final long serialVersionUID = 1;

    /** A smaller page takes less time to decompress than a range takes to open. */
    static final int MIN_BYTES = 1 << 19;

    private final transient Map<Long, Slot> byOffset = new ConcurrentHashMap<>();

    /** Reads and decompresses a page into a new array. */
    @FunctionalInterface
    interface Loader {
        byte[] load() throws IOException;
    }

    /** Returns the page at an offset of the file, and waits if another thread is loading it. */
    byte[] get(long offset, Loader loader) throws IOException {
        return byOffset.computeIfAbsent(offset, unused -> new Slot()).get(loader);
    }

    /** Adds a page that its reader will no longer overwrite. */
    void put(long offset, byte[] page) {
        byOffset.computeIfAbsent(offset, unused -> new Slot()).set(page);
    }

    @Serial
    private Object readResolve() {
        return new SharedPages();
    }

    private static final class Slot {
        private WeakReference<byte[]> page = new WeakReference<>(null);

        synchronized byte[] get(Loader loader) throws IOException {
            byte[] bytes = page.get();
            if (bytes == null) {
                bytes = loader.load();
                set(bytes);
            }
            return bytes;
        }

        synchronized void set(byte[] bytes) {
            page = new WeakReference<>(bytes);
        }
    }
}
