package io.evenkeel.internal.lambda;

import io.evenkeel.record.Row;
import java.lang.reflect.Method;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An abstract value: what the analysis knows about a local variable, a stack entry or a result. The file is long because
 * it lists every kind of value. Immutable.
 */
public sealed interface Value extends org.objectweb.asm.tree.analysis.Value {

    /** Returns a type that the value is proven to have unless it is null. */
    Class<?> type();

    /** Returns the parts of the input that a consumer reads by reading the given parts of this value. */
    default PartsRead reads(PartsRead ofThis) {
        return PartsRead.NOTHING;
    }

    /** Returns the number of nodes in this value, which the analysis bounds. */
    default int weight() {
        return 1;
    }

    @Override
    default int getSize() {
        return type() == long.class || type() == double.class ? 2 : 1;
    }

    /**
     * The function's input, or an unchanged part of it.
     *
     * @param path the {@linkplain PartsRead#accessor accessors} that lead to the part
     * @param isBoxed whether the function boxed a primitive part, so that the value is not null
     */
    record Input(List<String> path, Class<?> type, boolean isBoxed) implements Value {

        static final Input ROW = new Input(List.of(), Object.class, false);

        public Input {
            path = List.copyOf(path);
        }

        /** Returns a column of this {@code Row}, before any conversion to the type of that column. */
        public Input column(String name) {
            return part(PartsRead.column(name), Object.class);
        }

        Input part(String accessor, Class<?> partType) {
            List<String> longer = new ArrayList<>(path);
            longer.add(accessor);
            return new Input(longer, partType, false);
        }

        @Override
        public PartsRead reads(PartsRead ofThis) {
            PartsRead read = ofThis;
            for (int i = path.size() - 1; i >= 0; i--) {
                read = PartsRead.of(path.get(i), read);
            }
            return read;
        }
    }

    /** A primitive part of the input after one widening conversion, boxed or not. The part already counts as read. */
    record Widened(Input source, Class<?> type) implements Value {}

    /** A record built by a canonical constructor that only assigns the components, or a bean that was pruned or tracked. */
    record Struct(Class<?> type, List<Value> parts) implements Value {

        public Struct {
            parts = List.copyOf(parts);
        }

        @Override
        public PartsRead reads(PartsRead ofThis) {
            List<String> accessors = PartsRead.accessors(type);
            boolean isAll = ofThis.isAll()
                    || !ofThis.parts().keySet().stream()
                            .allMatch(part -> accessors.contains(part) || part.equals(PartsRead.exactClass(type)));
            PartsRead read = PartsRead.NOTHING;
            for (int i = 0; i < parts.size(); i++) {
                PartsRead ofPart = isAll ? PartsRead.ALL : ofThis.parts().get(accessors.get(i));
                if (ofPart != null) {
                    read = read.and(parts.get(i).reads(ofPart));
                }
            }
            return read;
        }

        @Override
        public int weight() {
            return 1 + parts.stream().mapToInt(Value::weight).sum();
        }
    }

    /**
     * A {@code Row} that has the values of another one, except in one column.
     *
     * @param former the name that the column has in the other row; null if its value is new
     * @param columnType the argument that sets the type of the column; null if it keeps its type
     * @param copied the new value if it needs no conversion: a part of the input, or in a {@link Trace} any value; null if
     *     it already counts as read
     */
    record ChangedRow(
            Value row,
            String column,
            @Nullable String former,
            @Nullable Value columnType,
            @Nullable Value copied) implements Value {

        @Override
        public Class<?> type() {
            return Row.class;
        }

        @Override
        public PartsRead reads(PartsRead ofThis) {
            Map<String, PartsRead> parts = new HashMap<>(ofThis.parts());
            PartsRead ofColumn = parts.remove(PartsRead.column(column));
            if (ofColumn != null && former != null) {
                parts.merge(PartsRead.column(former), ofColumn, PartsRead::and);
            }
            PartsRead read = row.reads(new PartsRead(ofThis.isAll(), parts));
            return copied != null && (ofThis.isAll() || ofColumn != null)
                    ? read.and(copied.reads(PartsRead.ALL))
                    : read;
        }

        @Override
        public int weight() {
            return 1 + row.weight();
        }
    }

    /** An array of {@linkplain RowLiterals#names literal names}. */
    record Names(List<String> names) implements Value {
        @Override
        public Class<?> type() {
            return String[].class;
        }
    }

    /**
     * A {@code Row} with some columns of another one.
     *
     * @param drops whether the names are those of the other columns
     */
    record NarrowedRow(Value row, List<String> names, boolean drops) implements Value {
        @Override
        public Class<?> type() {
            return Row.class;
        }

        @Override
        public PartsRead reads(PartsRead ofThis) {
            if (drops || !ofThis.isAll()) {
                return row.reads(ofThis);
            }
            Map<String, PartsRead> parts = new HashMap<>();
            names.forEach(name -> parts.put(PartsRead.column(name), PartsRead.ALL));
            return row.reads(new PartsRead(false, parts));
        }

        @Override
        public int weight() {
            return 1 + row.weight();
        }
    }

    /** A value of which only some parts matter, whatever reads it. */
    record Selected(Value value, PartsRead read) implements Value {
        @Override
        public Class<?> type() {
            return Object.class;
        }

        @Override
        public PartsRead reads(PartsRead ofThis) {
            return value.reads(read);
        }

        @Override
        public int weight() {
            return 1 + value.weight();
        }
    }

    /** An {@code Optional} that is empty or has this value. Whatever decides which of the two already counts as read. */
    record OptionalOf(Value value) implements Value {
        static final OptionalOf EMPTY = new OptionalOf(Special.NULL);

        @Override
        public Class<?> type() {
            return Optional.class;
        }

        @Override
        public PartsRead reads(PartsRead ofThis) {
            return ofThis.equals(PartsRead.NOTHING) ? ofThis : value.reads(PartsRead.ALL);
        }

        @Override
        public int weight() {
            return 1 + value.weight();
        }
    }

    /**
     * The result of {@code List.of} for single values, which already count as read. Except in a {@link Trace}, only their
     * types are known.
     */
    record ListOf(List<Value> elements) implements Value {
        @Override
        public Class<?> type() {
            return List.class;
        }

        @Override
        public int weight() {
            return 1 + elements.stream().mapToInt(Value::weight).sum();
        }
    }

    /** One of several references, depending on a branch. */
    record Choice(Set<Value> alternatives) implements Value {

        @Override
        public Class<?> type() {
            List<Class<?>> types = alternatives.stream()
                    .filter(value -> value != Special.NULL)
                    .<Class<?>>map(Value::type)
                    .distinct()
                    .toList();
            return types.size() == 1 ? types.get(0) : Object.class;
        }

        @Override
        public PartsRead reads(PartsRead ofThis) {
            return alternatives.stream().map(value -> value.reads(ofThis)).reduce(PartsRead.NOTHING, PartsRead::and);
        }

        @Override
        public int weight() {
            return 1 + alternatives.stream().mapToInt(Value::weight).sum();
        }
    }

    /**
     * A JDK collection, iterator, stream or optional whose elements {@link ContainerCalls} follows.
     *
     * @param elements any of its elements
     * @param site where the function allocates this collection, which then has exactly this class; null for the others
     */
    record Container(
            Class<?> type, Value elements, @Nullable Object site) implements Value {
        /** Returns whether an element may lead to parts of the input that do not count as read yet. */
        boolean holdsRows() {
            return !elements.equals(ContainerCalls.OTHER_ELEMENT);
        }

        @Override
        public PartsRead reads(PartsRead ofThis) {
            return ofThis.equals(PartsRead.NOTHING) ? ofThis : elements.reads(ofThis.each());
        }

        @Override
        public int weight() {
            return 1 + elements.weight();
        }
    }

    /** A comparator or collector of the JDK that uses an element only by passing it to these functions. */
    record Callbacks(Class<?> type, List<FunctionArgument> callbacks) implements Value {
        public Callbacks {
            callbacks = List.copyOf(callbacks);
        }

        @Override
        public int weight() {
            return 1
                    + callbacks.stream()
                            .mapToInt(each -> each.function().weight())
                            .sum();
        }
    }

    /** A function, comparator or collector, with the interface through which the JDK calls it. */
    record FunctionArgument(Class<?> type, Value function) {}

    /**
     * A lambda that the analysed function creates. What its body reads of the captured values already counts as read.
     *
     * @param type the functional interface
     * @param method the {@linkplain MethodResolver#signature signature} of the method that it implements
     */
    record Closure(Class<?> type, String method, LambdaTarget target, List<Value> captured) implements Value {

        public Closure {
            captured = List.copyOf(captured);
        }

        @Override
        public int weight() {
            return 1 + captured.stream().mapToInt(Value::weight).sum();
        }
    }

    /**
     * The function object, an object that it holds, or a string or class constant; on an {@link ExecutionPath} any constant.
     * Compared by identity, so that no user code runs.
     */
    record Captured(Object object) implements Value {

        @Override
        public Class<?> type() {
            return object.getClass();
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // equal objects may behave differently
        public boolean equals(@Nullable Object other) {
            return other instanceof Captured captured && captured.object == object;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(object);
        }
    }

    /**
     * An object of exactly this class. Whatever was stored in it already counts as read.
     *
     * @param isLocal whether this call allocated it, so that changing it is no side effect
     */
    record Instance(Class<?> type, boolean isLocal) implements Value {}

    /** An object between its allocation and its constructor. */
    record Unconstructed(Class<?> type, Object allocation) implements Value {}

    /** Any other value. Whatever it was computed from already counts as read. */
    record Computed(Class<?> type) implements Value {

        /** A reference about which nothing is known. */
        static final Computed UNKNOWN = new Computed(Object.class);
    }

    /** The value of a column of unknown type: null, or an object whose methods run no code of the user. It already counts as read. */
    record ColumnValue() implements Value {
        @Override
        public Class<?> type() {
            return Object.class;
        }
    }

    /** A known primitive value, with 1 for true. Only on an {@link ExecutionPath}. */
    record Constant(Number number, Class<?> type) implements Value {}

    /**
     * An integer whose sign tells how a part of the input compares with a constant. Only on an {@link ExecutionPath}.
     *
     * @param sign the sign if the part is above the constant
     * @param unordered the sign if the part is NaN
     */
    record Order(InputShape part, Comparable<?> constant, int sign, int unordered) implements Value {
        @Override
        public Class<?> type() {
            return int.class;
        }

        /** Returns the test whether the integer satisfies a condition on its sign. */
        Decision.Compared test(IntPredicate holds) {
            int sides =
                    Decision.sides(side -> holds.test(side * sign)) | (holds.test(unordered) ? Decision.UNORDERED : 0);
            return new Decision.Compared(part, constant, sides);
        }
    }

    /**
     * The result of a pure operation. Only in a {@link Trace}, which holds for a row if the operation neither throws nor returns null.
     *
     * @param name that of an operator, or {@code Class.method}
     * @param method the method of the JDK that computes it, whose receiver is the first operand; null for an operator
     * @param operands constants, parts of the input and further expressions, none of which is null
     */
    record Expression(String name, @Nullable Method method, List<Value> operands, Class<?> type)
            implements Value, InputShape {
        /** Boxes or unboxes a value, or converts it to another primitive type. */
        public static final String CAST = "cast";

        /** The number of elements in a list of the input, or in one that a {@link Fold} has collected. */
        public static final String SIZE = "size";

        /** The array of {@link String#split}. It takes the string, a constant pattern of one character or of a run of such, and the limit. */
        public static final String SPLIT = "split";

        /** The length of that array. It takes the string, an ASCII separator or the pattern and the limit. */
        public static final String SPLIT_COUNT = "splitCount";

        /**
         * Is 1 for a string of ASCII without a digit, and otherwise 0. It takes the string, and 1 if it is also 0 for what may be
         * {@code NaN} or {@code Infinity}.
         */
        public static final String LACKS_NUMBER = "lacksNumber";

        /** The constructor of {@code BigDecimal} from a string. */
        public static final String PARSE_DECIMAL = "parseDecimal";

        /**
         * An element of {@link String#split}. It takes the string, an ASCII separator or the pattern, the index and the
         * limit.
         */
        public static final String SPLIT_PART = "splitPart";

        /** An element of the split that is {@linkplain Traversed.Split traversed}. It takes the current one and the distance. */
        public static final String LATER_PART = "laterPart";

        /**
         * A group of a match. It takes the string, a constant pattern, its {@link MatchMode}, and the number or name of
         * the group.
         */
        public static final String GROUP = "group";

        /** Takes the same operands, and is 1 if there is a match with that group, and otherwise 0. */
        public static final String HAS_GROUP = "hasGroup";

        /** The result of {@code Matcher.replaceAll}. It takes the string, a constant pattern and the replacement. */
        public static final String REPLACE_ALL = "replaceAll";

        /** That of {@code Matcher.replaceFirst}, with the same operands. */
        public static final String REPLACE_FIRST = "replaceFirst";

        /** A component of a record in a table. It takes the record and the index. */
        public static final String COMPONENT = "component";

        /** The position of a key among the entries of a scanned map, or -1. It takes the map and a constant string. */
        public static final String ENTRY = "entry";

        /** Takes a scanned map and such a position, and is 0 if there is no entry or its value is null. */
        public static final String HAS_VALUE = "hasValue";

        /** Takes the same operands, and is that value. */
        public static final String VALUE = "value";

        /** The ordinal of an enum constant. */
        public static final String ORDINAL = "ordinal";

        /** A result of a {@link Fold}. It takes a {@link Folded}. */
        public static final String FOLD = "fold";

        /** Takes the same operand, and is 0 if that result is null. */
        public static final String FOLD_PRESENCE = "foldPresence";

        /** Joins any number of strings. */
        public static final String CONCAT = "concat";

        /** Takes a decimal, a precision and a scale, and converts the decimal to that type, or fails if it does not fit. */
        public static final String TYPED_DECIMAL = "typedDecimal";

        public Expression {
            operands = List.copyOf(operands);
        }

        /** Returns the name with the types of the operands, as in {@code BigDecimal.setScale(BigDecimal,int,RoundingMode)}. */
        public String signature() {
            return operands.stream()
                    .map(operand -> ZoneId.class.isAssignableFrom(operand.type())
                            ? "ZoneId"
                            : operand.type().getSimpleName())
                    .collect(Collectors.joining(",", name + "(", ")"));
        }

        @Override
        public int weight() {
            return 1 + operands.stream().mapToInt(Value::weight).sum();
        }

        @Override
        public Class<?> valueType() {
            return type;
        }

        @Override
        public boolean isNullable() {
            return false;
        }

        @Override
        public @Nullable InputShape part(String accessor) {
            return null;
        }
    }

    /** Names a variable of a fold, as the operand of an expression. */
    record Folded(Fold fold, int variable) implements Value {
        @Override
        public Class<?> type() {
            return Fold.class;
        }
    }

    /** Values without content. */
    enum Special implements Value {
        NULL,
        /** A record component that a {@link ComponentSelection} dropped. */
        UNREAD,
        /** A local variable that the verifier forbids to load. */
        UNSET;

        @Override
        public Class<?> type() {
            return Object.class;
        }
    }
}
