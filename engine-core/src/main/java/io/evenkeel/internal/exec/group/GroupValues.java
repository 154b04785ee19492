package io.evenkeel.internal.exec.group;

import io.evenkeel.internal.record.Detachable;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of one key as user code sees them. They may exceed memory and can be iterated any number of times, also within their own
 * iteration. They are valid until the next key is requested; after that they fail with an {@link IllegalStateException} instead of
 * showing the values of another key. Confined to the task's thread.
 */
public final class GroupValues extends Detachable implements Iterable<@Nullable Object> {

    private final GroupRecords owner;
    private final long ordinal;
    private final ValueList values;

    GroupValues(GroupRecords owner, ValueList values) {
        this.owner = owner;
        this.ordinal = owner.ordinal();
        this.values = values;
    }

    /** Returns the number of values without reading them. */
    public long count() {
        checkCurrent();
        return values.count();
    }

    private void checkCurrent() {
        if (owner.ordinal() != ordinal) {
            throw new IllegalStateException(
                    "the values of a key are valid until the next key; copy those that are needed longer");
        }
    }

    @Override
    public Iterator<@Nullable Object> iterator() {
        checkCurrent();
        Iterator<@Nullable Object> iterator = values.iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                checkCurrent();
                return iterator.hasNext();
            }

            @Override
            public @Nullable Object next() {
                checkCurrent();
                return iterator.next();
            }
        };
    }

    /** Returns the values in a new list. */
    @Override
    public List<@Nullable Object> detached() {
        List<@Nullable Object> copy = new ArrayList<>();
        forEach(copy::add);
        return copy;
    }

    /** Returns only the number of values, because they may be gone, or too many for a message. */
    @Override
    public String toString() {
        return values.count() + (values.count() == 1 ? " value" : " values");
    }
}
