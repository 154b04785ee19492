package io.evenkeel.internal.lambda;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.Value.Captured;
import io.evenkeel.internal.lambda.Value.Choice;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Container;
import io.evenkeel.internal.lambda.Value.Instance;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.internal.record.Primitives;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.MathContext;
import java.math.RoundingMode;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.time.temporal.TemporalField;
import java.time.temporal.WeekFields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/**
 * Models calls into the JDK, whose bytecode is not followed. A listed method is pure only if its arguments are
 * immutable JDK values, since it could otherwise call back into user code, as {@code String.valueOf} does. Confined to
 * one thread.
 */
final class JdkCalls {

    /** Stands for the result of {@code List.of}, {@code Set.of} or {@code Map.of}, or a list of a local array. */
    static final Value IMMUTABLE_COLLECTION = new Computed(ImmutableCollection.class);

    private interface ImmutableCollection {}

    /** Stands for one of the JDK's own charsets, temporal fields or adjusters, whose declared types a program can implement too. */
    static final Value STANDARD_CONSTANT = new Computed(StandardConstant.class);

    private interface StandardConstant {}

    /** The classes whose static fields are all such constants. */
    static final Set<Class<?>> CONSTANT_HOLDERS = Set.of(IsoFields.class, StandardCharsets.class);

    /** Begins the names of the classes of its enum constants. */
    private static final String ISO_FIELDS = IsoFields.class.getName() + '$';

    /** Immutable classes beyond {@link ConstantClasses}, whose hash codes may differ between JVMs. */
    private static final Set<Class<?>> IMMUTABLE =
            Set.of(DateTimeFormatter.class, MathContext.class, Pattern.class, WeekFields.class, StandardConstant.class);

    private static final Set<Class<?>> FUNCTION_LIBRARIES = Set.of(
            Math.class,
            StrictMath.class,
            Objects.class,
            TemporalAdjusters.class,
            URLDecoder.class,
            URLEncoder.class,
            Normalizer.class);

    /** Mutable classes whose methods change nothing but their receiver. */
    private static final Set<Class<?>> BUILDERS =
            Set.of(StringBuilder.class, StringJoiner.class, Matcher.class, ArrayList.class);

    /** Methods of the classes above that depend on the clock, on chance, on system properties or on identity. */
    static final Set<String> IMPURE = Set.of(
            "now",
            "random",
            "randomUUID",
            "getBoolean",
            "getInteger",
            "getLong",
            "intern",
            "systemDefault",
            "toIdentityString",
            "toURL");

    private static final Set<String> ENUM_METHODS = Set.of("name", "ordinal", "toString", "equals", "compareTo");

    static final Set<String> LOOKUPS = Set.of("contains", "containsKey", "get", "getOrDefault", "size", "isEmpty");

    private static final Set<String> COLLECTIONS = Set.of("java/util/List", "java/util/Set", "java/util/Map");

    private final Findings findings;
    private final ValueOperations values;

    JdkCalls(Findings findings, ValueOperations values) {
        this.findings = findings;
        this.values = values;
    }

    static boolean returnsImmutableCollection(String owner, String name) {
        return isCollectionFactory(owner, name) || (COLLECTIONS.contains(owner) && name.equals("copyOf"));
    }

    private static boolean isCollectionFactory(String owner, String name) {
        return COLLECTIONS.contains(owner) && (name.equals("of") || name.equals("ofEntries"));
    }

    /** Returns whether values of a type never change and have no user code that the JDK could call. */
    static boolean isImmutable(Class<?> type) {
        return type.isPrimitive()
                || ConstantClasses.isValue(type)
                || IMMUTABLE.contains(type)
                || type == Locale.class
                || type.getName().startsWith(ISO_FIELDS)
                || ZoneId.class.isAssignableFrom(type) // only the JDK can extend it
                || (type.isEnum()
                        && (ClassFiles.isJdk(type)
                                ? type.getName().startsWith("java.time.")
                                        || type == RoundingMode.class
                                        || type == Normalizer.Form.class
                                : isPlainEnum(type)));
    }

    private static boolean isPlainEnum(Class<?> type) {
        return Modifier.isFinal(type.getModifiers())
                && type.getInterfaces().length == 0
                && !MethodResolver.declared(type).containsKey("toString()Ljava/lang/String;");
    }

    /**
     * Returns whether JDK code can use a value without side effects. Local containers hold only such values, except
     * arrays of records.
     */
    static boolean isInert(Value value) {
        if (value instanceof Choice choice) {
            return choice.alternatives().stream().allMatch(JdkCalls::isInert);
        }
        return value == Special.NULL || isImmutable(value.type()) || (isLocalContainer(value) && !isRecordArray(value));
    }

    static boolean isImmutableCollection(Value value) {
        return value.equals(IMMUTABLE_COLLECTION)
                || value instanceof Value.ListOf
                || (value instanceof Captured && ConstantClasses.isHolder(value.type()));
    }

    /** Returns whether a call is {@code List.of} with two or more separate values, each of one immutable class. */
    static boolean createsTuple(Method method, List<Value> arguments) {
        return method.getDeclaringClass() == List.class
                && method.getName().equals("of")
                && arguments.size() > 1
                && arguments.stream().allMatch(value -> ConstantClasses.isValueOrEnum(value.type()))
                && areInert(arguments);
    }

    static boolean isRecordArray(Value value) {
        return value.type().isArray() && value.type().getComponentType().isRecord();
    }

    static boolean isLocalContainer(Value value) {
        if (value instanceof Container list) {
            return list.site() != null && BUILDERS.contains(list.type()) && !list.holdsRows();
        }
        return value instanceof Instance instance
                && instance.isLocal()
                && (instance.type().isArray() || BUILDERS.contains(instance.type()));
    }

    /** Interprets a call whose target is this JDK method. */
    Value call(Method method, List<Value> arguments) {
        Class<?> owner = method.getDeclaringClass();
        Class<?> result = method.getReturnType();
        String name = method.getName();
        if (arguments.size() == 1) {
            Value only = arguments.get(0);
            Class<?> primitive = Primitives.unbox(owner);
            if (primitive.isPrimitive() && name.equals("valueOf") && method.getParameterTypes()[0] == primitive) {
                return values.convert(values.convert(only, primitive), owner);
            } else if (primitive.isPrimitive() && name.equals(result.getName() + "Value")) {
                return values.convert(values.convert(values.cast(only, owner), primitive), result);
            }
        }
        if (owner == Objects.class
                && name.equals("requireNonNull")
                && areInert(arguments.subList(1, arguments.size()))) {
            arguments.subList(1, arguments.size()).forEach(findings::consume);
            findings.dereference(arguments.get(0));
            return arguments.get(0);
        }
        if ((owner == Enum.class && ENUM_METHODS.contains(name))
                || (owner == TimeUnit.class && name.startsWith("to") && result == long.class)) {
            return pure(result, arguments);
        } else if ((isCollectionFactory(Type.getInternalName(owner), name)
                        || (owner == Arrays.class && name.equals("asList")))
                && areInert(arguments)) {
            arguments.forEach(findings::consume);
            findings.mayThrow();
            return IMMUTABLE_COLLECTION;
        } else if (isPure(method, arguments)) {
            if (name.equals("hashCode") || name.equals("hash")) {
                hash(arguments.get(0), name.equals("hash"));
            }
            PrintedValues.noteElements(method, arguments, findings);
            Value computed = pure(result, arguments);
            if (result == Object[].class) {
                findings.stores(Computed.UNKNOWN); // the elements of a list
            }
            if (returnsStandardConstant(method)) {
                return STANDARD_CONSTANT;
            }
            findings.adopts(result);
            boolean isNew = result.isArray() || BUILDERS.contains(result);
            return isNew ? new Instance(result, true) : computed;
        }
        return Modifier.isStatic(method.getModifiers())
                ? unknown(method, arguments)
                : onUnknownReceiver(method, arguments);
    }

    /** Returns whether the result of a pure method is one of the JDK's own adjusters or temporal fields. */
    static boolean returnsStandardConstant(Method method) {
        Class<?> result = method.getReturnType();
        return result == TemporalAdjuster.class
                || (result == TemporalField.class && method.getDeclaringClass() == WeekFields.class);
    }

    /** Interprets {@code values} and {@code valueOf}, which the compiler generates for an enum; returns null for any other method. */
    @Nullable
    Value ofEnum(Method method, List<Value> arguments) {
        Class<?> type = method.getDeclaringClass();

        if (!type.isEnum()) {
            return null;
        } else if (isValueOf(method)) {
            return pure(type, arguments);
        } else if (method.getName().equals("values") && method.getParameterCount() == 0 && isImmutable(type)) {
            findings.stores(pure(type, arguments));
            return new Instance(method.getReturnType(), true);
        }
        return null;
    }

    /** Returns whether a method is the one that the compiler generates to find an enum constant by its name. */
    static boolean isValueOf(Method method) {
        return method.getDeclaringClass().isEnum()
                && method.getName().equals("valueOf")
                && List.of(method.getParameterTypes()).equals(List.of(String.class));
    }

    /** Records that a value is hashed, or the elements of an array as by {@code Objects.hash}. */
    private void hash(Value value, boolean isOfElements) {
        if (isOfElements && value.type() == Object[].class) {
            findings.hashesElements();
        } else if (!hasStableHash(value)) {
            findings.impure(Findings.UNSTABLE_HASH);
        }
    }

    /** Returns whether an inert value has the same hash code in every JVM, which an enum constant has not. */
    static boolean hasStableHash(Value value) {
        return value instanceof Choice choice
                ? choice.alternatives().stream().allMatch(JdkCalls::hasStableHash)
                : value == Special.NULL || hasStableHash(value.type());
    }

    private static boolean hasStableHash(Class<?> type) {
        return isImmutable(type) && !Enum.class.isAssignableFrom(type) && !IMMUTABLE.contains(type);
    }

    static boolean isPure(Method method, List<Value> arguments) {
        if (IMPURE.contains(method.getName())
                || method.getDeclaringClass() == Object.class
                || method.getDeclaringClass() == Enum.class) {
            return false;
        }
        boolean isStatic = Modifier.isStatic(method.getModifiers());
        Class<?> owner = method.getDeclaringClass();
        if (!isStatic && method.getName().equals("equals") && isImmutable(owner)) {
            return true; // these compare only with instances of their own class
        }
        if (PrintedValues.of(method, arguments).stream().anyMatch(PrintedValues::showsIdentity)) {
            return false;
        }
        boolean isListed = isStatic
                ? FUNCTION_LIBRARIES.contains(owner) || (isImmutable(owner) && owner != Locale.class)
                : isInert(arguments.get(0));
        return isListed && areInert(arguments);
    }

    /** Interprets a call of a method that the receiver's class may override. */
    Value onUnknownReceiver(Method method, List<Value> arguments) {
        Value receiver = arguments.get(0);
        String name = method.getName();
        if (isImmutableCollection(receiver)
                && LOOKUPS.contains(name)
                && arguments.stream().skip(1).allMatch(JdkCalls::isSingleValue)) {
            return pure(method.getReturnType(), arguments);
        }
        return unknown(method, arguments);
    }

    /** Interprets a JDK constructor, whose first argument is the new object. */
    void initialize(Class<?> owner, List<Value> arguments) {
        if (owner == Object.class || owner == Record.class) {
            return;
        }
        boolean isListed = arguments.get(0).type() == owner
                && (isImmutable(owner) || BUILDERS.contains(owner) || Throwable.class.isAssignableFrom(owner));
        // The exceptions of java.lang only store a cause that follows a message.
        boolean wrapsCause = Throwable.class.isAssignableFrom(owner)
                && owner.getPackageName().equals("java.lang")
                && arguments.size() == 3
                && arguments.get(1).type() == String.class;
        if (isListed && (wrapsCause || areInert(arguments.subList(1, arguments.size())))) {
            if (owner == AssertionError.class) {
                arguments.forEach(findings::prints); // it takes any object as its message
            }
            pure(void.class, arguments);
        } else {
            findings.unknown("creates a " + owner.getSimpleName(), arguments, void.class);
        }
    }

    /** Interprets string concatenation and the generated methods of records; other dynamic calls are unknown. */
    Value dynamic(InvokeDynamicInsnNode call, Class<?> context, Class<?> result, List<Value> arguments) {
        String factory = call.bsm.getOwner();
        if (factory.equals("java/lang/invoke/StringConcatFactory")) {
            arguments.forEach(findings::prints);
            return areInert(arguments)
                    ? pure(result, arguments)
                    : findings.unknown("converts an object to a string", arguments, result);
        }
        boolean isOfPlainRecord = factory.equals("java/lang/runtime/ObjectMethods")
                && context.isRecord()
                && RecordShape.of(context).components().stream().allMatch(component -> isImmutable(component.type()));
        if (isOfPlainRecord
                && call.name.equals("hashCode")
                && !RecordShape.of(context).components().stream()
                        .allMatch(component -> hasStableHash(component.type()))) {
            findings.impure(Findings.UNSTABLE_HASH);
        }
        return isOfPlainRecord
                ? pure(result, arguments)
                : findings.unknown("makes the dynamic call " + call.name, arguments, result);
    }

    /** Excludes a local list, whose {@code equals} reads the object that it is compared with. */
    static boolean isSingleValue(Value value) {
        return value instanceof Choice choice
                ? choice.alternatives().stream().allMatch(JdkCalls::isSingleValue)
                : value == Special.NULL || isImmutable(value.type());
    }

    static boolean areInert(List<Value> arguments) {
        return arguments.stream().allMatch(JdkCalls::isInert);
    }

    @CanIgnoreReturnValue
    private Value pure(Class<?> result, List<Value> arguments) {
        findings.mayThrow();
        return values.compute(result, arguments.toArray(Value[]::new));
    }

    @CanIgnoreReturnValue
    private Value unknown(Method method, List<Value> arguments) {
        String name = method.getDeclaringClass().getSimpleName() + '.' + method.getName();
        return findings.unknown("calls " + name, arguments, method.getReturnType());
    }
}
