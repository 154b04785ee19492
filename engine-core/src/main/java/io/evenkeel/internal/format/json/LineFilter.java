package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.scan.BatchPredicate;
import io.evenkeel.internal.format.scan.ScanLayout;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.RowPredicate;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.format.text.ValueOrder;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.internal.format.text.Values;
import io.evenkeel.internal.format.text.VectorizedConditions;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ValueType;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Evaluates a predicate on lines before they are converted to rows, using the file's path and the fields that the
 * predicate references. Confined to one thread.
 */
final class LineFilter {

    private static final int MAX_CACHED_NAMES = 10_000;
    private static final int NONE = -1;

    private final ConditionNode condition;
    private final ValueOrder.TextReading reading;
    private final NumberStrings numbers;
    private final Set<String> named;

    /** The mapping of fields to record components; null for maps. */
    private final @Nullable RecordColumns components;

    private final Map<String, Integer> componentCache = new HashMap<>();

    /**
     * The components that the predicate references, and those of them that are parsed from the text of any JSON value.
     */
    private final Set<Integer> namedComponents = new HashSet<>();

    private final Set<Integer> parsedComponents = new HashSet<>();

    /** The readers of the byte arrays that are compared with a constant. */
    private final Map<Integer, ValueReader> byteArrays = new HashMap<>();

    /** The components that are numbers or may contain some. */
    private final BitSet withNumbers = new BitSet();

    /** The components that are dates or timestamps, or may contain some. */
    private final BitSet withDates = new BitSet();

    private final ValueSpelling spelling;
    private boolean hasOtherNotation;

    /** A compared date of the current object that contradicts the order of day and month. */
    private @Nullable BadValueException contradiction;

    private final Map<String, Values> path = new HashMap<>();
    private boolean isDecidedByPath;

    LineFilter(ConditionNode condition, @Nullable RowClass rowType, TimeFormats times, NumberStrings numbers) {
        this.numbers = numbers;
        this.spelling = ValueSpelling.USUAL.withTimes(times);
        this.reading = ValueOrder.TextReading.of(spelling);
        this.condition = condition;
        this.named = Outcomes.columns(condition);
        Set<String> compared = Outcomes.comparedColumns(condition);
        this.components = rowType != null ? RecordColumns.of(rowType) : null;
        List<Property> properties = rowType == null ? List.of() : rowType.properties();
        for (int i = 0; i < properties.size(); i++) {
            ValueType type = properties.get(i).type();
            withNumbers.set(i, !(type instanceof ValueType.Scalar) || ValueSpelling.isNumber(type.javaClass()));
            withDates.set(i, !(type instanceof ValueType.Scalar) || ValueSpelling.hasDate(type.javaClass()));
        }
        for (String name : named) {
            int component = componentOf(name);
            if (component != NONE) {
                namedComponents.add(component);
                Class<?> type = properties.get(component).type().javaClass();
                if (type != String.class && type != Object.class) {
                    parsedComponents.add(component);
                }
                if (type == byte[].class && compared.contains(name)) {
                    byteArrays.put(
                            component, ValueReader.of(properties.get(component).type(), ValueSpelling.USUAL, numbers));
                }
            }
        }
    }

    private int componentOf(String field) {
        if (components == null) {
            return NONE;
        }
        Integer component = componentCache.get(field);
        if (component == null) {
            component = components.componentOf(field).orElse(NONE);
            if (componentCache.size() < MAX_CACHED_NAMES) {
                componentCache.put(field, component);
            }
        }
        return component;
    }

    /** Called before the first line of each file. Its partition values take precedence over fields. */
    void startFile(List<PathColumn> columns) {
        path.clear();
        columns.forEach(column -> path.put(column.name(), new Values.Stored(column)));
        isDecidedByPath = !path.isEmpty() && path.keySet().containsAll(named);
        for (String name : named) {
            for (PathColumn column : columns) {
                if (componentOf(name) != NONE && componentOf(name) == componentOf(column.name())) {
                    path.putIfAbsent(name, new Values.Stored(column));
                }
            }
        }
    }

    /** Returns the components that the condition names. */
    Set<Integer> namedComponents() {
        return Set.copyOf(namedComponents);
    }

    /** Returns the same test for the valid rows of the current file in vectors; empty if it needs more than their components. */
    Optional<BatchPredicate> onVectors(ScanLayout layout) {
        if (isDecidedByPath) {
            return Optional.of(BatchPredicate.constant(true));
        }
        Map<String, ScanLayout> columns = new HashMap<>();
        for (String name : named) {
            if (!path.containsKey(name) && componentOf(name) != NONE) {
                columns.put(name, layout.properties().get(componentOf(name)));
            }
        }
        return VectorizedConditions.ofParsed(condition, columns, path);
    }

    /** Returns whether lines must be tested; otherwise all lines of a file that is read pass. */
    boolean dependOnFields() {
        return !isDecidedByPath;
    }

    /**
     * Returns whether the parser's current object passes. A name resolves to the field of that name, else to the field
     * that its component is read from, else to null.
     */
    boolean has(JsonParser json) throws BadValueException, RowPredicate.MismatchException {
        hasOtherNotation = false;
        contradiction = null;
        Map<String, Values> byName = new HashMap<>();
        Map<Integer, Values> byComponent = new HashMap<>();
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            JsonToken next = AnyValue.whole(json.nextToken());
            int component = componentOf(name);
            if (path.containsKey(name) || (!named.contains(name) && !namedComponents.contains(component))) {
                skip(json, next, component);
                continue;
            }
            Values value = values(json, next, name, component);
            byName.put(name, value);
            if (component != NONE && (!byComponent.containsKey(component) || isComponentName(name))) {
                byComponent.put(component, value);
            }
        }
        byName.putAll(path);
        boolean isWanted;
        try {
            isWanted = RowPredicate.matches(
                    condition,
                    name -> byName.getOrDefault(name, byComponent.getOrDefault(componentOf(name), Values.NONE)),
                    name -> componentOf(name) != NONE && !parsedComponents.contains(componentOf(name)));
        } catch (RowPredicate.MismatchException e) {
            if (contradiction == null) {
                throw e;
            }
            throw contradiction;
        }
        if (contradiction != null) {
            throw contradiction;
        }
        return isWanted;
    }

    /**
     * Returns whether the last object of {@link #has} may have a number with a decimal comma, or a date with dots and
     * the month first.
     */
    boolean sawOtherNotation() {
        return hasOtherNotation;
    }

    private void skip(JsonParser json, JsonToken first, int component) {
        if (component == NONE || !(withNumbers.get(component) || withDates.get(component))) {
            json.skipChildren();
            return;
        }
        int depth = 0;
        for (JsonToken token = first; token != null; token = depth == 0 ? null : json.nextToken()) {
            depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            noteNotation(json, token, component);
        }
    }

    private void noteNotation(JsonParser json, JsonToken token, int component) {
        if (token == JsonToken.VALUE_STRING && component != NONE) {
            hasOtherNotation |= (withNumbers.get(component) && spelling.hasDecimalComma(json.getString()))
                    || (withDates.get(component)
                            && ValueSpelling.USUAL.contradictsDateOrder(LocalDate.class, json.getString()));
        }
    }

    private ValueOrder.TextReading stringReading(String field) {
        return (type, text) -> {
            if (ValueSpelling.isNumber(type)) {
                numbers.check(field, text);
            } else if (spelling.contradictsDateOrder(type, text)) {
                contradiction = new BadValueException(
                        field,
                        text,
                        "it has the month first, but the column is read with the day first;"
                                + " set its pattern with dateFormat(…) or timestampFormat(…)",
                        true);
            }
            return reading.read(type, text);
        };
    }

    private boolean isComponentName(String field) {
        return components != null && components.exactly(field).isPresent();
    }

    private Values values(JsonParser json, JsonToken token, String field, int component) throws BadValueException {
        if (token.isStructStart() && !byteArrays.containsKey(component)) {
            skip(json, token, component);
            return new RowPredicate.Nested(field);
        }
        noteNotation(json, token, component);
        return new Values.Stored(
                field,
                value(json, token, field, component),
                token == JsonToken.VALUE_STRING ? stringReading(field) : reading);
    }

    private @Nullable Object value(JsonParser json, JsonToken token, String field, int component)
            throws BadValueException {
        ValueReader bytes = byteArrays.get(component);
        if (bytes != null) {
            return bytes.read(json, token, field);
        }
        // A component is parsed from the digits, of which a double would lose some.
        return token.isNumeric() && parsedComponents.contains(component)
                ? json.getString()
                : AnyValue.READER.read(json, token, field);
    }
}
