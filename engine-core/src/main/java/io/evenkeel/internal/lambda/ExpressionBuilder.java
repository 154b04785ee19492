package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.lambda.Value.Captured;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.record.Primitives;
import java.lang.invoke.StringConcatFactory;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/**
 * Turns the operators and pure JDK calls of a traced {@link ExecutionPath} into expressions. Each method returns null if
 * it cannot, and the instruction is then analysed as usual. Confined to one thread.
 */
final class ExpressionBuilder {
    private static final int MAX_WEIGHT = 64;

    /** The operators from {@code IADD} on, each of which has four opcodes. */
    private static final List<String> ARITHMETIC = List.of("+", "-", "*", "/", "%");

    /** Those from {@code ISHL} on, each of which has two. */
    private static final List<String> BITWISE = List.of("<<", ">>", ">>>", "&", "|", "^");

    /** In a recipe of {@code StringConcatFactory}, the place of an argument and of a further constant. */
    private static final String ARGUMENT = "\1";

    private static final String CONSTANT = "\2";

    final EnumOperations enums;
    final ConstantLookups lookups;
    final FormatCalls formats;
    final TimeRewrites times = new TimeRewrites(this);

    private final ExecutionPath path;
    private final RegexCalls regexes;
    private final Set<Expression> roots = new LinkedHashSet<>();

    /** What was appended to each {@code StringBuilder}. Any other change to one ends the path. */
    private final IdentityHashMap<Value, List<Value>> builders = new IdentityHashMap<>();

    /** The array of each length of a split. */
    private final IdentityHashMap<Value, Value> splits = new IdentityHashMap<>();

    private int folds;

    ExpressionBuilder(ExecutionPath path) {
        this.path = path;
        this.lookups = new ConstantLookups(path, this);
        this.formats = new FormatCalls(this);
        this.regexes = new RegexCalls(path, this);
        this.enums = new EnumOperations(path, this);
    }

    /** Returns the expressions so far that are no operand of another one. */
    List<Expression> roots() {
        return List.copyOf(roots);
    }

    /** Returns whether one of these reads a string of the input. */
    boolean readsStrings() {
        return roots.stream().anyMatch(ExpressionBuilder::readsString);
    }

    private static boolean readsString(Value value) {
        return value instanceof Expression expression
                ? expression.operands().stream().anyMatch(ExpressionBuilder::readsString)
                : value instanceof Value.Input && value.type() == String.class;
    }

    /** Declares that an expression fails only if another one does. */
    void removeRoot(Expression expression) {
        roots.remove(expression);
    }

    /** Adds an expression that has no operands of its own to check. */
    void addRoot(Expression expression) {
        roots.add(expression);
    }

    /** Makes any further use of the builders, matchers and arrays so far end the path. */
    void forgetObjects() {
        builders.clear();
        regexes.forgetMatchers();
        formats.forgetArrays();
    }

    /** Returns the number of earlier calls. */
    int nextFold() {
        return folds++;
    }

    /** Declares that the expressions so far are known not to fail. */
    void clearRoots() {
        roots.clear();
    }

    @Nullable
    Value operator(String name, Class<?> type, Value... operands) {
        return expression(name, null, List.of(operands), type);
    }

    /** Interprets a negation, an increment or the length of an array. */
    @Nullable
    Value unary(AbstractInsnNode next, Value value) {
        if (next.getOpcode() == Opcodes.ARRAYLENGTH && value instanceof Expression split) {
            Value length = ofSplit(Expression.SPLIT_COUNT, int.class, split, List.of());
            if (length != null) {
                splits.put(length, split);
            }
            return length;
        } else if (next instanceof IincInsnNode increment) {
            return operator("+", int.class, value, new Value.Constant(increment.incr, int.class));
        }
        return next.getOpcode() >= Opcodes.INEG && next.getOpcode() <= Opcodes.DNEG
                ? operator("-", Primitives.onStack(value.type()), value)
                : null;
    }

    /** Interprets the constructor of a decimal from an integer or a string, or of an empty {@code StringBuilder}. */
    @Nullable
    Value construct(Class<?> type, List<Value> arguments) {
        if (type == StringBuilder.class && arguments.isEmpty()) {
            Value builder = new Value.Instance(type, true);
            builders.put(builder, new ArrayList<>());
            return builder;
        }
        Value number = type == BigDecimal.class && arguments.size() == 1 ? arguments.get(0) : null;
        if (number != null && number.type() == String.class) {
            return operator(Expression.PARSE_DECIMAL, type, number);
        }
        number = number != null && number.type() == int.class ? operator(Expression.CAST, long.class, number) : number;
        return number != null && number.type() == long.class
                ? invocation(method(type, "valueOf", long.class), List.of(number))
                : null;
    }

    /** Interprets a binary instruction. */
    @Nullable
    Value binary(int opcode, Value left, Value right) {
        if (opcode == Opcodes.IALOAD) {
            return enums.caseOf(left, right);
        } else if (opcode == Opcodes.AALOAD && left instanceof Expression parts) {
            Value element = path.traversal == null ? null : path.traversal.elementAt(parts, right);
            return element != null ? element : ofSplit(Expression.SPLIT_PART, String.class, parts, List.of(right));
        }
        if (opcode >= Opcodes.ISHL && opcode <= Opcodes.LXOR) {
            return operator(BITWISE.get((opcode - Opcodes.ISHL) / 2), Primitives.onStack(left.type()), left, right);
        }
        return opcode >= Opcodes.IADD && opcode <= Opcodes.DREM
                ? operator(ARITHMETIC.get((opcode - Opcodes.IADD) / 4), Primitives.onStack(left.type()), left, right)
                : null;
    }

    @Nullable
    Value call(Method method, List<Value> arguments) {
        Class<?> owner = method.getDeclaringClass();
        Value formatted = formats.call(method, arguments);
        if (formatted != null) {
            return formatted;
        } else if (JdkCalls.createsTuple(method, arguments)) {
            return arguments.stream().allMatch(this::isOperand) ? new Value.ListOf(List.copyOf(arguments)) : null;
        } else if (arguments.size() > 1 && lookups.isTable(arguments.get(0))) {
            return lookups.call(method, arguments);
        } else if (owner == Map.class) {
            return ScannedMaps.trace(path, this, method, arguments);
        } else if ((owner == List.class || owner == Collection.class)
                && arguments.size() == 1
                && !Modifier.isStatic(method.getModifiers())) {
            return ofList(method.getName(), arguments.get(0));
        } else if (owner == String.class && method.getName().equals(Expression.SPLIT)) {
            return split(arguments);
        } else if (owner == Pattern.class && method.getName().equals(Expression.SPLIT)) {
            return splitByPattern(arguments);
        } else if (owner == Pattern.class
                || owner == Matcher.class
                || (owner == String.class && method.getName().equals("matches"))) {
            return regexes.call(method, arguments);
        } else if (owner == StringBuilder.class) {
            return ofBuilder(method, arguments);
        } else if (owner == Enum.class) {
            return enums.call(method, arguments);
        } else if (JdkCalls.isValueOf(method)) {
            return method.trySetAccessible() ? invocation(method, arguments) : null;
        } else if ((owner == String.class || owner == Objects.class)
                && method.getName().equals("equals")
                && arguments.stream().allMatch(value -> value == Value.Special.NULL || value.type() == String.class)) {
            return equalStrings(arguments);
        } else if (owner == Objects.class
                && method.getName().equals("equals")
                && arguments.stream().allMatch(value -> value == Value.Special.NULL || path.shapeOf(value) != null)
                && arguments.stream().anyMatch(path::isNull)) {
            return new Value.Constant(arguments.stream().allMatch(path::isNull) ? 1 : 0, boolean.class);
        } else if (owner == Objects.class
                && arguments.size() == 2
                && (method.getName().equals("requireNonNullElse")
                        || (method.getName().equals("toString")
                                && arguments.get(0).type() == String.class))
                && path.shapeOf(arguments.get(0)) != null
                && (arguments.get(1) instanceof Captured || isOperand(arguments.get(1)))) {
            return arguments.get(path.findings.isNullable(arguments.get(0)) ? 1 : 0);
        }
        if (JdkCalls.returnsStandardConstant(method) && JdkCalls.isPure(method, arguments)) {
            return expression(nameOf(method), method, arguments, JdkCalls.STANDARD_CONSTANT.type());
        } else if (!ClassFiles.isJdk(owner)
                || isBoxing(method)
                || method.getReturnType() == void.class
                || !JdkCalls.isImmutable(method.getReturnType())
                || !JdkCalls.isPure(method, arguments)) {
            return null;
        }
        Value simpler = times.simplify(method, arguments);
        return simpler != null ? simpler : invocation(method, arguments);
    }

    /** Returns the call of a method that is known to be pure. */
    @Nullable
    Value invocation(Method method, List<Value> arguments) {
        return expression(nameOf(method), method, arguments, method.getReturnType());
    }

    static String nameOf(Method method) {
        return method.getDeclaringClass().getSimpleName() + '.' + method.getName();
    }

    private @Nullable Value equalStrings(List<Value> strings) {
        long nulls = strings.stream().filter(path::isNull).count();
        return nulls > 0
                ? new Value.Constant(nulls == 2 ? 1 : 0, boolean.class)
                : invocation(method(String.class, "equals", Object.class), strings);
    }

    /** The array is no root, since splitting by a valid pattern cannot fail. Any use of it that is not modelled ends the path. */
    private static @Nullable Value split(List<Value> arguments) {
        if (!(arguments.get(1) instanceof Captured constant
                && constant.object() instanceof String regex
                && Separators.isSimple(regex))) {
            return null;
        }
        Value limit = arguments.size() == 2 ? new Value.Constant(0, int.class) : arguments.get(2);
        return new Expression(
                Expression.SPLIT,
                null,
                List.of(arguments.get(0), new Captured(Pattern.compile(regex)), limit),
                String[].class);
    }

    /** Does the same for the arguments of {@link Pattern#split}. */
    @Nullable
    Value splitByPattern(List<Value> arguments) {
        Value string = arguments.get(1);
        if (!(arguments.get(0) instanceof Captured constant
                && constant.object() instanceof Pattern pattern
                && pattern.flags() == 0
                && string.type() == String.class
                && isOperand(string))) {
            return null;
        }
        List<Value> swapped = new ArrayList<>(arguments);
        swapped.set(0, string);
        swapped.set(1, new Captured(pattern.pattern()));
        return split(swapped);
    }

    /** Returns the array if a value is the length of a split; otherwise null. */
    @Nullable
    Value splitOf(Value length) {
        return splits.get(length);
    }

    /** Returns an operation on the array of a split. */
    private @Nullable Value ofSplit(String name, Class<?> type, Expression split, List<Value> more) {
        String regex = ((Captured) split.operands().get(1)).object().toString();
        List<Value> operands = new ArrayList<>(split.operands());
        if (Separators.isOneCharacter(regex)) {
            operands.set(1, new Value.Constant((int) regex.charAt(regex.length() - 1), int.class));
        }
        operands.addAll(2, more);
        return expression(name, null, operands, type);
    }

    private @Nullable Value ofList(String method, Value list) {
        boolean isCollected = list instanceof Expression result && result.name().equals(Expression.FOLD);
        if (!(isCollected || list instanceof Value.Input)
                || path.shapeOf(list) == null
                || path.findings.isNullable(list)) {
            return null;
        }
        return method.equals("isEmpty")
                ? new Value.Constant(isEmpty(list) ? 1 : 0, boolean.class)
                : method.equals("size") ? size(list) : null;
    }

    /** Returns whether a list of the input or of a fold, which is not null, is empty on this path. */
    boolean isEmpty(Value list) {
        return path.holds(size(list), sign -> sign == 0);
    }

    private Value size(Value list) {
        Expression size = new Expression(Expression.SIZE, null, List.of(list), int.class);
        roots.add(size);
        return size;
    }

    private static boolean isBoxing(Method method) {
        return Primitives.unbox(method.getDeclaringClass()).isPrimitive()
                && (method.getName().endsWith("Value")
                        || (method.getName().equals("valueOf") && method.getParameterTypes()[0].isPrimitive()));
    }

    /** Interprets the {@code +} of strings. */
    @Nullable
    Value concatenation(InvokeDynamicInsnNode call, List<Class<?>> declared, List<Value> arguments) {
        if (!call.bsm.getOwner().equals(Type.getInternalName(StringConcatFactory.class))
                || call.bsmArgs.length == 0
                || !(call.bsmArgs[0] instanceof String recipe)
                || recipe.contains(CONSTANT)) {
            return null;
        }
        String[] literals = recipe.split(ARGUMENT, -1);
        List<Value> parts = new ArrayList<>();
        for (int i = 0; i < literals.length; i++) {
            if (!literals[i].isEmpty()) {
                parts.add(new Captured(literals[i]));
            }
            if (i < arguments.size()) {
                Value text = asString(arguments.get(i), declared.get(i));
                if (text == null) {
                    return null;
                }
                parts.add(text);
            }
        }
        return expression(Expression.CONCAT, null, parts, String.class);
    }

    private @Nullable Value ofBuilder(Method method, List<Value> arguments) {
        List<Value> parts = builders.get(arguments.get(0));
        if (parts == null) {
            return null;
        } else if (method.getName().equals("toString")) {
            return expression(Expression.CONCAT, null, parts, String.class);
        }
        Value text = method.getName().equals("append") && arguments.size() == 2
                ? asString(arguments.get(1), method.getParameterTypes()[0])
                : null;
        if (text == null) {
            return null;
        }
        parts.add(text);
        return arguments.get(0);
    }

    @Nullable
    Value asString(Value value, Class<?> declared) {
        if (declared == char.class
                && value instanceof Expression cast
                && cast.name().equals(Expression.CAST)
                && cast.operands().get(0) instanceof Value.Constant code
                && code.type() == int.class) {
            roots.remove(cast);
            return new Captured(String.valueOf((char) code.number().intValue()));
        } else if (declared.isPrimitive()) {
            return declared == value.type() && declared != byte.class && declared != short.class
                    ? call(method(String.class, "valueOf", declared), List.of(value))
                    : null;
        } else if (value == Value.Special.NULL || (path.shapeOf(value) != null && path.findings.isNullable(value))) {
            return new Captured("null");
        }
        return value.type() == String.class
                ? value
                : call(method(String.class, "valueOf", Object.class), List.of(value));
    }

    /** Returns an operation, or null if it is too large or an operand is not understood. */
    @Nullable
    Value expression(String name, @Nullable Method method, List<Value> operands, Class<?> type) {
        Expression result = new Expression(name, method, operands, type);
        if (result.weight() > MAX_WEIGHT
                || !operands.stream()
                        .skip(
                                name.equals(Expression.COMPONENT)
                                                || (isLookup(method) && lookups.isTable(operands.get(0)))
                                        ? 1
                                        : 0)
                        .allMatch(this::isOperand)) {
            return null;
        }
        operands.forEach(roots::remove);
        roots.add(result);
        return result;
    }

    private static boolean isLookup(@Nullable Method method) {
        return method != null
                && List.of(Collection.class, List.class, Map.class).contains(method.getDeclaringClass());
    }

    private boolean isOperand(Value value) {
        return JdkCalls.isImmutable(value.type())
                && (value instanceof Value.Constant
                        || value instanceof Captured
                        || (path.shapeOf(value) != null && !path.findings.isNullable(value)));
    }

    static Method method(Class<?> owner, String name, Class<?>... parameters) {
        try {
            return owner.getMethod(name, parameters);
        } catch (NoSuchMethodException e) {
            throw new LinkageError("the JDK lacks " + owner.getName() + '.' + name, e);
        }
    }
}
