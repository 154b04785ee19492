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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileReader;
import org.apache.avro.generic.GenericRecord;
import org.jspecify.annotations.Nullable;

/** The schemas of the files of an input, and the columns that they have together. Immutable. */
final class Headers {

    private final List<FilePiece> files;
    private final Map<InputFile, Schema> stored = new HashMap<>();
    private final @Nullable Schema readerSchema;

    /** The distinct schemas that the files are read with. */
    private final List<Schema> schemas;

    private final List<String> partitionColumns;

    /** Reads the headers. An empty file has no rows. */
    Headers(List<FilePiece> listed, @Nullable String readerSchema) {
        this.files = listed.stream().filter(file -> file.size() > 0).toList();
        this.readerSchema = readerSchema == null ? null : Container.parse(readerSchema);
        Map<Schema, Schema> distinct = new ConcurrentHashMap<>();
        List<Schema> found = files.parallelStream()
                .map(file -> distinct.computeIfAbsent(read(file), same -> same))
                .toList();
        for (int i = 0; i < files.size(); i++) {
            stored.put(files.get(i).file(), found.get(i));
        }
        this.schemas = files.stream().map(this::schemaOf).distinct().toList();
        this.partitionColumns = files.stream()
                .flatMap(file -> file.file().columns().stream().map(PathColumn::name))
                .distinct()
                .toList();
    }

    private static Schema read(FilePiece file) {
        try (DataFileReader<GenericRecord> reader = Container.open(file)) {
            return reader.getSchema();
        } catch (IOException e) {
            throw Container.failed(file, e);
        }
    }

    private Schema storedSchemaOf(FilePiece file) {
        return Objects.requireNonNull(stored.get(file.file()));
    }

    /** Returns the schema that a file is read with. */
    private Schema schemaOf(FilePiece file) {
        return readerSchema != null ? readerSchema : storedSchemaOf(file);
    }

    List<String> names() {
        return files.stream()
                .flatMap(file -> RowDecoder.names(schemaOf(file), file.file().columns()).stream())
                .distinct()
                .toList();
    }

    /** Returns the common type of the files at each position of the rows, and rejects a property that none has. */
    List<CommonType> commonTypes(RowClass rows, AvroRows.Form form) {
        try {
            return CommonTypes.of(rows, form == AvroRows.Form.RECORDS, schemas, partitionColumns);
        } catch (FieldException e) {
            throw Container.failed(files.get(0), e);
        }
    }

    /** Returns the merged types of some columns, or of all if none is named. */
    io.evenkeel.record.Schema schema(List<String> columns) {
        return schema(columns, AvroTypes::columnType);
    }

    /** Returns the schema with {@code Object} for nested types, which are then read as lists and maps. */
    io.evenkeel.record.Schema scalarSchema(List<String> columns) {
        return schema(columns, AvroTypes::scalarType);
    }

    private io.evenkeel.record.Schema schema(List<String> columns, Function<List<Schema>, ColumnType> merge) {
        return io.evenkeel.record.Schema.of((columns.isEmpty() ? names() : columns)
                .stream()
                        .map(name -> new io.evenkeel.record.Schema.Column(name, typeOf(name, merge)))
                        .toList());
    }

    private ColumnType typeOf(String name, Function<List<Schema>, ColumnType> merge) {
        if (partitionColumns.contains(name)) {
            return ColumnType.STRING;
        }
        List<Schema> types = schemas.stream()
                .flatMap(schema -> Stream.ofNullable(schema.getField(name)))
                .map(Schema.Field::schema)
                .toList();
        if (types.isEmpty() && !files.isEmpty()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    files.get(0).name() + " has no column '" + name + "'; its columns are "
                            + RecordColumns.shown(names()));
        }
        return merge.apply(types);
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
            Class<?> stored = typeOf(spelling, AvroTypes::scalarType).javaClass();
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
                                    RowDecoder.names(schemaOf(file), file.file().columns()))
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

    /** Rejects rows that do not fit a file. */
    void check(AvroRows rows, List<FilePiece> read) {
        Set<List<Object>> checked = new HashSet<>();
        for (FilePiece file : read) {
            try {
                if (checked.add(List.of(storedSchemaOf(file), file.file().columns()))) {
                    new RowBinding(rows, storedSchemaOf(file), file.file().columns(), null);
                }
            } catch (FieldException e) {
                throw Container.failed(file, e);
            }
        }
    }
}
