package io.evenkeel.internal.lambda;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.lambda.Value.Choice;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.internal.record.Primitives;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * Collects what one analysis finds: the parts of the input that are read, side effects and possible exceptions. Findings
 * only grow, so visiting an instruction again with a more general value is safe. Confined to one thread.
 */
final class Findings {

    static final String UNSTABLE_HASH = "uses a hash code that differs between JVMs, such as that of an enum";
    private static final String PRINTS_IDENTITY = "may print an identity hash code, such as that of an array";

    private final @Nullable InputShape rows;
    private final Set<Value> consumed = new HashSet<>();
    private final Set<Value> inspected = new HashSet<>();
    private PartsRead read = PartsRead.NOTHING;
    private Class<?> rowType = Object.class;
    private @Nullable String impurity;
    private boolean readsBroadcast;
    private boolean mayThrow;
    private boolean branches;

    private boolean hashesElements;
    private boolean storesUnstableHash;
    private boolean printsElements;
    private boolean holdsIdentity;

    /** The rows of which columns are selected by the names in a local array. */
    private final Set<Value> selectedFrom = new HashSet<>();

    /** The columns that the strings in all local arrays name; everything once a string is not a constant. */
    private PartsRead storedNames = PartsRead.NOTHING;

    /** The internal names of the classes that have created the lambdas so far. */
    private final Set<String> lambdaCreators = new HashSet<>();

    /** Null unless harmless side effects are tolerated. */
    final @Nullable HarmlessCalls harmless;

    /** Null if all paths are analysed together. */
    final @Nullable ExecutionPath path;

    /** Null unless the fields of new beans are tracked on all paths. */
    final @Nullable BeanPaths beans;

    Findings(@Nullable InputShape rows, @Nullable HarmlessCalls harmless, @Nullable ExecutionPath path) {
        this(rows, harmless, path, null);
    }

    private Findings(
            @Nullable InputShape rows,
            @Nullable HarmlessCalls harmless,
            @Nullable ExecutionPath path,
            @Nullable BeanPaths beans) {
        this.rows = rows;
        this.harmless = harmless;
        this.path = path;
        this.beans = beans;
    }

    /** Returns the findings of an analysis that tracks {@link #beans}. */
    static Findings trackingBeans(@Nullable InputShape rows, BeanPaths beans) {
        return new Findings(rows, null, null, beans);
    }

    /** Records that code which is not interpreted gets some values. */
    void passesOn(List<Value> arguments) {
        BeanPaths.require(beans == null || JdkCalls.areInert(arguments));
    }

    /** Interprets a call that may not happen, as one of several possible targets. */
    Value possibly(List<Value> arguments, Supplier<Value> call) {
        return beans == null ? call.get() : beans.merging(arguments, call);
    }

    /** Records that the identity of a value is forgotten. */
    void forgets(Value value) {
        BeanPaths.require(beans == null || !LocalObjects.hasNewBean(value));
    }

    /** Returns the result of a call whose side effect is tolerated, or that the path understands; otherwise null. */
    @Nullable
    Value modelled(Method method, List<Value> arguments) {
        if (path != null) {
            return path.call(method, arguments);
        }
        return harmless == null ? null : harmless.call(method, arguments);
    }

    /** Returns null unless a path is traced. */
    @Nullable
    ExpressionBuilder expressions() {
        return path == null ? null : path.expressions;
    }

    /** Returns the abstract value of a known value of a declared type. */
    Value captured(@Nullable Object value, Class<?> declared) {
        if (!declared.isPrimitive()) {
            return value == null ? Special.NULL : new Value.Captured(value);
        } else if (path != null && value instanceof Boolean truth) {
            return new Value.Constant(truth ? 1 : 0, declared);
        }
        return path != null && value instanceof Number number
                ? new Value.Constant(number, declared)
                : new Computed(declared);
    }

    Analysis finish(Value result) {
        if (hashesElements && storesUnstableHash) {
            impure(UNSTABLE_HASH);
        }
        if (printsElements && holdsIdentity) {
            impure(PRINTS_IDENTITY);
        }
        forgets(result);
        selectedFrom.forEach(row -> read(row, isPure() ? storedNames : PartsRead.ALL));
        return new Analysis(
                read,
                rowType,
                result,
                impurity == null && readsBroadcast ? "reads a broadcast variable" : impurity,
                impurity == null,
                mayThrow,
                branches);
    }

    /** Records a call of an existing lambda. */
    void calls(SerializedLambda lambda) {
        lambdaCreators.add(lambda.getCapturingClass());
    }

    /** Returns whether a class has created such a lambda, so that reading its constants runs no initialiser. */
    boolean isLambdaCreator(Class<?> type) {
        return lambdaCreators.contains(Type.getInternalName(type));
    }

    /** Records that the whole content of a value matters. */
    void consume(Value value) {
        if (consumed.add(value)) {
            forgets(value);
            read(value, PartsRead.ALL);
        }
    }

    /** Records that the class of a value matters, and whether it is null. */
    void inspect(Value value) {
        if (inspected.add(value)) {
            read(value, PartsRead.NOTHING);
        }
    }

    void read(Value value, PartsRead parts) {
        read = read.and(value.reads(parts));
    }

    /** Records an operation that throws if the value is null. */
    void dereference(Value value) {
        inspect(value);
        mayThrow |= isNullable(value);
    }

    /** Records that a part of the input is cast to a class. */
    void casts(Input input, Class<?> type) {
        if (input.path().isEmpty()) {
            rowType = type;
        }
    }

    void mayThrow() {
        mayThrow = true;
    }

    /** Records a read of a broadcast variable. It ends a path, since the value is not known. */
    void readsBroadcast() {
        readsBroadcast = true;
        mayThrow = true;
        if (path != null) {
            impure("reads an unknown value");
        }
    }

    void branches() {
        branches = true;
    }

    /** Records that the elements of a local array are hashed. Elements are not tracked, so any stored value may be one. */
    void hashesElements() {
        hashesElements = true;
    }

    /** Records that a value is converted to a string. */
    void prints(Value value) {
        printsElements |= PrintedValues.showsElements(value);
        if (PrintedValues.showsIdentity(value)) {
            impure(PRINTS_IDENTITY);
        }
    }

    /** Records that the elements of a local array are printed, which may be any values that arrays and lists hold. */
    void printsElements() {
        printsElements = true;
    }

    /** Records that a value is stored in a list or an array. */
    void holds(Value element) {
        holdsIdentity |= PrintedValues.showsIdentity(element);
    }

    /** Records that a value is stored in an array. */
    void stores(Value element) {
        holds(element);
        storesUnstableHash |= !JdkCalls.hasStableHash(element);
        if (element.type().isAssignableFrom(String.class)) {
            storedNames = storedNames.and(column(element));
        }
    }

    /** Records that an array whose elements the analysis has not seen counts as a local one. */
    void adopts(Class<?> array) {
        storedNames = array == String[].class ? PartsRead.ALL : storedNames;
    }

    /** Records that the columns of a row are read whose names are in a local array, which may be any of them. */
    void selects(Value row) {
        selectedFrom.add(row);
    }

    /** Returns the part of a row that a name stands for: everything, unless the name is a constant. */
    static PartsRead column(Value name) {
        return name instanceof Value.Captured constant && constant.object() instanceof String text
                ? PartsRead.of(PartsRead.column(text), PartsRead.ALL)
                : PartsRead.ALL;
    }

    void impure(String reason) {
        if (impurity == null) {
            impurity = reason;
        }
    }

    boolean isPure() {
        return impurity == null;
    }

    boolean isRemovable() {
        return isPure() && !mayThrow;
    }

    /** Records code that may do anything with its arguments, and returns its result. */
    @CanIgnoreReturnValue
    Value unknown(String reason, List<? extends Value> arguments, Class<?> result) {
        arguments.forEach(this::consume);
        impure(reason);
        mayThrow();
        return new Computed(result);
    }

    /** Returns whether a value may be null. On a path, a part of the input that has a shape then is null. */
    boolean isNullable(Value value) {
        if (value instanceof Input input) {
            InputShape shape = shapeOf(input);
            if (input.isBoxed() || input.type().isPrimitive() || (shape != null && !shape.isNullable())) {
                return false;
            }
            return path == null || shape == null || path.holds(new Decision.IsNull(shape));
        }
        return value instanceof Computed
                || value instanceof Value.ColumnValue
                || value instanceof Choice
                || value instanceof Special;
    }

    /** Returns a reference to a part of the input with the most specific type that is known for it. */
    Input typed(Input input) {
        InputShape shape = shapeOf(input);
        Class<?> known = shape == null ? Object.class : Primitives.box(shape.valueType());
        return input.type().isAssignableFrom(known) ? new Input(input.path(), known, input.isBoxed()) : input;
    }

    /** Returns whether a value is a part of the input that is known to be a {@linkplain InputShape#isBean bean}. */
    boolean isBean(Value value) {
        InputShape shape = value instanceof Input input ? shapeOf(input) : null;
        return shape != null && shape.isBean(value.type());
    }

    /** Returns the {@linkplain InputShape#elementType class of its elements} if a value is a scanned list; otherwise null. */
    @Nullable
    Class<?> elementType(Value value) {
        InputShape shape = value instanceof Input input ? shapeOf(input) : null;
        return shape == null ? null : shape.elementType();
    }

    /** Returns the {@linkplain InputShape#mapValueType class of its values} if a value is a scanned map; otherwise null. */
    @Nullable
    Class<?> mapValueType(Value value) {
        InputShape shape = value instanceof Input input ? shapeOf(input) : null;
        return shape == null ? null : shape.mapValueType();
    }

    @Nullable
    InputShape shapeOf(Input input) {
        return rows == null ? null : rows.find(input);
    }
}
