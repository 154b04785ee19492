package io.evenkeel.internal.format.json;

import io.evenkeel.internal.record.RecordColumns;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;

/**
 * The fields of one object whose names loosely match components. They are used only if no exact match follows, so their
 * errors are deferred until the object ends. Confined to one thread.
 */
final class NearFields {

    private final @Nullable Object[] values;
    private final @Nullable BadValueException[] failures;
    private final @Nullable Set<String>[] names;

    @SuppressWarnings({"unchecked", "rawtypes"}) // there are no arrays of generic types
    NearFields(int components) {
        this.values = new Object[components];
        this.failures = new BadValueException[components];
        this.names = new Set[components];
    }

    /** Reads the value that begins with a token, to its end, even if it is invalid. */
    @SuppressWarnings("ReferenceEquality") // the parser keeps one context for each open object
    void read(JsonParser json, JsonToken token, String name, int place, ValueReader reader, String field) {
        TokenStreamContext object =
                token.isStructStart() ? json.streamReadContext().getParent() : json.streamReadContext();
        Set<String> known = names[place];
        if (known == null) {
            known = new LinkedHashSet<>();
            names[place] = known;
        }
        known.add(name);
        try {
            values[place] = reader.read(json, token, field);
            failures[place] = null;
        } catch (BadValueException e) {
            failures[place] = e;
            while (json.streamReadContext() != object) {
                json.nextToken();
            }
        }
    }

    boolean has(int place) {
        return names[place] != null;
    }

    /** Returns the value of a component whose name no field matches exactly. */
    @Nullable
    Object value(int place, RecordColumns columns, String field) throws BadValueException {
        Set<String> known = names[place];
        if (known != null && known.size() > 1) {
            List<String> candidates = List.copyOf(known);
            throw new BadValueException(
                    field, String.join(", ", candidates), "it has " + columns.several(place, candidates));
        }
        BadValueException failure = failures[place];
        if (failure != null) {
            throw failure;
        }
        return values[place];
    }
}
