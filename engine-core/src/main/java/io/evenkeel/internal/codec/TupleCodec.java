package io.evenkeel.internal.codec;

import io.evenkeel.record.Pair;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fixed number of consecutive values, each with its own codec. Encodes the aggregation state of a group, or a
 * key such as {@code List.of(a, b)}. It is valid within a session only. Immutable.
 *
 * <pre>
 * descriptor:  tuple:KIND:LENGTH:DESCRIPTOR…     KIND is d for a double[], o for an Object[], p for a Pair,
 *                                                l for a list of List.of
 * </pre>
 */
public final class TupleCodec implements Codec<Object> {
    static final String PREFIX = "tuple:";

    /** The most elements that {@code List.of} takes as separate parameters. */
    static final int MAX_LIST_SIZE = 10;

    private static final String KINDS = "dopl";
    private static final List<Class<?>> TYPES = List.of(double[].class, Object[].class, Pair.class, List.class);

    private final Class<?> type;
    private final List<Codec<Object>> parts;

    TupleCodec(Class<?> type, List<Codec<Object>> parts) {
        this.type = type;
        this.parts = List.copyOf(parts);
    }

    /** Returns the descriptor of a tuple class with these part descriptors. */
    public static String descriptor(Class<?> type, List<String> parts) {
        StringBuilder text = new StringBuilder(PREFIX).append(KINDS.charAt(TYPES.indexOf(type)));
        for (String part : parts) {
            RecordDescriptor.append(text, part);
        }
        return text.toString();
    }

    static TupleCodec parse(String descriptor, CodecRegistry codecs) {
        try {
            List<Codec<Object>> parts = new ArrayList<>();
            for (String part : RecordDescriptor.fields(descriptor, PREFIX.length() + 1)) {
                parts.add(codecs.fromDescriptor(part));
            }
            return new TupleCodec(TYPES.get(KINDS.indexOf(descriptor.charAt(PREFIX.length()))), parts);
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new MalformedEncodingException("not the descriptor of a tuple: '" + descriptor + "'");
        }
    }

    Class<?> type() {
        return type;
    }

    List<Codec<Object>> parts() {
        return parts;
    }

    /** Returns whether both take arrays of objects of the same length. */
    boolean isArrayLike(TupleCodec other) {
        return type == Object[].class && other.type == type && other.parts.size() == parts.size();
    }

    @Override
    public String descriptor() {
        return descriptor(type, parts.stream().map(Codec::descriptor).toList());
    }

    private static Object part(Object tuple, int place) {
        if (tuple instanceof Pair<?, ?> pair) {
            return place == 0 ? pair.key() : pair.value();
        } else if (tuple instanceof List<?> list) {
            return list.get(place);
        }
        return tuple instanceof double[] numbers ? (Object) numbers[place] : ((Object[]) tuple)[place];
    }

    /** Returns whether a value is a list of {@code List.of} with this many elements. */
    public static boolean isListOf(@Nullable Object value, int size) {
        return value instanceof List<?> list
                && list.size() == size
                && CollectionKind.of(list) == CollectionKind.IMMUTABLE;
    }

    private boolean hasShape(Object value) {
        return type == List.class
                ? isListOf(value, parts.size())
                : value.getClass() == type && (type == Pair.class || Array.getLength(value) == parts.size());
    }

    @Override
    public boolean accepts(@Nullable Object value) {
        if (value == null || !hasShape(value)) {
            return false;
        }
        for (int i = 0; i < parts.size(); i++) {
            if (!parts.get(i).accepts(part(value, i))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void write(Object value, ByteWriter out) {
        for (int i = 0; i < parts.size(); i++) {
            parts.get(i).write(part(value, i), out);
        }
    }

    @Override
    public Object read(ByteReader in) {
        if (type == double[].class) {
            double[] numbers = new double[parts.size()];
            for (int i = 0; i < numbers.length; i++) {
                numbers[i] = Primitives.readDouble(in);
            }
            return numbers;
        }
        Object[] values = new Object[parts.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = parts.get(i).read(in);
        }
        return type == Pair.class ? new Pair<>(values[0], values[1]) : type == List.class ? List.of(values) : values;
    }

    @Override
    public boolean canonical() {
        return false;
    }

    /** Operators combine the same parts anew for each batch, whose consumers must see the same {@link RowType}. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TupleCodec that && type() == that.type() && parts().equals(that.parts());
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }
}
