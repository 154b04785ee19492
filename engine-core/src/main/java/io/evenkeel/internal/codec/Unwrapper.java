package io.evenkeel.internal.codec;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Finds the collection in an unmodifiable wrapper, by letting Java serialization visit the wrapper's only field. Creating a
 * stream costs more than encoding a small map, so streams are reused. Thread-safe: a thread takes a stream out of its slot.
 */
final class Unwrapper {

    private static final int SLOTS = 64;

    /** Slots are a cache line apart. */
    private static final int STRIDE = 16;

    private final AtomicReferenceArray<@Nullable Visit> idle = new AtomicReferenceArray<>(SLOTS * STRIDE);

    Object unwrap(Object wrapper) throws IOException {
        int slot = Math.floorMod(Thread.currentThread().hashCode(), SLOTS) * STRIDE;
        Visit taken = idle.getAndSet(slot, null);
        Visit visit = taken == null ? new Visit() : taken;
        Object wrapped = visit.fieldOf(wrapper);
        idle.setRelease(slot, visit);
        return wrapped;
    }

    /** A stream that writes nothing. Confined to one thread at a time. */
    private static final class Visit extends ObjectOutputStream {
        private boolean isRootSeen;
        private @Nullable Object found;

        Visit() throws IOException {
            super(OutputStream.nullOutputStream());
            enableReplaceObject(true);
        }

        Object fieldOf(Object root) throws IOException {
            writeObject(root);
            Object field = Objects.requireNonNull(found);
            found = null;
            isRootSeen = false;
            reset();
            return field;
        }

        @Override
        protected void writeClassDescriptor(ObjectStreamClass descriptor) {}

        @Override
        protected @Nullable Object replaceObject(Object object) {
            if (isRootSeen) {
                found = object;
                return null;
            }
            isRootSeen = true;
            return object;
        }
    }
}
