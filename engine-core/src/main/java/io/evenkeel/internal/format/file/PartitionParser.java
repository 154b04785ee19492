package io.evenkeel.internal.format.file;

import io.evenkeel.internal.record.ScalarType;
import java.util.Optional;

/** Decides which directory names of a partition column stand for the same value. */
@FunctionalInterface
public interface PartitionParser {

    /** Compares all values as text. */
    PartitionParser TEXT = (type, text) -> Optional.of(text);

    /**
     * Returns a string that is the same for all notations of a value, or the input itself if it is not a value of the
     * type. Returns empty if the text may stand for a value of the type, but it is unknown for which.
     */
    Optional<String> normalize(ScalarType type, String text);
}
