package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.file.RowFormat;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.internal.format.text.LineWriter;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.text.Malformed;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes rows as JSON Lines in UTF-8. Immutable.
 *
 * @param malformed what happens to surrogates that are not part of a pair
 * @param leftOut fields of the rows that are not written
 * @param type the class whose properties are written; null for that of each row
 * @param times how dates and timestamps are written
 */
public record JsonFormat<T>(
        Malformed malformed, Set<String> leftOut, @Nullable Class<T> type, TimeFormats times) implements RowFormat<T> {

    /** Writes all fields. */
    public JsonFormat(Malformed malformed) {
        this(malformed, Set.of(), null, TimeFormats.NONE);
    }

    @Override
    public Optional<RowClass> rowClass() {
        return Optional.ofNullable(type).map(RowClass::of);
    }

    @Override
    public boolean encodesColumns() {
        return true;
    }

    @Override
    public String suffix() {
        return ".jsonl";
    }

    @Override
    public RowWriter<T> open(OutputStream target, TaskContext context) {
        return new JsonRowWriter<>(new LineWriter(target, StandardCharsets.UTF_8, malformed), this);
    }
}
