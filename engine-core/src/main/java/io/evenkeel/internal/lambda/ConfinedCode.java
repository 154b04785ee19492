package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RowType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Proves that functions can reach no mutable object but those that they create themselves, and neither the clock nor any other
 * part of their environment. Unlike pure functions they may modify their own objects, such as the state of an aggregation, but no
 * program can tell where or how often a sequence of their calls runs. Confined to one thread.
 *
 * <p>This is a rapid type analysis (Bacon and Sweeney, 1996), which needs no data flow. It checks the values that the functions
 * hold, the static methods that they call, and all instance methods of each class of which they may have an object. A virtual
 * call, also from the JDK, can then only reach code that was checked.
 */
public final class ConfinedCode {

    /** The classes of the JDK whose methods use only their receiver and arguments, except for {@link #SHARING_METHODS}. */
    private static final Pattern PLAIN_CLASSES = Pattern.compile("java\\.(?:"
            + "lang\\.(?:Object|Record|Enum|Comparable|Cloneable|Iterable|CharSequence|String|StringBuilder|Math|StrictMath"
            + "|Number|Boolean|Character|Byte|Short|Integer|Long|Float|Double|\\w*Error|\\w*Exception)"
            + "|io\\.Serializable|math\\.\\w+|time\\.(?!Clock|InstantSource)(?:temporal\\.|format\\.)?\\w+"
            + "|time\\.chrono\\.Chrono(?:Local|Zoned)\\w+"
            + "|util\\.(?:(?:Abstract|Array|Linked|Hash|LinkedHash|Tree|Sorted|Navigable|Enum|Priority)?"
            + "(?:Collection|List|Set|Map|Queue|Deque)(?:\\$\\w+)?"
            + "|BitSet|Collections|Arrays|Objects|Comparator|(?:List|Primitive)?Iterator(?:\\$\\w+)?|Optional\\w*|Locale|UUID"
            + "|StringJoiner|\\w+SummaryStatistics|\\w+Exception|function\\.\\w+|regex\\.\\w+"
            + "|stream\\.(?:\\w*Stream|Collectors?)))");

    private static final Pattern SHARING_METHODS =
            Pattern.compile("parallel.*|shuffle|wait|notify(All)?|setDefault|printStackTrace|dateNow");

    /** The engine's rows, comparators and aggregators, which call a program only through the objects that they are given. */
    private static final Pattern ENGINE_CLASSES = Pattern.compile(
            "io\\.evenkeel\\.(?:record|function|sort|aggregate|internal\\.(?:exec\\.aggregate|lambda|plan))\\.[^.]+");

    private static final Set<String> BOOTSTRAPS = Set.of(
            "java/lang/invoke/LambdaMetafactory",
            "java/lang/invoke/StringConcatFactory",
            "java/lang/runtime/ObjectMethods",
            "java/lang/runtime/SwitchBootstraps");

    private static final int MAX_METHODS = 1_000;

    /** @param context the class whose loader resolves the names in the code */
    private record Code(Class<?> context, MethodNode method) {}

    private final Set<Class<?>> classes = new HashSet<>();
    private final Set<MethodNode> methods = new HashSet<>();
    private final Deque<Code> unchecked = new ArrayDeque<>();
    private int valuesLeft = FunctionKey.MAX_VALUES;

    private ConfinedCode() {}

    /** Returns whether it holds for functions that get only their own results and immutable values of a type. */
    public static boolean isProven(List<Object> functions, RowType values) {
        ConfinedCode proof = new ConfinedCode();
        try {
            return proof.holdsAll(functions, 0) && proof.mayHave(values) && proof.checkCode();
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            return false; // a class is missing or inaccessible
        }
    }

    private boolean mayHave(RowType values) {
        return mayHave(values.type()) && values.parts().stream().allMatch(this::mayHave);
    }

    private boolean holdsAll(Collection<?> values, int depth) throws ReflectiveOperationException {
        for (Object value : values) {
            if (!holds(value, depth + 1)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a captured value is deeply immutable. The depth is limited, since final fields can form a cycle. */
    private boolean holds(@Nullable Object value, int depth) throws ReflectiveOperationException {
        if (value == null || valuesLeft-- <= 0 || depth > Byte.MAX_VALUE) {
            return value == null;
        }
        Class<?> type = value.getClass();
        Optional<SerializedLambda> lambda = SerializedLambdas.of(value);
        if (IdentityComparisons.areIn(value)) {
            return false; // it could tell a copy of a value from the original
        } else if (lambda.isPresent()) {
            return holdsLambda(lambda.get(), type, depth);
        } else if (ConstantClasses.isHolder(type)) {
            return value instanceof Map<?, ?> map
                    ? holdsAll(map.keySet(), depth) && holdsAll(map.values(), depth)
                    : holdsAll((Collection<?>) value, depth);
        } else if (ClassFiles.isJdk(type) || type.isArray() || value instanceof Enum) {
            return isConstant(type);
        }
        for (Class<?> owner = type; owner != Object.class && owner != Record.class; owner = owner.getSuperclass()) {
            for (Field field : instanceFields(owner)) {
                if (!Modifier.isFinal(field.getModifiers())
                        || !field.trySetAccessible()
                        || !holds(field.get(value), depth + 1)) {
                    return false;
                }
            }
        }
        return mayHave(type);
    }

    private boolean holdsLambda(SerializedLambda lambda, Class<?> type, int depth) throws ReflectiveOperationException {
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            if (!holds(lambda.getCapturedArg(i), depth + 1)) {
                return false;
            }
        }
        return Arrays.stream(type.getInterfaces()).allMatch(this::mayHave)
                && mayCall(
                        ClassFiles.load(lambda.getImplClass(), type),
                        lambda.getImplMethodName(),
                        lambda.getImplMethodSignature());
    }

    private static List<Field> instanceFields(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }

    /** Returns whether all objects of a class are deeply immutable. */
    private boolean isConstant(Class<?> type) {
        return JdkCalls.isImmutable(type) && (ClassFiles.isJdk(type) || mayHave(type));
    }

    /** Returns whether the functions may have objects of a class, provided that its methods pass {@link #checkCode}. */
    private boolean mayHave(Class<?> type) {
        if (type.isPrimitive() || type.isArray() || isEngine(type)) {
            return true;
        } else if (ClassFiles.isJdk(type)) {
            return JdkCalls.isImmutable(type)
                    || PLAIN_CLASSES.matcher(type.getName()).matches();
        } else if (!classes.add(type)) {
            return true;
        }
        for (MethodNode method : ClassFiles.allCode(type)) {
            if ((method.access & Opcodes.ACC_STATIC) == 0 && !method.name.equals("<init>")) {
                add(type, method);
            }
        }
        return MethodResolver.declared(type).values().stream()
                        .allMatch(method -> Modifier.isAbstract(method.getModifiers())
                                || ClassFiles.code(type, method.getName(), Type.getMethodDescriptor(method))
                                        .isPresent())
                && (!type.isEnum() || hasConstantFields(type))
                && (type.isInterface() || mayHave(type.getSuperclass()))
                && Arrays.stream(type.getInterfaces()).allMatch(this::mayHave);
    }

    private boolean hasConstantFields(Class<?> type) {
        return Modifier.isFinal(type.getModifiers())
                && instanceFields(type).stream()
                        .allMatch(field -> Modifier.isFinal(field.getModifiers()) && isConstant(field.getType()));
    }

    private static boolean isEngine(Class<?> type) {
        return ApplicationClasses.isEngineOrJdk(type)
                && ENGINE_CLASSES.matcher(type.getName()).matches();
    }

    private void add(Class<?> owner, MethodNode method) {
        if (methods.add(method)) {
            unchecked.add(new Code(owner, method));
        }
    }

    private boolean mayCall(Class<?> owner, String name, String descriptor) {
        if (owner.isArray() || isEngine(owner) || (owner == System.class && name.equals("arraycopy"))) {
            return true;
        }
        for (Class<?> at = owner; at != null; at = at.getSuperclass()) {
            Optional<MethodNode> code = ClassFiles.code(at, name, descriptor);
            if (code.isPresent()) {
                add(at, code.get());
                return (code.get().access & Opcodes.ACC_STATIC) != 0 || mayHave(owner);
            }
        }
        return !JdkCalls.IMPURE.contains(name) && !SHARING_METHODS.matcher(name).matches() && mayHave(owner);
    }

    private boolean checkCode() throws ReflectiveOperationException {
        while (!unchecked.isEmpty() && methods.size() <= MAX_METHODS) {
            Code code = unchecked.remove();
            for (AbstractInsnNode instruction : code.method().instructions.toArray()) {
                if (!mayRun(instruction, code.context())) {
                    return false;
                }
            }
        }
        return unchecked.isEmpty();
    }

    private boolean mayRun(AbstractInsnNode instruction, Class<?> context) throws ReflectiveOperationException {
        if (instruction instanceof MethodInsnNode call) {
            return mayCall(ClassFiles.load(call.owner, context), call.name, call.desc);
        } else if (instruction instanceof InvokeDynamicInsnNode site) {
            return BOOTSTRAPS.contains(site.bsm.getOwner())
                    && mayHave(ClassFiles.load(Type.getReturnType(site.desc), context))
                    && Arrays.stream(site.bsmArgs).allMatch(argument -> mayBind(argument, context));
        } else if (instruction instanceof FieldInsnNode access && access.getOpcode() == Opcodes.GETSTATIC) {
            Class<?> type = ClassFiles.load(Type.getType(access.desc), context);
            Field field = Fields.resolve(ClassFiles.load(access.owner, context), access.name, type);
            return field != null && Modifier.isFinal(field.getModifiers()) && mayRead(field);
        } else if (instruction instanceof LdcInsnNode constant && constant.cst instanceof Type literal) {
            Class<?> type = ClassFiles.load(literal, context);
            return !type.isEnum() || mayHave(type); // the JDK finds the constants through the class
        }
        return instruction.getOpcode() != Opcodes.PUTSTATIC
                && !(instruction instanceof LdcInsnNode constant && constant.cst instanceof ConstantDynamic);
    }

    private boolean mayBind(Object argument, Class<?> context) {
        return !(argument instanceof Handle target)
                || target.getTag() == Opcodes.H_GETFIELD
                || mayCall(ClassFiles.load(target.getOwner(), context), target.getName(), target.getDesc());
    }

    /** Judges a static final field without reading it, which would initialise its class. */
    private boolean mayRead(Field field) throws ReflectiveOperationException {
        Class<?> owner = field.getDeclaringClass();
        if (isConstant(field.getType()) || EnumOperations.isSwitchTable(field)) {
            return true;
        } else if (ClassFiles.isJdk(owner) || isEngine(owner) || (owner.isEnum() && field.isSynthetic())) {
            return mayHave(owner);
        }
        List<AbstractInsnNode> stores = ConstantFields.stores(field);
        return (ConstantFields.isImmutableCollection(field) && ConstantFields.isLiteral(field))
                || (stores.size() == 1 && isPlainComparator(stores.get(0), owner));
    }

    /** Returns whether a statement stores a comparator that is composed of lambdas without captured values. */
    private boolean isPlainComparator(AbstractInsnNode store, Class<?> context) throws ReflectiveOperationException {
        AbstractInsnNode at = store.getPrevious();
        for (; at != null && at.getOpcode() != Opcodes.PUTSTATIC; at = at.getPrevious()) {
            boolean isPlain = at instanceof InvokeDynamicInsnNode site
                    ? site.desc.startsWith("()")
                    : at instanceof MethodInsnNode call
                            ? call.owner.equals("java/util/Comparator")
                            : at.getOpcode() == Opcodes.CHECKCAST;
            if (!isPlain || !mayRun(at, context)) {
                return false;
            }
        }
        return at == null || at.getPrevious().getOpcode() != Opcodes.DUP;
    }
}
