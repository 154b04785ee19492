package io.evenkeel.avro;

import io.evenkeel.internal.record.ValueType;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.AvroTypeException;
import org.apache.avro.Resolver;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.io.DecoderFactory;
import org.jspecify.annotations.Nullable;

/**
 * Creates the decoders of one file. The library's {@link Resolver} matches the file's schema with the reader schema, or
 * with itself, and decides on aliases, defaults, promotions and union branches. This class walks the result together
 * with the wanted type and its {@link CommonType}. Confined to one thread.
 */
final class Resolution {

    private static final ValueType ANY = new ValueType.Any();
    private static final int MAX_EMPTY_ELEMENTS = 1_000_000;

    /** Keeps the library from creating default values, for which it may fail; {@link Defaults} has them. */
    private final GenericData data = new GenericData() {
        @Override
        public @Nullable Object getDefaultValue(Schema.Field field) {
            return null;
        }
    };

    /** The decoders of records, which may contain themselves. */
    private final Map<RecordAt, ValueDecoder> records = new HashMap<>();

    private final List<CommonType> types;
    private final @Nullable ZoneId legacyZone;

    private record RecordAt(Resolver.RecordAdjust record, int position) {}

    /** Takes the writer's time zone if the file has Spark's legacy calendar. */
    Resolution(List<CommonType> types, @Nullable ZoneId legacyZone) {
        this.types = types;
        this.legacyZone = legacyZone;
    }

    /**
     * Matches the schema of a file with the one that it is read with, to which it may add aliases.
     *
     * @throws FieldException if they do not match
     */
    Resolver.RecordAdjust resolve(Schema file, Schema reader) {
        Resolver.Action action;
        try {
            TypeAliases.add(file, reader);
            action = Resolver.resolve(file, reader, data);
        } catch (AvroRuntimeException e) {
            throw new FieldException("", "the aliases or defaults of the reader schema do not fit: " + e.getMessage());
        }
        if (action instanceof Resolver.RecordAdjust record) {
            return record;
        }
        throw new FieldException("", "it does not fit the reader schema: " + action);
    }

    /** Returns the position of a property or key of the value at another position. */
    int field(int position, String name) {
        return Objects.requireNonNull(types.get(position).fields().get(name));
    }

    /**
     * Returns the decoder of the values at a position.
     *
     * @throws FieldException if they cannot have the wanted type
     */
    ValueDecoder decoder(Resolver.Action action, ValueType wanted, int position) {
        if (action instanceof Resolver.ErrorAction) {
            return mismatch(action.toString());
        } else if (action instanceof Resolver.ReaderUnion union) {
            boolean hasChoice = records(union.reader).count() > 1;
            return hasChoice && isRenamed(union) ? unmatched(union) : decoder(union.actualAction, wanted, position);
        } else if (action instanceof Resolver.WriterUnion union) {
            ValueDecoder[] branches = new ValueDecoder[union.actions.length];
            for (int i = 0; i < branches.length; i++) {
                Resolver.Action branch = union.actions[i];
                String name = taken(branch).reader.getName();
                boolean isTakenForAnother = isRenamed(branch)
                        && records(union.writer)
                                .anyMatch(other -> other.getName().equals(name));
                branches[i] = isTakenForAnother ? unmatched(branch) : decoder(branch, wanted, position);
            }
            return in -> branches[in.readIndex()].read(in);
        }
        Schema.Type kind = action.reader.getType();
        boolean isAny = wanted instanceof ValueType.Any;
        if (kind == Schema.Type.NULL) {
            return in -> null;
        } else if (action instanceof Resolver.RecordAdjust record) {
            ValueType values = CommonTypes.fieldType(wanted);
            if (values != null) {
                return shared(new RecordAt(record, position), () -> recordAsMap(record, values, position));
            } else if (wanted instanceof ValueType.Row row) {
                return shared(
                        new RecordAt(record, position),
                        () -> new RowDecoder(row.rowClass(), true, record, List.of(), position, this)::create);
            }
        } else if (action instanceof Resolver.Container container) {
            if (kind == Schema.Type.ARRAY && (isAny || wanted instanceof ValueType.ListOf)) {
                return list(container, wanted instanceof ValueType.ListOf list ? list.element() : ANY, position);
            } else if (kind == Schema.Type.MAP && (isAny || wanted instanceof ValueType.MapOf)) {
                return map(container, isAny ? new ValueType.MapOf(ANY, ANY) : (ValueType.MapOf) wanted, position);
            }
        } else {
            return ScalarDecoders.of(action, wanted, types.get(position), legacyZone);
        }
        throw ScalarConversions.incompatible(action.reader, wanted);
    }

    private static Resolver.Action taken(Resolver.Action action) {
        return action instanceof Resolver.ReaderUnion union ? union.actualAction : action;
    }

    private static Stream<Schema> records(Schema union) {
        return union.getTypes().stream().filter(type -> type.getType() == Schema.Type.RECORD);
    }

    /** The library reads a record as any other whose fields fit, but in a union the name distinguishes records. */
    private static boolean isRenamed(Resolver.Action action) {
        return taken(action) instanceof Resolver.RecordAdjust record
                && !record.writer.getName().equals(record.reader.getName());
    }

    private static ValueDecoder unmatched(Resolver.Action action) {
        return mismatch("no record has the name or alias " + action.writer.getFullName());
    }

    /** Returns the decoder of a field that the file lacks. It reads no input, and each row gets a value of its own. */
    ValueDecoder defaultOf(Schema.Field field, ValueType wanted, int position) {
        if (!field.hasDefaultValue()) {
            return mismatch("the field " + field.name() + " is missing and has no default");
        }
        byte[] bytes = Defaults.encoded(field);
        // A default is in today's calendar, whichever the file has.
        ValueDecoder value = (legacyZone == null ? this : new Resolution(types, null))
                .decoder(Resolver.resolve(field.schema(), field.schema(), data), wanted, position);
        return unused -> value.read(DecoderFactory.get().binaryDecoder(bytes, null));
    }

    /** Returns a decoder that fails. By Avro's rules, a mismatch is no error in a branch that no value takes. */
    private static ValueDecoder mismatch(String reason) {
        return in -> {
            throw new AvroTypeException(reason);
        };
    }

    private ValueDecoder nested(String step, Resolver.Action action, ValueType wanted, int position) {
        ValueDecoder decoder;
        try {
            decoder = decoder(action, wanted, position);
        } catch (FieldException e) {
            throw e.within(step);
        }
        return in -> {
            try {
                return decoder.read(in);
            } catch (FieldException e) {
                throw e.within(step);
            }
        };
    }

    private ValueDecoder list(Resolver.Container array, ValueType wanted, int position) {
        ValueDecoder element = nested(
                FieldException.ELEMENT,
                array.elementAction,
                wanted,
                types.get(position).element());
        // A corrupt count ends at the end of the block, unless the elements take no bytes.
        boolean isUnbounded = takesNoBytes(array.writer.getElementType(), new HashSet<>());
        return in -> {
            List<@Nullable Object> list = new ArrayList<>();
            for (long count = in.readArrayStart(); count > 0; count = in.arrayNext()) {
                if (isUnbounded && count > MAX_EMPTY_ELEMENTS - list.size()) {
                    throw new FieldException("", "it has more than " + MAX_EMPTY_ELEMENTS + " elements without data");
                }
                for (long i = 0; i < count; i++) {
                    list.add(element.read(in));
                }
            }
            return Collections.unmodifiableList(list);
        };
    }

    private static boolean takesNoBytes(Schema type, Set<String> seen) {
        if (type.getType() == Schema.Type.RECORD) {
            return !seen.add(type.getFullName())
                    || type.getFields().stream().allMatch(field -> takesNoBytes(field.schema(), seen));
        }
        return type.getType() == Schema.Type.NULL || (type.getType() == Schema.Type.FIXED && type.getFixedSize() == 0);
    }

    private ValueDecoder map(Resolver.Container map, ValueType.MapOf wanted, int position) {
        ValueDecoder value = nested(
                "value", map.elementAction, wanted.value(), types.get(position).value());
        UnaryOperator<Map<Object, @Nullable Object>> keys = ScalarConversions.keys(wanted.key());
        return in -> {
            Map<Object, @Nullable Object> entries = new LinkedHashMap<>();
            for (long count = in.readMapStart(); count > 0; count = in.mapNext()) {
                for (long i = 0; i < count; i++) {
                    entries.put(in.readString(), value.read(in));
                }
            }
            return Collections.unmodifiableMap(keys.apply(entries));
        };
    }

    /** Creates the decoder of a record once. Its own fields refer to it before it exists. */
    private ValueDecoder shared(RecordAt record, Supplier<ValueDecoder> creation) {
        ValueDecoder known = records.get(record);
        if (known != null) {
            return known;
        }
        ValueDecoder[] created = new ValueDecoder[1];
        records.put(record, in -> created[0].read(in));
        created[0] = creation.get();
        return created[0];
    }

    private ValueDecoder recordAsMap(Resolver.RecordAdjust record, ValueType wanted, int position) {
        List<String> names = Objects.requireNonNull(types.get(position).keys().get(record.reader.getFullName()));
        Map<String, RecordDecoder.Target> targets = new HashMap<>();
        for (int i = 0; i < names.size(); i++) {
            targets.put(names.get(i), new RecordDecoder.Target(i, wanted, field(position, names.get(i))));
        }
        RecordDecoder fields = new RecordDecoder(record, targets, this);
        return in -> {
            @Nullable Object[] values = new Object[names.size()];
            fields.read(in, values);
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            for (int i = 0; i < values.length; i++) {
                map.put(names.get(i), values[i]);
            }
            return Collections.unmodifiableMap(map);
        };
    }
}
