package io.evenkeel.internal.format.json;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.text.LineScan;
import io.evenkeel.internal.format.text.PrunedFiles;
import io.evenkeel.internal.format.text.TextOptions;
import io.evenkeel.internal.record.RecordColumns;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Rejects an input whose rows are nested in its objects, as in {@code {"results": [...]}}, which would be read as rows of nulls.
 * Objects are read until one shows that the rows are at the top level: usually the first one. Confined to one thread.
 */
final class WrappedRows {

    private static final int MAX_DEPTH = 4;

    private final JsonFactory factory = JsonObjects.factory();
    private final RecordColumns components;

    /** The components that are read from paths, and so are no evidence. */
    private final Set<Integer> inPaths = new HashSet<>();

    /** The components that have a field at the top level of some object. */
    private final Set<Integer> atTop = new HashSet<>();

    /** The nested path whose objects have fields for the most components, and the number of these. */
    private String bestPlace = "";

    private int bestCount;
    private boolean isBestInList;

    /** The components that have a field in some object at that path. */
    private final Set<Integer> atBest = new HashSet<>();

    /** Whether objects have unread lists that are empty, as in a response without rows, or contain objects or lists. */
    private boolean hasLists;

    private int objectsWithComponents;
    private int objectsOfFile;
    private boolean hasFileWithSeveral;

    private WrappedRows(Class<?> type) {
        this.components = RecordColumns.of(type);
    }

    /** @param source what reads the input, for messages */
    static void reject(String source, PrunedFiles files, TextOptions options, Class<?> type) {
        WrappedRows check = new WrappedRows(type);
        for (FilePiece file : files.read()) {
            file.file()
                    .columns()
                    .forEach(column ->
                            check.components.componentOf(column.name()).ifPresent(check.inPaths::add));
            check.objectsOfFile = 0;
            if (check.inPaths.size() == check.components.names().size()
                    || !LineScan.forEachObject(file, options, check::needsMore)) {
                return;
            }
        }
        if (check.isSuspect()) {
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    source + ": its objects have fields for " + check.atTop.size() + " of the components of "
                            + type.getName()
                            + "; the rows appear to be nested in '" + check.bestPlace
                            + "'. Read a record with a component for that field, and flatMap it to the rows."
                            + " If the top-level objects are the rows, use topLevelRows()");
        }
    }

    private boolean isSuspect() {
        if (!atTop.isEmpty()) {
            // A component that only the top level has, such as the customer of an order, shows that it is a row.
            return objectsWithComponents == 1 && isBestInList && bestCount > atTop.size() && atBest.containsAll(atTop);
        }
        return bestCount > 0 || (hasLists && !hasFileWithSeveral);
    }

    private boolean needsMore(String line) {
        try (JsonParser json = factory.createParser(ObjectReadContext.empty(), line)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return line.isBlank();
            }
            objectsOfFile++;
            hasFileWithSeveral |= objectsOfFile > 1;
            Set<Integer> found = fields(json, "", 0, false);
            objectsWithComponents += found.isEmpty() ? 0 : 1;
            atTop.addAll(found);
            return isSuspect();
        } catch (JacksonException e) {
            return false; // The job reports or skips the line.
        }
    }

    /** Reads an object to its end, and returns the components that it has fields for. */
    private Set<Integer> fields(JsonParser json, String place, int depth, boolean isInList) {
        Set<Integer> found = new HashSet<>();
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            JsonToken value = json.nextToken();
            OptionalInt component = components.componentOf(name);
            if (component.isPresent() && !inPaths.contains(component.getAsInt())) {
                found.add(component.getAsInt());
            }
            if (component.isPresent() || depth == MAX_DEPTH) {
                json.skipChildren();
            } else {
                nested(json, value, AnyValue.below(place, name), depth + 1, isInList);
            }
        }
        return found;
    }

    private void nested(JsonParser json, @Nullable JsonToken value, String place, int depth, boolean isInList) {
        if (value == JsonToken.START_OBJECT) {
            Set<Integer> found = fields(json, place, depth, isInList);
            if (found.size() > bestCount) {
                if (!place.equals(bestPlace)) {
                    atBest.clear();
                }
                bestPlace = place;
                bestCount = found.size();
                isBestInList = isInList;
            }
            if (place.equals(bestPlace)) {
                atBest.addAll(found);
            }
        } else if (value == JsonToken.START_ARRAY) {
            JsonToken next = json.nextToken();
            if (next == JsonToken.END_ARRAY || next == JsonToken.START_OBJECT || next == JsonToken.START_ARRAY) {
                hasLists = true;
                bestPlace = bestPlace.isEmpty() ? place : bestPlace;
            }
            for (; next != null && next != JsonToken.END_ARRAY; next = json.nextToken()) {
                nested(json, next, place, depth, true);
            }
        }
    }
}
