package io.evenkeel.avro;

import io.evenkeel.internal.record.ValueType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.avro.Resolver;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.Decoder;
import org.jspecify.annotations.Nullable;

/** Decodes some fields of a record into an array, and skips the others. Immutable. */
final class RecordDecoder {

    private static final int SKIPPED = -1;

    private final List<Step> steps = new ArrayList<>();

    /**
     * The destination and the type of a field.
     *
     * @param index in the array of values
     * @param position of its {@link CommonType}
     */
    record Target(int index, ValueType type, int position) {}

    private record Step(String name, int index, ValueDecoder decoder) {}

    /**
     * Takes the targets by the names that their fields have in the reader schema. Other names are ignored.
     *
     * @throws FieldException if a field cannot have the type of its target
     */
    RecordDecoder(Resolver.RecordAdjust record, Map<String, Target> targets, Resolution resolution) {
        for (Schema.Field field : record.writer.getFields()) {
            Target target = targets.get(field.name());
            if (target == null || record.reader.getField(field.name()) == null) {
                steps.add(new Step(field.name(), SKIPPED, in -> {
                    GenericDatumReader.skip(field.schema(), in);
                    return null;
                }));
            } else {
                Resolver.Action action = record.fieldActions[field.pos()];
                add(field, target, to -> resolution.decoder(action, to.type(), to.position()));
            }
        }
        for (Schema.Field field : record.reader.getFields()) {
            Target target = targets.get(field.name());
            if (target != null && record.writer.getField(field.name()) == null) {
                requireNoAlias(record, field);
                add(field, target, to -> resolution.defaultOf(field, to.type(), to.position()));
            }
        }
    }

    /** Rejects a default in place of stored values, where {@link TypeAliases} could not make an alias apply. */
    private static void requireNoAlias(Resolver.RecordAdjust record, Schema.Field field) {
        for (String alias : field.aliases()) {
            if (record.writer.getField(alias) != null && record.reader.getField(alias) == null) {
                throw new FieldException(
                        field.name(),
                        "its alias '" + alias + "' does not apply, because the record is called "
                                + record.writer.getFullName() + " and not " + record.reader.getFullName()
                                + "; use the file's name in the reader schema");
            }
        }
    }

    private void add(Schema.Field field, Target target, Function<Target, ValueDecoder> decoder) {
        try {
            steps.add(new Step(field.name(), target.index(), decoder.apply(target)));
        } catch (FieldException e) {
            throw e.within(field.name());
        }
    }

    /** Reads the next record. It leaves the values of targets without a field as they are. */
    void read(Decoder in, @Nullable Object[] values) throws IOException {
        for (Step step : steps) {
            try {
                Object value = step.decoder().read(in);
                if (step.index() != SKIPPED) {
                    values[step.index()] = value;
                }
            } catch (FieldException e) {
                throw e.within(step.name());
            }
        }
    }
}
