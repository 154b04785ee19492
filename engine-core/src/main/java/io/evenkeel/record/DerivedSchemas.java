package io.evenkeel.record;

import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The last few changes that rows have made to one schema, so that a function computes each of its results once. Immutable. */
final class DerivedSchemas {
    static final DerivedSchemas NONE = new DerivedSchemas(new Entry[0]);

    private static final int MAX_ENTRIES = 8;

    /** The methods of {@link Row} that change its schema. */
    enum Change {
        WITH,
        SELECT,
        DROP,
        RENAME
    }

    /** @param columns the index of the column that {@code WITH} sets, or the former index of each column that remains */
    @SuppressWarnings("ArrayRecordComponent") // never modified
    record Derived(Schema schema, int[] columns) {

        static Derived of(Schema before, Change change, @Nullable ColumnType type, String[] names) {
            Schema after = switch (change) {
                case WITH -> before.with(names[0], Objects.requireNonNull(type, "type"));
                case SELECT -> before.select(names);
                case DROP -> before.drop(names);
                case RENAME -> before.rename(names[0], names[1]);
            };
            int[] columns = switch (change) {
                case WITH -> new int[] {after.indexOf(names[0])};
                case SELECT, DROP ->
                    after.names().stream().mapToInt(before::indexOf).toArray();
                case RENAME -> new int[0];
            };
            return new Derived(after, columns);
        }
    }

    /** The result is referenced weakly, so that a schema does not keep a long chain of others alive. */
    @SuppressWarnings("ArrayRecordComponent") // never modified
    private record Entry(Change change, @Nullable ColumnType type, String[] names, WeakReference<Derived> result) {}

    private final Entry[] entries;

    private DerivedSchemas(Entry[] entries) {
        this.entries = entries;
    }

    /** Returns the result of a change, or null if it is not known. */
    @Nullable
    Derived find(Change change, @Nullable ColumnType type, String[] names) {
        for (Entry entry : entries) {
            if (entry.change() == change && Arrays.equals(entry.names(), names) && Objects.equals(entry.type(), type)) {
                return entry.result().get();
            }
        }
        return null;
    }

    /** Returns these changes and another one, which replaces the oldest if there are too many. */
    DerivedSchemas and(Change change, @Nullable ColumnType type, String[] names, Derived result) {
        Entry[] more = new Entry[Math.min(entries.length + 1, MAX_ENTRIES)];
        more[0] = new Entry(change, type, names.clone(), new WeakReference<>(result));
        System.arraycopy(entries, 0, more, 1, more.length - 1);
        return new DerivedSchemas(more);
    }
}
