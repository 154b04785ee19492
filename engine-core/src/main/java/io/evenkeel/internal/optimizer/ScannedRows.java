package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.format.scan.ScanLayout;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.SelectedParts;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The records, beans or {@link Row}s of a source whose columns can be pruned. Immutable.
 *
 * @param reads the analysis of functions, which numbers the columns as {@code names} does
 */
record ScannedRows(List<String> names, ComponentReads reads, Kind kind) {

    enum Kind {
        RECORDS,
        BEANS,
        ROWS
    }

    /** Returns the layout in which a source reads batches; empty if it returns objects. */
    static Optional<ScanLayout> layout(RowSource<?> source) {
        return source.batchedClass()
                .flatMap(type -> type == Row.class
                        ? source.schema().map(RowClass::of).flatMap(ScanLayout::of)
                        : ScanLayout.of(type));
    }

    /** Returns the rows of a source; empty if their columns cannot be pruned. */
    static Optional<ScannedRows> of(RowSource<?> source) {
        if (source.schema().isPresent()) {
            return layout(source).flatMap(layout -> source.schema()).map(ScannedRows::of);
        }
        return source.recordClass()
                .flatMap(type -> ComponentReads.of(type)
                        .map(reads -> new ScannedRows(
                                Arrays.stream(type.getRecordComponents())
                                        .map(RecordComponent::getName)
                                        .toList(),
                                reads,
                                Kind.RECORDS)))
                .or(() -> layout(source)
                        .filter(layout ->
                                source instanceof FileSource && layout.form().isBean())
                        .map(layout -> ofBeans(RecordShape.of(layout.valueType()))));
    }

    private static ScannedRows ofBeans(RecordShape shape) {
        return new ScannedRows(
                shape.fields().stream().map(Field::getName).toList(),
                new ComponentReads(RowForm.Struct.of(shape), ColumnRules.DEFAULT),
                Kind.BEANS);
    }

    private static ScannedRows of(Schema schema) {
        List<RowForm> columns = IntStream.range(0, schema.size())
                .<RowForm>mapToObj(i -> new RowForm.Column(i, Object.class))
                .toList();
        RowForm form = new RowForm.Elements(Row.class, columns, schema);
        return new ScannedRows(schema.names(), new ComponentReads(form, ColumnRules.DEFAULT), Kind.ROWS);
    }

    /** Returns the rows of some sources; empty unless all have the same class or schema, and can be pruned. */
    static Optional<ScannedRows> ofAll(List<RowSource<?>> sources) {
        return sources.stream()
                .findFirst()
                .filter(first -> sources.stream()
                        .skip(1)
                        .allMatch(other -> other.schema().equals(first.schema())
                                && other.batchedClass().equals(first.batchedClass())
                                && other.recordClass().equals(first.recordClass())
                                && of(other).isPresent()))
                .flatMap(ScannedRows::of);
    }

    /** Returns the identity function that declares these parts as the only ones read; empty if all columns are. */
    Optional<SerializableFunction<Object, Object>> selection(PartsRead read) {
        if (kind != Kind.ROWS) {
            return reads.some(read).map(some -> some);
        }
        return reads.both(null, read) == null ? Optional.empty() : Optional.of(new SelectedParts(read));
    }
}
