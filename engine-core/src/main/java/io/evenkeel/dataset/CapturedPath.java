package io.evenkeel.dataset;

import io.evenkeel.dataset.CapturedParts.Part;
import java.io.IOException;
import java.io.Serializable;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the value that makes a function unserializable or large, by following lambda captures, fields and elements.
 * Confined to one search.
 */
final class CapturedPath {

    private static final int MAX_DEPTH = 50;

    /** A value with more parts is not searched for a dominant one. */
    private static final int MAX_PARTS = 100;

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private CapturedPath() {}

    /** Describes the reference path to the unserializable value. */
    static String toUnserializable(Serializable function) {
        return new CapturedPath()
                .search(function, "the function", 0)
                .orElse("serialising " + function.getClass().getName() + " failed");
    }

    private Optional<String> search(Object value, String path, int depth) {
        if (depth > MAX_DEPTH || !seen.add(value) || serializes(value)) {
            return Optional.empty();
        }
        if (!(value instanceof Serializable)) {
            return Optional.of(path + " is a " + value.getClass().getTypeName() + ", which is not serialisable");
        }
        for (Part part : CapturedParts.of(value)) {
            Optional<String> found = search(part.value(), path + part.name(), depth + 1);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.of(path + ", a " + value.getClass().getTypeName() + ", fails while it is written");
    }

    private static boolean serializes(Object value) {
        try {
            SerializedSize.of(value);
            return true;
        } catch (IOException | RuntimeException | StackOverflowError e) {
            return false;
        }
    }

    /** Describes the reference path to the smallest value that accounts for most of a function's size. */
    static String toLargest(Serializable function) {
        String path = "the function";
        Object value = function;
        for (int depth = 0; depth < MAX_DEPTH; depth++) {
            Optional<Part> most = mostOf(value);
            if (most.isEmpty()) {
                break;
            }
            path += most.get().name();
            value = most.get().value();
        }
        return path + " (" + value.getClass().getTypeName() + ")";
    }

    /** Returns the part that accounts for at least half of a value's serialized size. */
    private static Optional<Part> mostOf(Object value) {
        List<Part> parts = CapturedParts.of(value);
        if (parts.size() > MAX_PARTS) {
            return Optional.empty();
        }
        long half = sizeOf(value) / 2;
        return parts.stream().filter(part -> sizeOf(part.value()) >= half).findFirst();
    }

    private static long sizeOf(Object value) {
        try {
            return SerializedSize.of(value);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            return 0;
        }
    }
}
