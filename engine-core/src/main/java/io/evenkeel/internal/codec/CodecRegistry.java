package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the codec of a value, and rebuilds codecs from their descriptors.
 *
 * <p>A writer uses the codec of its first value. If that rejects a later value (another class, or null), the writer
 * switches to a {@linkplain #widened wider} one, and at last to {@link #tagged}.
 *
 * <p>The class is long because choosing, widening and rebuilding codecs share its caches.
 *
 * <p>Thread-safe: codecs are cached in concurrent maps. A registry retains the application's classes as long as it is
 * reachable, so each application has its own.
 */
public final class CodecRegistry {

    static final String ARRAY = "array:";

    /**
     * The maximum nesting depth of codecs inferred from a value. Deeper parts are tagged; otherwise a chain of records
     * would end up in the descriptor. A record counts as {@link #RECORD_DEPTH}. In batches a pair counts as 1, since
     * compound keys are chains of pairs.
     */
    private static final int CHOSEN_DEPTH = 9;

    private static final int RECORD_DEPTH = 3;

    /** Each combination of these components that have had a value is a codec with generated code of its own. */
    private static final int MAX_UNDECIDED_PARTS = 3;

    private static final Map<Class<?>, Codec<Object>> IMMUTABLES = Stream.concat(
                    leafCodecs(), SessionCodecs.ALL.values().stream())
            .filter(leaf -> ConstantClasses.isValue(leaf.type()) && leaf.canonical())
            .collect(Collectors.toUnmodifiableMap(LeafCodec::type, CodecRegistry::untyped));

    private final ClassLoader loader;
    private final CodecSettings settings;
    private final boolean isForFiles;
    private volatile @Nullable CodecRegistry forFiles;
    private final NoneCodec none = new NoneCodec();
    private final TaggedCodec tagged = new TaggedCodec(this);
    private final ElementsCodec elements = new ElementsCodec(this);
    private final RowCodecs rows = new RowCodecs(this);
    private final Codec<Object> fallback;

    /** The codecs of the most common elements of collections, which are needed for each row. */
    private final Codec<Object> strings;

    private final Codec<Object> integers;
    private final Codec<Object> longs;
    private final CodecNumbers numbers;
    private final Map<Class<?>, Codec<Object>> leaves = new HashMap<>();
    /** Two threads may create the codec of the same class; the results are equal, so either can be used. */
    private final ConcurrentHashMap<Class<?>, Codec<Object>> byClass = new ConcurrentHashMap<>();

    private final ConcurrentHashMap<Class<?>, Codec<Object>> ofSession = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, Codec<Object>> byDescriptor = new ConcurrentHashMap<>();

    /**
     * The narrowed codecs of records, by their general codec and those of their open components. A collection looks one
     * up for each value.
     */
    private final ConcurrentHashMap<List<Codec<Object>>, Codec<Object>> byParts = new ConcurrentHashMap<>();

    /**
     * Creates a registry for one application.
     *
     * @param applicationLoader finds the classes of values that are read
     * @param settings select the serializer for values that no built-in codec covers
     */
    public CodecRegistry(ClassLoader applicationLoader, CodecSettings settings) {
        this(applicationLoader, settings, false);
    }

    private CodecRegistry(ClassLoader applicationLoader, CodecSettings settings, boolean isForFiles) {
        this.loader = applicationLoader;
        this.settings = settings;
        this.isForFiles = isForFiles;
        List<Codec<Object>> codecs = new ArrayList<>();
        leafCodecs().forEach(leaf -> {
            Codec<Object> codec = untyped(leaf);
            codecs.add(codec);
            leaves.put(leaf.type(), codec);
        });
        codecs.addAll(CollectionCodecs.all(this, elements));
        Codec<Object> kryo = new KryoCodec(this, loader, settings);
        Codec<Object> java = new JavaCodec(this, loader);
        codecs.add(kryo);
        codecs.add(java);
        fallback = settings.serializer() == CodecSettings.Serializer.KRYO ? kryo : java;
        numbers = new CodecNumbers(codecs);
        codecs.forEach(codec -> byDescriptor.put(codec.descriptor(), codec));
        SessionCodecs.ALL.values().forEach(codec -> byDescriptor.put(codec.descriptor(), untyped(codec)));
        byDescriptor.put(NoneCodec.DESCRIPTOR, none);
        byDescriptor.put(TaggedCodec.DESCRIPTOR, tagged);
        byClass.putAll(leaves);
        strings = forClass(String.class);
        integers = forClass(Integer.class);
        longs = forClass(Long.class);
        byClass.put(Optional.class, fromDescriptor("optional"));
    }

    /**
     * Returns the registry for files that outlast the session. The encodings are the same, but a record whose constructor
     * would change it is rejected when it is written, and not when it is read.
     */
    public CodecRegistry forFiles() {
        CodecRegistry known = forFiles;
        if (known == null) {
            known = new CodecRegistry(loader, settings, true);
            forFiles = known;
        }
        return known;
    }

    boolean isForFiles() {
        return isForFiles;
    }

    private static Stream<LeafCodec<?>> leafCodecs() {
        return Stream.of(
                        BoxedCodecs.all(),
                        List.of(new StringCodec(), new ByteArrayCodec(), new UuidCodec()),
                        PrimitiveArrayCodecs.all(),
                        TimeCodecs.all(),
                        BigNumberCodecs.all())
                .flatMap(List::stream);
    }

    @SuppressWarnings("unchecked") // callers check accepts() first
    private static Codec<Object> untyped(Codec<?> codec) {
        return (Codec<Object>) codec;
    }

    /** Returns the built-in codec of an immutable class whose equal values have equal bytes. It needs no registry, and may be valid within a session only. */
    public static Optional<Codec<Object>> forImmutable(Class<?> type) {
        return Optional.ofNullable(IMMUTABLES.get(type));
    }

    /** Returns the codec for this value and others like it, by its run-time class; the tagged codec for null. */
    public Codec<Object> forValue(@Nullable Object value) {
        return chosenFor(value, CHOSEN_DEPTH, false);
    }

    @SuppressWarnings("ReferenceEquality") // compared with a singleton
    private Codec<Object> chosenFor(@Nullable Object value, int depth, boolean isForBatches) {
        if (value == null) {
            return tagged;
        }
        Codec<Object> codec = forInstance(value);
        if (isForBatches && codec == fallback) {
            // A bean's codec rejects it if a field holds a subclass, such as one of BigDecimal.
            Codec<Object> inColumns = ofSession.computeIfAbsent(value.getClass(), this::forSession);
            return inColumns.accepts(value) ? inColumns : fallback;
        }
        return codec instanceof RecordCodec ofRecord
                ? narrowed(
                        ofRecord,
                        value,
                        depth,
                        isForBatches,
                        isForBatches && undecidedParts(ofRecord, value) <= MAX_UNDECIDED_PARTS)
                : codec;
    }

    /** Returns the codec that writes a time or the fields of a bean, or the fallback for another class. */
    private Codec<Object> forSession(Class<?> type) {
        boolean isSplit = settings.serializer() == CodecSettings.Serializer.KRYO
                && !settings.kryoRegistrationRequired()
                && BeanShapes.isBean(type);
        return isSplit ? BeanCodecs.of(this, type) : forField(type);
    }

    /** Works like {@link #forClass}, but prefers a codec that is valid within a session only. */
    Codec<Object> forField(Class<?> type) {
        LeafCodec<?> ofTimes = SessionCodecs.ALL.get(type);
        return ofTimes != null ? untyped(ofTimes) : forClass(type);
    }

    /** Returns the number of components, also of declared records within, whose class a value does not reveal. */
    private static int undecidedParts(RecordCodec codec, @Nullable Object value) {
        int count = 0;
        for (int index : codec.inferredParts(true)) {
            RecordCodec.Part part = codec.parts().get(index);
            Object component = value == null ? null : part.component().valueOf(value);
            RecordCodec nested = RecordCodec.declaredRecord(part);
            if (nested != null) {
                count += undecidedParts(nested, component);
            } else if (component == null && !isDecidedByClass(part.component().type(), true)) {
                count++;
            }
        }
        return count;
    }

    /**
     * Chooses codecs for the components that may be of any class, such as key and value of a pair.
     *
     * @param defers whether a component that is null gets its codec with its first value
     */
    private Codec<Object> narrowed(
            RecordCodec codec, @Nullable Object value, int depth, boolean isForBatches, boolean defers) {
        List<Codec<Object>> key = new ArrayList<>();
        key.add(codec);
        int below = depth - (isForBatches && value instanceof Pair ? 1 : RECORD_DEPTH);
        for (int index : codec.inferredParts(isForBatches)) {
            RecordCodec.Part part = codec.parts().get(index);
            Object component = value == null ? null : part.component().valueOf(value);
            RecordCodec nested = RecordCodec.declaredRecord(part);
            if (nested != null) {
                key.add(narrowed(nested, component, depth, isForBatches, defers));
            } else if (depth <= 0) {
                key.add(tagged);
            } else if (component == null) {
                key.add(forNull(part.component().type(), isForBatches, defers));
            } else {
                key.add(chosenFor(component, below, isForBatches));
            }
        }
        return key.size() == 1
                ? codec
                : byParts.computeIfAbsent(key, unused -> narrowed(codec, key.subList(1, key.size())));
    }

    /**
     * Returns the codec of a null component. A batch widens when the component gets its first value. The tagged codec would make
     * keys be compared as objects, and pruned rows count as mutable.
     */
    private Codec<Object> forNull(Class<?> declared, boolean isForBatches, boolean defers) {
        if (isDecidedByClass(declared, isForBatches) && !isForFiles) {
            return forField(declared);
        }
        return defers ? none : tagged;
    }

    /** Returns whether the declared class of an open component suffices to choose its codec. Decimals are rarely subclassed. */
    private static boolean isDecidedByClass(Class<?> declared, boolean isForBatches) {
        return declared == BigDecimal.class
                || (isForBatches && SessionCodecs.ALL.containsKey(declared) && isFinal(declared));
    }

    private Codec<Object> narrowed(RecordCodec codec, List<Codec<Object>> ofParts) {
        List<Codec<Object>> chosen = ofParts.stream().map(this::nullable).toList();
        if (chosen.stream().allMatch(part -> part == tagged)) {
            return codec;
        }
        String descriptor = RecordDescriptor.of(codec.shape()).with(chosen).text();
        return byDescriptor.computeIfAbsent(descriptor, text -> codec.narrowed(chosen, text));
    }

    private Codec<Object> nullable(Codec<Object> codec) {
        return codec == tagged ? tagged : new NullableCodec(codec);
    }

    /**
     * Returns the narrowest codec that accepts a value and everything that {@code present} accepts. A null alone does
     * not widen it to the tagged codec. It may write a bean field by field, which is valid within a session only and
     * must not be stored.
     *
     * @param present null for the first value
     */
    public Codec<Object> widened(@Nullable Codec<Object> present, @Nullable Object value) {
        if (present != null && present.accepts(value)) {
            return present;
        }
        Codec<Object> own = value == null ? orNull(none) : chosenFor(value, CHOSEN_DEPTH, !isForFiles);
        return present == null ? own : covering(present, own).orElse(tagged);
    }

    /**
     * Works like {@link #widened} for keys that are compared. A short {@code List.of} of single values gets a codec for each
     * element, so that it is hashed and compared in columns like a record.
     */
    public Codec<Object> widenedKey(@Nullable Codec<Object> present, @Nullable Object key) {
        boolean isFirst = present == null || withoutNull(present) == none;
        if (!isFirst || isForFiles || !(key instanceof List<?> list) || !isTuple(list)) {
            return widened(present, key);
        }
        Codec<Object> own = new TupleCodec(
                List.class,
                list.stream().map(element -> chosenFor(element, 0, true)).toList());
        return present == null ? own : orNull(own);
    }

    private static boolean isTuple(List<?> list) {
        return !list.isEmpty()
                && list.size() <= TupleCodec.MAX_LIST_SIZE
                && TupleCodec.isListOf(list, list.size())
                && list.stream()
                        .allMatch(element -> element instanceof Enum || ConstantClasses.isValue(element.getClass()));
    }

    /**
     * Returns a codec that covers two codecs if they differ only in nullability, or one accepts only null. Tuples and
     * records are covered part by part.
     */
    public Optional<Codec<Object>> covering(Codec<Object> one, Codec<Object> other) {
        if (one.descriptor().equals(other.descriptor())) {
            return Optional.of(one);
        }
        if (one instanceof TupleCodec tuple && other instanceof TupleCodec similar && tuple.isArrayLike(similar)) {
            List<Codec<Object>> parts = new ArrayList<>();
            for (Codec<Object> part : tuple.parts()) {
                parts.add(covering(part, similar.parts().get(parts.size())).orElse(tagged));
            }
            return Optional.of(new TupleCodec(tuple.type(), parts));
        }
        Codec<Object> first = withoutNull(one);
        Codec<Object> second = withoutNull(other);
        if (first == none) {
            return Optional.of(orNull(second));
        } else if (first instanceof RecordCodec ofRecord
                && second instanceof RecordCodec similar
                && ofRecord.shape().type().isRecord()
                && ofRecord.shape().type() == similar.shape().type()) {
            Codec<Object> both = coveringParts(ofRecord, similar);
            return Optional.of(one instanceof NullableCodec || other instanceof NullableCodec ? orNull(both) : both);
        }
        if (second == none || first.descriptor().equals(second.descriptor())) {
            return Optional.of(orNull(first));
        }
        return isOfLists(first) && isOfLists(second)
                ? Optional.of(orNull(forClass(ArrayList.class)))
                : Optional.empty();
    }

    private static boolean isOfLists(Codec<Object> codec) {
        return codec instanceof ListEncoding || (codec instanceof TupleCodec tuple && tuple.type() == List.class);
    }

    private Codec<Object> coveringParts(RecordCodec one, RecordCodec other) {
        RecordCodec general = (RecordCodec) forClass(one.shape().type());
        List<Codec<Object>> chosen = new ArrayList<>();
        for (int i : general.inferredParts(!isForFiles)) {
            Codec<Object> ofOne = Objects.requireNonNull(one.parts().get(i).codec());
            Codec<Object> ofOther = Objects.requireNonNull(other.parts().get(i).codec());
            chosen.add(withoutNull(covering(ofOne, ofOther).orElse(tagged)));
        }
        return narrowed(general, chosen);
    }

    /** Returns the narrowest codec for the values of all codecs with these descriptors; the tagged one if there is none. */
    public Codec<Object> covering(Stream<String> descriptors) {
        return descriptors
                .distinct()
                .map(this::fromDescriptor)
                .reduce((one, other) -> covering(one, other).orElse(tagged))
                .orElse(tagged);
    }

    private static Codec<Object> withoutNull(Codec<Object> codec) {
        return codec instanceof NullableCodec nullable ? nullable.ofValues() : codec;
    }

    private Codec<Object> orNull(Codec<Object> codec) {
        return fromDescriptor(NullableCodec.PREFIX + codec.descriptor());
    }

    /** Returns the codec that accepts any value, including null. Never canonical. */
    public Codec<Object> tagged() {
        return tagged;
    }

    /** Returns the codec for absent values, with the descriptor {@code none}: it writes no bytes and reads null. */
    public Codec<Object> none() {
        return none;
    }

    /**
     * Returns the codec with this descriptor.
     *
     * @throws MalformedEncodingException if it is not the descriptor of a codec
     * @throws EngineException if a class it names is not found, or differs from the class that was written
     */
    public Codec<Object> fromDescriptor(String descriptor) {
        Codec<Object> known = byDescriptor.get(descriptor);
        if (known != null) {
            return known;
        }
        Codec<Object> codec = rebuild(descriptor);
        Codec<Object> other = byDescriptor.putIfAbsent(descriptor, codec);
        return other == null ? codec : other;
    }

    @SuppressWarnings("ReferenceEquality") // compared with a singleton
    private Codec<Object> rebuild(String descriptor) {
        if (descriptor.startsWith(NullableCodec.PREFIX)) {
            return new NullableCodec(fromDescriptor(descriptor.substring(NullableCodec.PREFIX.length())));
        }
        if (descriptor.startsWith(BeanCodecs.PREFIX)) {
            Codec<Object> codec =
                    ofSession.computeIfAbsent(find(descriptor.substring(BeanCodecs.PREFIX.length())), this::forSession);
            if (codec != fallback) {
                return codec;
            }
        }
        if (descriptor.startsWith(RowCodecs.PREFIX)) {
            return rows.fromDescriptor(descriptor);
        }
        if (descriptor.startsWith(TupleCodec.PREFIX)) {
            return TupleCodec.parse(descriptor, this);
        }
        if (descriptor.startsWith(RecordDescriptor.PREFIX)) {
            return rebuildRecord(RecordDescriptor.parse(descriptor));
        }
        for (String prefix : List.of(EnumCodec.PREFIX, ARRAY)) {
            if (descriptor.startsWith(prefix)) {
                Codec<Object> codec = forClass(find(descriptor.substring(prefix.length())));
                if (codec.descriptor().equals(descriptor)) {
                    return codec;
                }
            }
        }
        throw new MalformedEncodingException("no codec has the descriptor '" + descriptor + "'");
    }

    private Codec<Object> rebuildRecord(RecordDescriptor descriptor) {
        Class<?> type = find(descriptor.className());
        if (!(forClass(type) instanceof RecordCodec codec)) {
            throw new MalformedEncodingException(type.getName() + " is not a record");
        }
        if (!RecordDescriptor.of(codec.shape()).fingerprint().equals(descriptor.fingerprint())) {
            throw new EngineException(
                    ErrorCode.VALUE_NOT_SERIALIZABLE,
                    "values of record " + type.getName() + " were written with different components than it has now");
        }
        if (descriptor.chosen().isEmpty()) {
            return codec;
        }
        List<Codec<Object>> chosen =
                descriptor.chosen().stream().map(this::fromDescriptor).toList();
        if (chosen.size() != codec.inferredParts(false).length && chosen.size() != codec.inferredParts(true).length) {
            throw new MalformedEncodingException("record " + type.getName() + " does not have " + chosen.size()
                    + " components" + " that may be of any class");
        }
        return codec.narrowed(chosen, descriptor.text());
    }

    private Class<?> find(String name) {
        try {
            return StoredNames.find(name, loader);
        } catch (ClassNotFoundException | LinkageError e) {
            throw new EngineException(
                    ErrorCode.VALUE_NOT_SERIALIZABLE,
                    "class " + name + " of a value is not found by the class loader of the application",
                    e);
        }
    }

    /** Returns the codec of a row's schema, or that of another value's class. */
    Codec<Object> forInstance(Object value) {
        if (value instanceof String) {
            return strings;
        } else if (value instanceof Integer) {
            return integers;
        } else if (value instanceof Long) {
            return longs;
        }
        return value instanceof Row row ? rows.of(row.schema()) : forClass(value.getClass());
    }

    /** Returns the codec of a class, without inferring any part from a value. */
    Codec<Object> forClass(Class<?> type) {
        Codec<Object> known = byClass.get(type);
        return known != null ? known : build(type);
    }

    private Codec<Object> build(Class<?> type) {
        if (type.isRecord()) {
            RecordCodecs.build(this, type).forEach(byClass::putIfAbsent);
        } else {
            byClass.putIfAbsent(type, buildOther(type));
        }
        return forClass(type);
    }

    private Codec<Object> buildOther(Class<?> type) {
        Class<? extends Enum<?>> constants = enumOf(type);
        if (constants != null) {
            return new EnumCodec(constants);
        }
        if (type.isArray()) {
            return forArray(type);
        } else if (Detachable.class.isAssignableFrom(type)) {
            return tagged;
        }
        String collection = JdkCollections.descriptor(type);
        return collection == null ? fallback : fromDescriptor(collection);
    }

    /** Returns the enum that a class belongs to: constants with a body have classes of their own. */
    @SuppressWarnings("unchecked") // checked by isEnum
    private static @Nullable Class<? extends Enum<?>> enumOf(Class<?> type) {
        if (type.isEnum()) {
            return (Class<? extends Enum<?>>) type;
        }
        Class<?> parent = type.getSuperclass();
        return parent != null && parent.isEnum() ? (Class<? extends Enum<?>>) parent : null;
    }

    private Codec<Object> forArray(Class<?> type) {
        Class<?> elementType = type.getComponentType();
        Codec<Object> element = forDeclared(elementType);
        return element == tagged
                ? new MixedArrayCodec(type, elementType, elements)
                : new ObjectArrayCodec(type, elementType, element);
    }

    /**
     * Returns the nullable codec of a component or element for its declared class: tagged unless that class is final.
     */
    Codec<Object> forDeclared(Class<?> type) {
        boolean certain = (leaves.containsKey(type) && isFinal(type))
                || type.isEnum()
                || type.isRecord()
                || type == Optional.class
                || (type.isArray() && forDeclared(type.getComponentType()) != tagged);
        return certain ? new NullableCodec(forClass(type)) : tagged;
    }

    private static boolean isFinal(Class<?> type) {
        return Modifier.isFinal(type.getModifiers());
    }

    public ClassLoader loader() {
        return loader;
    }

    TaggedCodec tags() {
        return tagged;
    }

    /** Returns the built-in codec with this {@link Codec#number}. */
    Codec<Object> withNumber(int number) {
        return numbers.codec(number);
    }

    /** Returns the codecs that have numbers. */
    List<Codec<Object>> numbered() {
        return numbers.codecs();
    }
}
