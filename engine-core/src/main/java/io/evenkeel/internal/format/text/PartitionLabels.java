package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps partition columns as strings if their inferred type would change the text of a value or merge two. As a number
 * the version {@code 1.10} is {@code 1.1}, and overwriting either partition would delete the other. Stateless.
 */
public final class PartitionLabels {

    private PartitionLabels() {}

    /** Returns an inferred schema with such partition columns of the files as strings. */
    public static Schema preserve(Schema inferred, List<FilePiece> files) {
        Map<String, Set<String>> values = new HashMap<>();
        for (FilePiece file : files) {
            for (PathColumn column : file.file().columns()) {
                String value = column.value();
                if (value != null) {
                    values.computeIfAbsent(column.name(), name -> new HashSet<>())
                            .add(value);
                }
            }
        }
        Schema schema = inferred;
        for (Schema.Column column : inferred.columns()) {
            Set<String> texts = values.get(column.name());
            if (texts != null && !holds(column.type(), texts)) {
                schema = schema.with(column.name(), ColumnType.STRING);
            }
        }
        return schema;
    }

    private static boolean holds(ColumnType type, Set<String> texts) {
        ScalarType scalar = ScalarType.of(type.javaClass()).orElse(ScalarType.STRING);
        if (TypeInference.TIMES.contains(type.javaClass())) {
            // Programs differ in how they write a time, and two directories of one time are one partition.
            return texts.stream()
                    .allMatch(text -> CanonicalTimes.isIsoOrSql(type.javaClass(), text) || keepsText(type, text));
        }
        return scalar == ScalarType.STRING
                || (texts.stream().allMatch(text -> keepsText(type, text)) && !merges(scalar, texts));
    }

    /** Returns whether the value of a string would be written to the directory that it came from. */
    private static boolean keepsText(ColumnType type, String text) {
        return ValueOrder.TextReading.USUAL
                .read(type.javaClass(), text)
                .filter(value -> value.toString().equals(text))
                .filter(value -> type.precision() == 0 || ((BigDecimal) value).scale() == type.scale())
                .isPresent();
    }

    /** Compares values as a dynamic partition overwrite does. */
    private static boolean merges(ScalarType type, Set<String> texts) {
        long partitions = texts.stream()
                .map(text -> PartitionValues.normalize(type, text).orElse(text))
                .distinct()
                .count();
        return partitions < texts.size();
    }
}
