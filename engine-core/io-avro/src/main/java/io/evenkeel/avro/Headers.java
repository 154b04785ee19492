package io.evenkeel.avro;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.InputFile;
import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.ConditionRewrites;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.PrunedFiles;
import io.evenkeel.internal.format.text.TimeFormats;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.record.ColumnType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileReader;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.jspecify.annotations.Nullable;

/** The schemas of the files of an input, and the columns that they have together. Immutable. */
final class Headers {

    private final List<FilePiece> files;
    private final Map<InputFile, Schema> schemas = new HashMap<>();

    /** Reads the headers. An empty file has no rows. */
    Headers(List<FilePiece> listed, @Nullable String readerSchema) {
        this.files = listed.stream().filter(file -> file.size() > 0).toList();
        Schema expected = readerSchema == null ? null : Container.parse(readerSchema);
        Map<Schema, Schema> distinct = new ConcurrentHashMap<>();
        List<Schema> found = files.parallelStream()
                .map(file -> distinct.computeIfAbsent(schemaOf(file, expected), same -> same))
                .toList();
        for (int i = 0; i < files.size(); i++) {
            schemas.put(files.get(i).file(), found.get(i));
        }
    }

    private static Schema schemaOf(FilePiece file, @Nullable Schema expected) {
        try (DataFileReader<GenericRecord> reader = Container.open(file, new GenericDatumReader<>())) {
            if (expected == null) {
                return reader.getSchema();
            }
            LogicalTypeCheck.requireSameUnits(reader.getSchema(), expected);
            return expected;
        } catch (IOException | FieldException e) {
            throw Container.failed(file, e);
        }
    }

    private Schema schemaOf(FilePiece file) {
        return Objects.requireNonNull(schemas.get(file.file()));
    }

    List<String> names() {
        return files.stream()
                .flatMap(file -> RowBinding.names(schemaOf(file), file.file().columns()).stream())
                .distinct()
                .toList();
    }

    Widening widening() {
        return Widening.of(files.stream().map(this::schemaOf).distinct().toList());
    }

    /** Returns the merged types of some columns, or of all if none is named. */
    io.evenkeel.record.Schema schema(List<String> columns) {
        return schema(columns, UnaryOperator.identity());
    }

    /** The same with {@code Object} for nested types, which are then read as lists and maps. */
    io.evenkeel.record.Schema scalarSchema(List<String> columns) {
        return schema(columns, type -> ScalarType.of(type.javaClass()).isPresent() ? type : ColumnType.ANY);
    }

    private io.evenkeel.record.Schema schema(List<String> columns, UnaryOperator<ColumnType> change) {
        return io.evenkeel.record.Schema.of((columns.isEmpty() ? names() : columns)
                .stream()
                        .map(name -> new io.evenkeel.record.Schema.Column(name, change.apply(typeOf(name))))
                        .toList());
    }

    private ColumnType typeOf(String name) {
        List<ColumnType> types = new ArrayList<>();
        Set<Schema> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (FilePiece file : files) {
            Schema.Field field = schemaOf(file).getField(name);
            if (file.file().column(name).isPresent()) {
                return ColumnType.STRING;
            } else if (field != null
                    && seen.add(field.schema())
                    && !AvroTypes.branches(field.schema()).isEmpty()) {
                types.add(AvroTypes.columnType(field.schema()));
            }
        }
        if (seen.isEmpty() && !files.isEmpty()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    files.get(0).name() + " has no column '" + name + "'; its columns are "
                            + RecordColumns.shown(names()));
        }
        return types.stream().reduce(AvroTypes::merged).orElse(ColumnType.ANY);
    }

    /**
     * Returns a predicate that compares columns as the rows have them, or else as the files do. For records, its names
     * are resolved {@linkplain RowBinding#predicateFor in each file}.
     */
    ConditionNode typed(ConditionNode condition, RowClass rows, AvroRows.Form form, TimeFormats times) {
        RecordColumns components = RecordColumns.of(rows);
        List<String> names = names();
        ConditionNode named = form == AvroRows.Form.RECORDS
                ? condition
                : ConditionRewrites.renamed(
                        condition, name -> components.resolve(name, names).orElse(name));
        return ConditionRewrites.typed(named, times, name -> {
            OptionalInt index = components.componentOf(name);
            String spelling = names.contains(name) || index.isEmpty()
                    ? name
                    : names.stream()
                            .filter(each -> components.componentOf(each).equals(index))
                            .findFirst()
                            .orElse(name);
            if ((form == AvroRows.Form.RECORDS ? index : components.exactly(name)).isEmpty()) {
                requireOneCase(name, names);
            }
            Class<?> stored = typeOf(spelling).javaClass();
            if (!files.isEmpty() && ScalarType.of(stored).isEmpty()) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "column '" + name
                                + "' is not a scalar of one type, so it cannot be compared; filter the rows instead");
            }
            Class<?> declared = index.isEmpty()
                    ? Object.class
                    : rows.properties().get(index.getAsInt()).type().javaClass();
            return declared == Object.class
                    ? stored
                    : java.lang.invoke.MethodType.methodType(declared).wrap().returnType();
        });
    }

    /** Rejects a predicate's column that some files have in another case, where it would count as null. */
    private void requireOneCase(String column, List<String> names) {
        for (String other : names) {
            if (other.equalsIgnoreCase(column)
                    && names.contains(column)
                    && files.stream()
                            .map(file ->
                                    RowBinding.names(schemaOf(file), file.file().columns()))
                            .noneMatch(own -> own.contains(column) && own.contains(other))) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the predicate names the column '" + column + "', which some files call '" + other
                                + "'; read records with a component for it");
            }
        }
    }

    /** Prunes the files by their paths. */
    PrunedFiles wanted(AvroRows rows) {
        return new PrunedFiles(
                Optional.ofNullable(rows.where()),
                files,
                files.stream().filter(file -> mayMatch(rows, file)).toList());
    }

    private boolean mayMatch(AvroRows rows, FilePiece file) {
        List<PathColumn> path = file.file().columns();
        try {
            ConditionNode where = path.isEmpty() ? null : RowBinding.predicateFor(rows, schemaOf(file), path);
            return where == null || Outcomes.admits(where, path);
        } catch (FieldException e) {
            throw Container.failed(file, e);
        }
    }

    /** Rejects rows that do not fit a file, or have a property that no file has, which is likely a typing error. */
    void check(AvroRows rows, List<FilePiece> read) {
        Set<List<Object>> checked = new HashSet<>();
        for (FilePiece file : read) {
            try {
                if (checked.add(List.of(schemaOf(file), file.file().columns()))) {
                    new RowBinding(rows, schemaOf(file), file.file().columns(), new ValueReaders(null, Widening.NONE));
                }
            } catch (FieldException e) {
                throw Container.failed(file, e);
            }
        }
        List<String> names = names();
        RecordColumns components = RecordColumns.of(rows.rowClass());
        for (int i = 0; i < components.names().size() && !files.isEmpty(); i++) {
            OptionalInt index = OptionalInt.of(i);
            if (names.stream().noneMatch(name -> components.componentOf(name).equals(index))) {
                throw new EngineException(
                        ErrorCode.MALFORMED_INPUT, files.get(0).name() + ": it has " + components.missing(i, names));
            }
        }
    }
}
