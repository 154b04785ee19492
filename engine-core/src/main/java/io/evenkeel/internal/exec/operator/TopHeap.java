package io.evenkeel.internal.exec.operator;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The rows with the smallest keys so far. Of equal keys the earlier ones stay. Keys and rows may be null, and are not
 * copied. Confined to one thread.
 */
public final class TopHeap<K, T> {

    private record Entry<K, T>(K key, T row, long position) {}

    private final int count;
    private final Comparator<? super K> order;
    private final PriorityQueue<Entry<K, T>> best = new PriorityQueue<>((left, right) -> compare(right, left));
    private long added;

    /** The entries before this position have given up their rows. */
    private long released;

    /** Creates a heap for at most {@code count} rows. */
    public TopHeap(int count, Comparator<? super K> order) {
        this.count = count;
        this.order = order;
    }

    private int compare(Entry<K, T> left, Entry<K, T> right) {
        int sign = order.compare(left.key(), right.key());
        return sign != 0 ? sign : Long.compare(left.position(), right.position());
    }

    /** Returns whether another row would replace one. */
    public boolean isFull() {
        return best.size() == count;
    }

    /** Returns whether a row with this key belongs in the heap. One that does not is beaten by enough earlier rows. */
    public boolean admits(K key) {
        return !isFull() || (count > 0 && order.compare(key, best.element().key()) < 0);
    }

    /** Returns the last key if the heap is full, and otherwise null. */
    public @Nullable K bound() {
        return count > 0 && isFull() ? best.element().key() : null;
    }

    /** Adds a row whose key is {@linkplain #admits admitted}. */
    public void add(K key, T row) {
        if (isFull()) {
            best.remove();
        }
        best.add(new Entry<>(key, row, added++));
    }

    /** Returns the rows in the order of their keys. */
    public List<T> sorted() {
        return best.stream()
                .filter(entry -> entry.position() >= released)
                .sorted(this::compare)
                .map(Entry::row)
                .toList();
    }

    int size() {
        return best.size();
    }

    /** Returns an upper bound for the number of rows that it holds. */
    int heldRows() {
        return (int) Math.min(best.size(), added - released);
    }

    /** Removes the rows, and returns them sorted. If their keys stay, it admits the same keys as before. */
    @SuppressWarnings("NullAway") // released rows are never read
    List<T> release(boolean keepsKeys) {
        List<T> rows = sorted();
        List<Entry<K, T>> entries = keepsKeys ? List.copyOf(best) : List.of();
        best.clear();
        entries.forEach(entry -> best.add(new Entry<>(entry.key(), null, entry.position())));
        released = added;
        return rows;
    }
}
