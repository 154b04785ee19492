package io.evenkeel.avro;

import io.evenkeel.internal.format.file.PathColumn;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.ConditionRewrites;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.ValueOrder;
import io.evenkeel.internal.format.text.Values;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.ValueType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.avro.Resolver;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the blocks of one file as rows. A predicate decodes its columns in a pass of its own, one record ahead, so the
 * values of a row that it does not select are never converted. Confined to one thread.
 */
final class RowBinding {

    private final AvroRows rows;
    private final Schema stored;
    private final Schema reader;
    private final RowDecoder columns;
    private final @Nullable ConditionNode where;
    private final RecordDecoder comparedColumns;
    private final @Nullable Object[] comparedValues;
    private final Map<String, Supplier<Values>> tested = new HashMap<>();
    private BinaryDecoder rowInput = DecoderFactory.get().binaryDecoder(new byte[0], null);
    private BinaryDecoder predicateInput = DecoderFactory.get().binaryDecoder(new byte[0], null);

    /**
     * Binds the rows to a file.
     *
     * @param path the partition columns, which have precedence over fields
     * @param legacyZone the writer's time zone if the file has Spark's legacy calendar
     * @throws FieldException if the rows do not fit the file
     */
    RowBinding(AvroRows rows, Schema stored, List<PathColumn> path, @Nullable ZoneId legacyZone) {
        String expected = rows.readerSchema();
        this.reader = expected == null ? stored : Container.parse(expected);
        Resolution resolution = new Resolution(rows.types(), legacyZone);
        Resolver.RecordAdjust record = resolution.resolve(stored, reader);
        this.rows = rows;
        this.stored = stored;
        this.columns = new RowDecoder(
                rows.rowClass(), rows.form() == AvroRows.Form.RECORDS, record, path, CommonType.ROW, resolution);
        ConditionNode condition = predicateFor(rows, reader, path);
        Set<String> names = condition == null ? Set.of() : Outcomes.columns(condition);
        @Nullable Object[] values = new Object[names.size()];
        Map<String, RecordDecoder.Target> targets = new HashMap<>();
        for (String name : names) {
            Schema.Field field = reader.getField(name);
            Optional<Values> fixed = Outcomes.ofPath(path, name);
            if (fixed.isPresent() || field == null) {
                tested.put(name, () -> fixed.orElse(Values.NONE));
            } else {
                int index = targets.size();
                targets.put(name, new RecordDecoder.Target(index, comparedType(field), CommonType.UNCHANGED));
                tested.put(name, () -> Values.of(values[index]));
            }
        }
        this.comparedValues = values;
        this.comparedColumns = new RecordDecoder(record, targets, resolution);
        this.where = condition == null ? null : ConditionRewrites.mapLeaves(condition, leaf -> comparable(leaf, path));
    }

    /** Returns the predicate on the columns of one file, which may spell the name of a component in its own way. */
    static @Nullable ConditionNode predicateFor(AvroRows rows, Schema file, List<PathColumn> path) {
        ConditionNode where = rows.where();
        if (where == null || rows.form() != AvroRows.Form.RECORDS) {
            return where;
        }
        RecordColumns components = RecordColumns.of(rows.rowClass());
        List<String> names = RowDecoder.names(file, path);
        try {
            return ConditionRewrites.renamed(
                    where, name -> components.resolve(name, names).orElse(name));
        } catch (IllegalArgumentException e) {
            throw new FieldException("", "it has " + e.getMessage());
        }
    }

    /** Returns the type in which a predicate reads a field: its own, unless the rows have a UUID or bytes as a string. */
    private ValueType comparedType(Schema.Field field) {
        OptionalInt index = RecordColumns.of(rows.rowClass()).componentOf(field.name());
        Class<?> own = AvroTypes.scalarType(List.of(field.schema())).javaClass();
        if (rows.form() == AvroRows.Form.RECORDS && index.isPresent() && (own == UUID.class || own == byte[].class)) {
            ValueType declared =
                    rows.rowClass().properties().get(index.getAsInt()).type();
            if (declared.javaClass() == String.class) {
                return declared;
            }
        }
        return new ValueType.Any();
    }

    private ConditionNode comparable(ConditionNode leaf, List<PathColumn> path) {
        if (leaf instanceof ConditionNode.Compared compared
                && Outcomes.ofPath(path, compared.column()).isEmpty()) {
            Schema.Field field = reader.getField(compared.column());
            Class<?> type = field == null
                    ? Void.class
                    : comparedType(field).javaClass() == String.class
                            ? String.class
                            : AvroTypes.scalarType(List.of(field.schema())).javaClass();
            return new ConditionNode.Compared(
                    compared.column(),
                    compared.comparison(),
                    ValueOrder.comparable(compared.value(), type, compared.column()));
        }
        return leaf;
    }

    /** Starts on the records of a block. */
    void start(ByteBuffer block) {
        int offset = block.arrayOffset() + block.position();
        rowInput = DecoderFactory.get().binaryDecoder(block.array(), offset, block.remaining(), rowInput);
        predicateInput = DecoderFactory.get().binaryDecoder(block.array(), offset, block.remaining(), predicateInput);
    }

    /** Returns whether all bytes of the block were read. */
    boolean isAtEnd() throws IOException {
        return rowInput.isEnd();
    }

    /** Returns the row of the next record, or null if the predicate does not select it. */
    @Nullable
    Object next() throws IOException {
        if (where != null) {
            comparedColumns.read(predicateInput, comparedValues);
            if (!Outcomes.canBeTrue(
                    where, name -> Objects.requireNonNull(tested.get(name)).get())) {
                GenericDatumReader.skip(stored, rowInput);
                return null;
            }
        }
        if (rows.form() == AvroRows.Form.RECORDS) {
            return columns.create(rowInput);
        }
        @Nullable Object[] values = columns.values(rowInput);
        if (rows.form() == AvroRows.Form.LISTS) {
            return Collections.unmodifiableList(Arrays.asList(values));
        }
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            map.put(rows.rowClass().properties().get(i).column(), values[i]);
        }
        return Collections.unmodifiableMap(map);
    }
}
