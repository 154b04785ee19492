package io.evenkeel.internal.format.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.text.LineScan;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.PrunedFiles;
import io.evenkeel.internal.format.text.TextOptions;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ValueType;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Checks the columns of a predicate against the fields of an input. JSON has no schema, so objects are read until each
 * column was seen: usually the first one, and all of them before an error. Confined to one thread.
 */
final class FieldChecks {

    private static final int MAX_NAMES = 51;

    private final JsonFactory factory = JsonObjects.factory();
    private final Set<String> unknown;

    /** The names that may be paths into nested values, and for which such a value was seen. */
    private final Set<String> paths = new HashSet<>();

    private final Set<String> seen = new LinkedHashSet<>();

    private FieldChecks(Set<String> unknown) {
        this.unknown = unknown;
    }

    /**
     * Rejects a comparison of a name that is no record component, no partition column and no field of any object. Tests for null
     * are allowed, because writers omit null fields, unless the name is a path into a nested value. Also rejects a comparison of a
     * nested component, for which every row would be a bad row.
     *
     * @param source what reads the input, for messages
     */
    static void requireConditionColumns(
            String source, PrunedFiles files, TextOptions options, @Nullable RowClass rowType) {
        Set<String> compared = files.where().map(Outcomes::comparedColumns).orElse(Set.of());
        Set<String> unknown =
                new LinkedHashSet<>(files.where().map(Outcomes::columns).orElse(Set.of()));
        unknown.removeIf(name -> !compared.contains(name) && !name.contains(".") && !name.contains("["));
        if (rowType != null) {
            RecordColumns components = RecordColumns.of(rowType);
            for (String name : compared) {
                components
                        .componentOf(name)
                        .ifPresent(index -> requireSingleValues(
                                source, name, rowType.properties().get(index).type()));
            }
            unknown.removeIf(name -> components.componentOf(name).isPresent());
        }
        files.listed().forEach(file -> file.file().columns().forEach(column -> unknown.remove(column.name())));
        if (unknown.isEmpty()) {
            return;
        }
        FieldChecks checks = new FieldChecks(unknown);
        boolean isAllRead = Stream.concat(files.read().stream(), files.skipped().stream())
                .allMatch(file -> LineScan.forEachObject(file, options, checks::needsMore));
        unknown.removeIf(name -> !compared.contains(name) && !checks.paths.contains(name));
        if (isAllRead && !unknown.isEmpty() && !checks.seen.isEmpty()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    source + " has no column '" + unknown.iterator().next()
                            + "', which the predicate names; the top-level fields of its objects are "
                            + RecordColumns.shown(List.copyOf(checks.seen)));
        }
    }

    private static void requireSingleValues(String source, String column, ValueType type) {
        if (!(type instanceof ValueType.Scalar || type instanceof ValueType.Any)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    source + ": column '" + column
                            + "' is not a scalar and cannot be compared; filter the rows instead");
        }
    }

    private static boolean isPathInto(String name, String field) {
        return name.length() > field.length()
                && name.regionMatches(true, 0, field, 0, field.length())
                && ".[".indexOf(name.charAt(field.length())) >= 0;
    }

    private boolean needsMore(String line) {
        try (JsonParser json = factory.createParser(ObjectReadContext.empty(), line)) {
            boolean isObject = json.nextToken() == JsonToken.START_OBJECT;
            while (isObject && json.nextToken() == JsonToken.PROPERTY_NAME) {
                String field = json.currentName();
                unknown.remove(field);
                if (seen.size() < MAX_NAMES) {
                    seen.add(field);
                }
                JsonToken value = json.nextToken();
                if (value != null && value.isStructStart()) {
                    unknown.stream().filter(name -> isPathInto(name, field)).forEach(paths::add);
                }
                json.skipChildren();
            }
        } catch (JacksonException e) {
            // The job reports or skips the line.
        }
        return !unknown.isEmpty();
    }
}
