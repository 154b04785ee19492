package io.evenkeel.internal.record;

import io.evenkeel.internal.error.Thrown;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;

/**
 * The rows of an iterator.
 *
 * <p>Confined to the task's thread. Owns the iterator, if it is closeable, and its source: both are closed once, with
 * the rows.
 */
public final class IteratorRecords<T> implements Records<T> {

    private static final Closeable NOTHING = () -> {};

    private final Runnable onRow;
    private Iterator<? extends T> rows;
    private Closeable source;
    private boolean hasEnded;

    /** Creates rows without a source to close. */
    public IteratorRecords(Iterator<? extends T> rows) {
        this(rows, NOTHING);
    }

    /** Creates rows whose source is closed with them. */
    public IteratorRecords(Iterator<? extends T> rows, Closeable source) {
        this(rows, source, () -> {});
    }

    /** Does the same, and calls {@code onRow} whenever it looks for a row. */
    public IteratorRecords(Iterator<? extends T> rows, Closeable source, Runnable onRow) {
        this.onRow = onRow;
        this.rows = rows;
        this.source = source;
    }

    @Override
    public boolean tryAdvance(Sink<? super T> sink) throws Exception {
        if (!hasNext()) {
            return false;
        }
        sink.accept(rows.next());
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super T> sink) throws Exception {
        while (hasNext()) {
            if (!sink.accept(rows.next())) {
                return false;
            }
        }
        return true;
    }

    /** Never asks an iterator that has ended: it may have closed its resource, or start again. */
    private boolean hasNext() {
        onRow.run();
        if (!hasEnded && !rows.hasNext()) {
            hasEnded = true;
        }
        return !hasEnded;
    }

    @Override
    public void close() throws IOException {
        Closeable closing = source;
        Iterator<? extends T> read = rows;
        source = NOTHING;
        rows = Collections.emptyIterator();
        try (closing) {
            if (read instanceof AutoCloseable resource) {
                close(resource);
            }
        }
    }

    private static void close(AutoCloseable iterator) throws IOException {
        try {
            iterator.close();
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("the iterator of a partition's rows can't be closed: " + Thrown.textOf(e), e);
        }
    }
}
