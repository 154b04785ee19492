package io.evenkeel.internal.hash;

import io.evenkeel.internal.codec.RowType;
import java.util.Locale;

/**
 * The key comparison strategy of a {@link GroupByHash}. The kinds are ordered from the most specific to the most
 * general.
 */
public enum KeyKind {
    /** Keys are equal exactly if their encodings are: integers, strings, dates, enums and records or rows of these. */
    BINARY,
    /** As {@link #BINARY}, after folding {@code -0.0} into {@code 0.0} and all NaNs into one. */
    NORMALISED,
    /** Keys are decoded and compared as objects: a custom {@code equals}, collections, mixed classes. */
    OBJECT;

    /** Returns the most specific kind that can compare keys of a type. */
    public static KeyKind of(RowType type) {
        KeyKind kind = switch (type.kind()) {
            case NUMBER -> type.type() == double.class || type.type() == float.class ? NORMALISED : BINARY;
            case ENCODED -> type.ownCodec().canonical() ? BINARY : OBJECT;
            case PARTS -> type.isBean() ? OBJECT : BINARY;
            case LOGICAL, NULLABLE -> BINARY;
        };
        for (RowType part : type.parts()) {
            KeyKind ofPart = of(part);
            kind = ofPart.compareTo(kind) > 0 ? ofPart : kind;
        }
        return kind;
    }

    /** Works like {@link #of} for a table that is probed with keys of other types too. Rows of two schemas may be equal. */
    public static KeyKind forAnyProbe(RowType type) {
        return hasRows(type) ? OBJECT : of(type);
    }

    private static boolean hasRows(RowType type) {
        return type.schema().isPresent() || type.parts().stream().anyMatch(KeyKind::hasRows);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
