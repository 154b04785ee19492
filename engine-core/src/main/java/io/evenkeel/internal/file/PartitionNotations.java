package io.evenkeel.internal.file;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the partitions that another program wrote for the job's values in another notation, such as {@code 10:00:00} for
 * {@code 10:00}. A dynamic overwrite would leave their rows next to the new ones. Immutable.
 */
final class PartitionNotations {

    private static final Pattern SQL_TIMESTAMP =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d[.\\d]*(?:Z|[+-][\\d:]+)?");
    private static final Pattern ISO_TIMESTAMP = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d.*");
    private static final Pattern TIME =
            Pattern.compile("((?:\\d{4}-\\d\\d-\\d\\dT)?\\d\\d:\\d\\d)(:\\d\\d)?(?:\\.(\\d*?)0*)?(Z|[+-][\\d:]+)?");
    private static final Pattern JAVA_EXPONENT = Pattern.compile("-?\\d\\.\\d+E-?\\d+");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?");

    private final Set<String> written = new HashSet<>();
    private final Map<String, String> byNormalForm = new HashMap<>();
    private final boolean hasTimestamps;

    /** Takes the values that the job writes to one directory. */
    PartitionNotations(Collection<PathColumn> values) {
        for (PathColumn column : values) {
            String value = String.valueOf(column.value());
            written.add(value);
            // Other numbers may be codes, of which 01 is not 1.
            if (TIME.matcher(value).matches() || JAVA_EXPONENT.matcher(value).matches()) {
                byNormalForm.put(normalForm(value), value);
            }
        }
        hasTimestamps = written.stream().anyMatch(ISO_TIMESTAMP.asMatchPredicate());
    }

    /** Returns why an existing partition conflicts with the job's values; empty if it does not. */
    Optional<String> conflict(PathColumn existing) {
        String value = String.valueOf(existing.value());
        if (hasTimestamps && SQL_TIMESTAMP.matcher(value).matches()) {
            return Optional.of("has a timestamp in Spark's format, which the job's values would not replace");
        }
        return written.contains(value)
                ? Optional.empty()
                : Optional.ofNullable(byNormalForm.get(normalForm(value)))
                        .map(own -> "has the job's value " + own + " in another format, which it would not replace");
    }

    private static String normalForm(String value) {
        Matcher time = TIME.matcher(value);
        if (time.matches()) {
            String offset = time.group(4) == null
                    ? ""
                    : time.group(4).replace("Z", "+00").replace(":00", "");
            return time.group(1)
                    + (time.group(2) == null ? ":00" : time.group(2))
                    + "."
                    + (time.group(3) == null ? "" : time.group(3))
                    + offset;
        }
        return NUMBER.matcher(value).matches() ? Double.valueOf(value).toString() : value;
    }
}
