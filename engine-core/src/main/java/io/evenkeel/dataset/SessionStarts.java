package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Assigns each row of a time-ordered group the start time of its session. A session starts at a row that is more than
 * {@code gap} after the previous one. Buffers no rows. Immutable.
 */
record SessionStarts<K, V>(SerializableFunction<? super V, Instant> time, Duration gap)
        implements SerializableFunction<Pair<K, Iterable<V>>, Iterable<Pair<Pair<K, Instant>, V>>> {

    @Override
    public Iterable<Pair<Pair<K, Instant>, V>> apply(Pair<K, Iterable<V>> group) {
        return () -> new Rows<>(this, group.key(), group.value().iterator());
    }

    private Instant timeOf(V row) {
        Instant found;
        try {
            found = time.apply(row);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("the time of a row can't be had", e);
        }
        if (found == null) {
            throw new IllegalArgumentException("a row without a time belongs to no session: " + row);
        }
        return found;
    }

    private static final class Rows<K, V> implements Iterator<Pair<Pair<K, Instant>, V>> {

        private final SessionStarts<K, V> sessions;
        private final K key;
        private final Iterator<V> rows;
        private @Nullable Pair<K, Instant> session;
        private Instant last = Instant.MIN;

        Rows(SessionStarts<K, V> sessions, K key, Iterator<V> rows) {
            this.sessions = sessions;
            this.key = key;
            this.rows = rows;
        }

        @Override
        public boolean hasNext() {
            return rows.hasNext();
        }

        @Override
        public Pair<Pair<K, Instant>, V> next() {
            V row = rows.next();
            Instant now = sessions.timeOf(row);
            Pair<K, Instant> current = session;
            if (current == null || Duration.between(last, now).compareTo(sessions.gap()) > 0) {
                current = new Pair<>(key, now);
                session = current;
            }
            last = now;
            return new Pair<>(current, row);
        }
    }
}
