package io.evenkeel.avro;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Resolver;
import org.apache.avro.Schema;

/**
 * Compares the logical types of a file with those of a reader schema. The library's resolution ignores them, and would
 * take milliseconds for microseconds. Stateless.
 */
final class LogicalTypeCheck {

    private LogicalTypeCheck() {}

    /**
     * Rejects a reader schema that gives stored numbers another unit or scale.
     *
     * @throws FieldException naming the field
     */
    static void requireSameUnits(Schema file, Schema reader) {
        check(Resolver.resolve(renamed(file, reader), reader), "", Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static Schema renamed(Schema file, Schema reader) {
        try {
            return Schema.applyAliases(file, reader);
        } catch (AvroRuntimeException e) {
            throw new FieldException("", "the aliases of the reader schema do not fit it: " + e.getMessage());
        }
    }

    private static void check(Resolver.Action action, String place, Set<Resolver.Action> seen) {
        if (action instanceof Resolver.RecordAdjust record) {
            if (seen.add(record)) {
                for (Schema.Field field : record.writer.getFields()) {
                    check(record.fieldActions[field.pos()], FieldException.below(place, field.name()), seen);
                }
            }
        } else if (action instanceof Resolver.Container container) {
            check(container.elementAction, place + "[]", seen);
        } else if (action instanceof Resolver.ReaderUnion union) {
            check(union.actualAction, place, seen);
        } else if (action instanceof Resolver.WriterUnion union) {
            for (Resolver.Action branch : union.actions) {
                check(branch, place, seen);
            }
        } else if (action instanceof Resolver.DoNothing || action instanceof Resolver.Promote) {
            // A type that was renamed by an alias has its logical type only as properties.
            LogicalType stored = LogicalTypes.fromSchemaIgnoreInvalid(action.writer);
            LogicalType wanted = action.reader.getLogicalType();
            if (stored != null && wanted != null && !unit(stored).equals(unit(wanted))) {
                throw new FieldException(
                        place,
                        "it is a " + unit(stored) + ", and a " + unit(wanted)
                                + " in the reader schema; read it without a reader schema");
            }
        }
    }

    private static String unit(LogicalType type) {
        return type instanceof LogicalTypes.Decimal decimal
                ? "decimal of scale " + decimal.getScale()
                : type.getName().replace("local-", "");
    }
}
