package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.scan.BatchPredicate;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.format.text.RowPredicate;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.record.RowClass;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Parses strings that each hold one JSON object into rows. Confined to one thread. */
public final class JsonObjects<R> {

    private static final int EXCERPT = 200;
    private static final Pattern ADVICE = Pattern.compile(
            "(?: \\((?:consider enabling|not recognized|start marker at|for \\w+ starting at)|: enable `).*");

    private final RowReader reader;
    private final @Nullable LineFilter wanted;
    private final JsonFactory factory = factory();

    /**
     * @param wanted the row filter; null for all rows
     */
    JsonObjects(RowReader reader, @Nullable LineFilter wanted) {
        this.reader = reader;
        this.wanted = wanted;
    }

    /** Returns the parser factory. The length of the input is limited elsewhere. */
    static JsonFactory factory() {
        return JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(500)
                        .maxStringLength(Integer.MAX_VALUE)
                        .build())
                .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
                .enable(JsonReadFeature.ALLOW_RS_CONTROL_CHAR)
                .build();
    }

    /** Returns the reason for a parse error, without Jackson's advice to programmers. */
    static String reason(JacksonException e) {
        return "it is not valid JSON, "
                + ADVICE.matcher(String.valueOf(e.getOriginalMessage())).replaceFirst("");
    }

    /**
     * Returns a parser for rows of a class.
     *
     * @param type a record class, or {@code Map}
     * @throws io.evenkeel.error.EngineException if it has a component that can't be read
     */
    public static <R> JsonObjects<R> of(Class<?> type) {
        return new JsonObjects<>(
                RowReader.of(type == Map.class ? null : RowClass.of(type), TimeFormats.NONE, NumberStrings.UNCHECKED),
                null);
    }

    /** Returns the empty batch into which the rows are read; empty if they are read one by one. */
    Optional<ScanBatch> newBatch() {
        if (!(reader instanceof RecordReader record)) {
            return Optional.empty();
        }
        RowClass rows = record.rowClass();
        Optional<ScanBatch> batch = ScanBatch.ofText(rows)
                .or(() -> wanted == null && rows.type().isRecord() ? ScanBatch.constructing(rows) : Optional.empty());
        if (batch.isPresent() && wanted != null) {
            wanted.namedComponents().forEach(batch.get()::require);
        }
        return batch;
    }

    /**
     * Returns the reader of the selected rows of the current file into that batch; empty if each must be tested as
     * text.
     */
    Optional<LineColumns> columns(ScanBatch into) {
        Optional<BatchPredicate> predicate = wanted == null ? Optional.empty() : wanted.onVectors(into.layout());
        if (wanted != null && predicate.isEmpty()) {
            return Optional.empty();
        }
        into.select(predicate.orElse(null));
        return Optional.of(new LineColumns((RecordReader) reader, into));
    }

    /** Called before the first row of each file. */
    void startFile(List<PathColumn> columns) {
        reader.startFile(columns);
        if (wanted != null) {
            wanted.startFile(columns);
        }
    }

    /** Returns the row of a string; null if it is filtered out. */
    @Nullable
    R read(String text) throws BadValueException {
        try (JsonParser json = factory.createParser(ObjectReadContext.empty(), text)) {
            JsonToken first = json.nextToken();
            if (first != JsonToken.START_OBJECT
                    || wanted == null
                    || !wanted.dependOnFields()
                    || isWanted(text, wanted)) {
                return read(json, first, text);
            }
            if (wanted.sawOtherNotation()) {
                checkSkipped(json);
            }
            return null;
        } catch (JacksonException e) {
            throw noJson(text, e);
        }
    }

    /** Reads a filtered-out object, because its numbers and dates may contradict the notation of selected ones. */
    private void checkSkipped(JsonParser json) throws BadValueException {
        try {
            reader.read(json, JsonToken.START_OBJECT, "");
        } catch (BadValueException e) {
            // Only rows that pass the filter count as bad rows.
            if (e.isContradiction()) {
                throw e;
            }
        }
    }

    /** Returns the row of a UTF-8 string. */
    public R read(byte[] text) throws BadValueException {
        try (JsonParser json = factory.createParser(ObjectReadContext.empty(), text)) {
            return read(json, json.nextToken(), text);
        } catch (JacksonException e) {
            throw noJson(text, e);
        }
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the reader has this instance's type; no object is null
    private R read(JsonParser json, @Nullable JsonToken first, Object text) throws BadValueException {
        if (first != JsonToken.START_OBJECT) {
            json.skipChildren(); // which reports a list that is not closed
            throw new BadValueException("", excerpt(text), "the line is not an object");
        }
        Object row = reader.read(json, first, "");
        if (json.nextToken() != null) {
            throw new BadValueException("", excerpt(text), "unexpected data after the object");
        }
        return (R) row;
    }

    private boolean isWanted(String text, LineFilter lines) throws BadValueException {
        try (JsonParser json = factory.createParser(ObjectReadContext.empty(), text)) {
            json.nextToken();
            // A line with more than one value is read, so that it is reported.
            return lines.has(json) || json.nextToken() != null;
        } catch (RowPredicate.MismatchException e) {
            // A value that its component rejects is reported as such: it may contradict an inferred schema.
            try (JsonParser json = factory.createParser(ObjectReadContext.empty(), text)) {
                read(json, json.nextToken(), text);
            }
            throw new BadValueException("", "", e.reason(), e.isValidValue());
        }
    }

    private static BadValueException noJson(Object text, JacksonException problem) {
        return new BadValueException("", excerpt(text), reason(problem));
    }

    static String excerpt(Object text) {
        String all = text instanceof byte[] bytes
                ? new String(bytes, 0, Math.min(bytes.length, 4 * EXCERPT), StandardCharsets.UTF_8)
                : text.toString();
        return all.length() <= EXCERPT ? all : all.substring(0, EXCERPT) + "…";
    }
}
