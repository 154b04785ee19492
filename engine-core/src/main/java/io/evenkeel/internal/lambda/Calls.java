package io.evenkeel.internal.lambda;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.Value.Captured;
import io.evenkeel.internal.lambda.Value.Choice;
import io.evenkeel.internal.lambda.Value.Closure;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Container;
import io.evenkeel.internal.lambda.Value.Instance;
import io.evenkeel.internal.lambda.Value.Special;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Interprets calls: finds the target, then follows its bytecode or applies what is known about it. Confined to one thread. */
final class Calls {
    private static final MethodType COMPARE = MethodType.methodType(int.class, Object.class, Object.class);
    private static final MethodType SIZE = MethodType.methodType(int.class);
    private static final MethodType GET = MethodType.methodType(Object.class, int.class);

    private static final int MAX_DEPTH = 40;

    /** After so many instructions, only calls that receive rows or captured objects are followed. */
    private static final int SOFT_BUDGET = 5_000;

    /** After so many instructions, the whole function is opaque. */
    private static final int BUDGET = 30_000;

    private record Call(MethodNode code, List<Value> arguments) {}

    final Findings findings;
    final ValueOperations values;
    final LocalObjects objects;
    private final JdkCalls jdk;
    private final AccumulatorCalls accumulators = new AccumulatorCalls();

    /** Null if the analysis does not ask what is read. */
    private final @Nullable ContainerCalls containers;

    private final StreamCalls streams = new StreamCalls(this);

    /** Null unless a path through the function of a {@code flatMap} is traced. */
    private final @Nullable ListTraversal traversal;

    private final Map<Call, Value> results = new HashMap<>();
    private final Set<Call> active = new HashSet<>();
    private int instructions;

    /** @param elements what {@link #elements} returned in the previous pass */
    Calls(Findings findings, Map<Object, Value> elements) {
        this.findings = findings;
        this.objects = new LocalObjects(findings.path != null);
        this.traversal = findings.path == null ? null : findings.path.traversal;
        this.values = new ValueOperations(findings);
        this.jdk = new JdkCalls(findings, values);
        this.containers =
                findings.harmless == null && findings.path == null ? new ContainerCalls(this, elements) : null;
    }

    /** Returns the elements of the collections that the function allocates, by allocation site. */
    Map<Object, Value> elements() {
        return containers == null ? Map.of() : containers.stored();
    }

    /** Charges one instruction to the budget. */
    void step() {
        if (++instructions > BUDGET) {
            throw new IllegalStateException("it is too large");
        }
    }

    /** Interprets an invoke instruction other than a constructor call. The receiver is the first argument. */
    Value invoke(int opcode, Class<?> owner, String name, MethodType type, List<Value> arguments) {
        Method resolved = MethodResolver.resolve(owner, name + type.toMethodDescriptorString());
        if (resolved == null) {
            return findings.unknown("calls " + owner.getSimpleName() + '.' + name, arguments, type.returnType());
        }
        if (owner == List.class
                && (name.equals("getFirst") || name.equals("getLast"))
                && (findings.elementType(arguments.get(0)) != null
                        || JdkCalls.isImmutableCollection(arguments.get(0)))) {
            return endOf(arguments.get(0), name.equals("getLast"));
        }
        if (ClassFiles.isJdk(resolved.getDeclaringClass())) {
            findings.passesOn(arguments);
        }
        Value streamed = containers == null ? null : streams.call(owner, resolved, arguments);
        if (streamed != null) {
            return streamed;
        }
        return opcode == Opcodes.INVOKESTATIC || opcode == Opcodes.INVOKESPECIAL
                ? direct(resolved, arguments)
                : virtual(resolved, arguments);
    }

    /** Interprets the first or last element of a list of the JDK as a call of {@code get}, which fails for the same lists. */
    private Value endOf(Value list, boolean isLast) {
        Value index = findings.captured(0, int.class);
        if (isLast) {
            Value size = invoke(Opcodes.INVOKEINTERFACE, List.class, "size", SIZE, List.of(list));
            ExpressionBuilder expressions = findings.expressions();
            Value last = expressions == null
                    ? null
                    : expressions.binary(Opcodes.ISUB, size, new Value.Constant(1, int.class));
            index = last != null ? last : values.compute(int.class, size);
        }
        return invoke(Opcodes.INVOKEINTERFACE, List.class, "get", GET, List.of(list, index));
    }

    /** Interprets the call of a function of a functional interface. */
    Value apply(Class<?> type, Value function, List<Value> arguments) {
        List<Value> all = new ArrayList<>(List.of(function));
        all.addAll(arguments);
        return virtual(MethodResolver.functionalMethod(type), all);
    }

    /** Interprets a call that is dispatched on the class of its first argument. */
    Value virtual(Method resolved, List<Value> arguments) {
        step();
        Value receiver = arguments.get(0);
        findings.dereference(receiver);
        Value model = resolved.getName().equals("compare") && arguments.size() == 3
                ? ComparatorCalls.replacement(arguments, values)
                : null;
        if (model != null) {
            return invoke(
                    Opcodes.INVOKEINTERFACE, Comparator.class, "compare", COMPARE, withReceiver(model, arguments));
        } else if (receiver instanceof Choice choice) {
            return findings.possibly(
                    arguments,
                    () -> values.each(choice, alternative -> virtual(resolved, withReceiver(alternative, arguments))));
        } else if (receiver instanceof Captured function && function.object() instanceof FunctionUse<?, ?> use) {
            return virtual(resolved, withReceiver(new Captured(use.function()), arguments)); // as in tasks
        } else if (receiver == Special.NULL) {
            return values.compute(resolved.getReturnType()); // throws before it reads anything
        } else if (receiver instanceof Closure closure && closure.method().equals(MethodResolver.signature(resolved))) {
            Value result = lambda(closure.target(), closure.captured(), arguments.subList(1, arguments.size()));
            return values.convert(result, resolved.getReturnType());
        }
        Method target = null;
        if ((resolved.getModifiers() & (Modifier.PRIVATE | Modifier.FINAL)) != 0
                || Modifier.isFinal(resolved.getDeclaringClass().getModifiers())) {
            target = resolved;
        } else if (hasExactClass(receiver) || findings.isBean(receiver)) {
            target = MethodResolver.select(receiver.type(), resolved);
        }
        if (target == null) {
            Value modelled = modelled(resolved, arguments);
            modelled = modelled != null ? modelled : onPossibleSubclass(resolved, arguments);
            return modelled != null ? modelled : jdk.onUnknownReceiver(resolved, arguments);
        } else if (receiver instanceof Captured function && target.getDeclaringClass() == function.type()) {
            List<Value> rest = arguments.subList(1, arguments.size());
            Optional<SerializedLambda> lambda = SerializedLambdas.of(function.object());
            if (lambda.isPresent()) {
                return values.convert(lambda(lambda.get(), function.type(), rest), target.getReturnType());
            }
            if (function.object() instanceof RecordField getter
                    && resolved.getName().equals("apply")) {
                return new Fields(findings, values, objects).get(rest.get(0), getter);
            }
            if (function.object() instanceof OwnedState) {
                return objects.adopt(rest.get(0), findings);
            }
            Optional<Value> known = resolved.getName().equals("apply")
                    ? EngineFunctions.apply(function.object(), rest.get(0), findings, values)
                    : Optional.empty();
            if (known.isPresent()) {
                return known.get();
            }
        }
        return direct(target, arguments);
    }

    /**
     * Finds what a method of an input bean reads if the bean has exactly its declared class. Nothing else is proven, because a
     * subclass may override the method. Returns null if it is no such call, or has arguments, which an override could read.
     */
    private @Nullable Value onPossibleSubclass(Method resolved, List<Value> arguments) {
        Value bean = arguments.get(0);
        Method target = containers != null
                        && arguments.size() == 1
                        && bean instanceof Value.Input
                        && RecordShape.isBean(bean.type())
                ? MethodResolver.select(bean.type(), resolved)
                : null;
        if (target == null || ClassFiles.isJdk(target.getDeclaringClass())) {
            return null;
        }
        String name = resolved.getDeclaringClass().getSimpleName() + '.' + resolved.getName();
        findings.unknown("calls " + name, List.of(), resolved.getReturnType());
        findings.read(bean, PartsRead.of(PartsRead.exactClass(bean.type()), PartsRead.ALL));
        return values.orOther(findings.possibly(arguments, () -> direct(target, arguments)), resolved.getReturnType());
    }

    private static List<Value> withReceiver(Value receiver, List<Value> arguments) {
        List<Value> replaced = new ArrayList<>(arguments);
        replaced.set(0, receiver);
        return replaced;
    }

    private @Nullable Value modelled(Method method, List<Value> arguments) {
        Value known = ComparatorCalls.call(method, arguments, values);
        known = known != null || traversal == null ? known : traversal.call(this, method, arguments);
        known = known != null || findings.path == null ? known : findings.path.unrolled.call(this, method, arguments);
        if (known != null) {
            return known;
        }
        return containers == null ? findings.modelled(method, arguments) : containers.call(method, arguments);
    }

    private static boolean hasExactClass(Value value) {
        Class<?> type = value.type();
        return value instanceof Captured
                || value instanceof Instance
                || (value instanceof Container container && container.site() != null)
                || (Modifier.isFinal(type.getModifiers()) && !type.isArray())
                || ConstantClasses.isValue(type);
    }

    private Value lambda(SerializedLambda lambda, Class<?> context, List<Value> passed) {
        LambdaTarget target = LambdaTarget.of(lambda, context);
        findings.calls(lambda);
        List<Value> captured = new ArrayList<>();
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            captured.add(findings.captured(lambda.getCapturedArg(i), target.operand(i)));
        }
        return lambda(target, captured, passed);
    }

    /** Does what the class generated for a lambda does: adapts the arguments and calls the implementation. */
    private Value lambda(LambdaTarget target, List<Value> captured, List<Value> passed) {
        List<Value> arguments = new ArrayList<>(captured);
        for (int i = 0; i < passed.size(); i++) {
            Value argument = values.convert(passed.get(i), target.instantiated().parameterType(i));
            arguments.add(values.convert(argument, target.operand(arguments.size())));
        }
        return target.isConstructor()
                ? construct(target.owner(), target.type(), arguments, target)
                : invoke(target.opcode(), target.owner(), target.name(), target.type(), arguments);
    }

    /**
     * Interprets the creation of a lambda. Unknown code may call it later with any arguments and read all of its result,
     * but reaches the captured values only through its body.
     */
    private Value closure(LambdaTarget target, Class<?> type, String method, List<Value> operands) {
        BeanPaths.require(findings.beans == null);
        boolean isTraced = findings.expressions() != null; // a trace ends before any unknown code
        if (!isTraced && (findings.path != null || !operands.stream().allMatch(Calls::isShareable))) {
            findings.unknown("creates a lambda", List.of(), type);
        }
        List<Value> captured = new ArrayList<>();
        for (Value operand : operands) {
            Class<?> declared = target.operand(captured.size());
            captured.add(declared.isPrimitive() ? values.convert(operand, declared) : operand);
        }
        if (!isTraced
                && captured.stream()
                        .anyMatch(value -> !value.reads(PartsRead.ALL).equals(PartsRead.NOTHING))) {
            List<Value> unknown = target.instantiated().parameterList().stream()
                    .<Value>map(Computed::new)
                    .toList();
            findings.consume(lambda(target, captured, unknown));
        }
        return new Closure(type, method, target, captured);
    }

    /** Returns whether a lambda that captures a value has no state of its own that its calls could change. */
    private static boolean isShareable(Value value) {
        return value instanceof Value.Input
                || JdkCalls.isImmutable(value.type())
                || (value instanceof Value.OptionalOf optional && isShareable(optional.value()));
    }

    /** Returns the object that a constructor builds at an allocation site. */
    Value construct(Class<?> type, MethodType constructor, List<Value> arguments, Object site) {
        if (ClassFiles.isJdk(type)) {
            findings.passesOn(arguments);
        }
        Value modelled = containers != null
                ? containers.construct(type, constructor, arguments, site)
                : findings.path == null ? null : ComparisonCalls.construct(type, arguments);
        modelled = modelled != null || traversal == null ? modelled : traversal.construct(type, arguments);
        EmptyLists lists = findings.path == null ? null : findings.path.emptyLists;
        modelled = modelled != null || lists == null ? modelled : lists.construct(type, arguments);
        ExpressionBuilder expressions = findings.expressions();
        modelled = modelled != null || expressions == null ? modelled : expressions.construct(type, arguments);
        if (modelled != null) {
            return modelled;
        }
        initializeClass(type);
        if (RecordShape.isPlain(type) && RecordShape.of(type).isCanonical(constructor.toMethodDescriptorString())) {
            return values.struct(type, arguments);
        }
        Value object = new Instance(type, true);
        if (findings.path != null
                ? findings.path.tracksObjects()
                : findings.beans != null && findings.beans.isOnPath() && RecordShape.isPlainBean(type)) {
            objects.allocate(object);
        }
        List<Value> all = new ArrayList<>(List.of(object));
        all.addAll(arguments);
        initialize(type, constructor, all);
        return object;
    }

    /** Runs a constructor of {@code owner} on its first argument. */
    void initialize(Class<?> owner, MethodType constructor, List<Value> arguments) {
        if (findings.harmless != null && ClassFiles.isJdk(owner) && Throwable.class.isAssignableFrom(owner)) {
            return; // as a handler wraps an interrupt
        } else if (ClassFiles.isJdk(owner)) {
            jdk.initialize(owner, arguments);
        } else {
            follow(owner, "<init>", constructor, arguments);
        }
    }

    Value dynamic(InvokeDynamicInsnNode call, Class<?> context, Class<?> result, List<Value> arguments) {
        if (findings.harmless != null) {
            findings.harmless.passes(arguments);
        }
        findings.passesOn(arguments);
        ExpressionBuilder expressions = findings.expressions();
        Value joined = expressions == null
                ? null
                : expressions.concatenation(
                        call, ClassFiles.methodType(call.desc, context).parameterList(), arguments);
        if (joined != null) {
            return joined;
        }
        return LambdaTarget.of(call, context)
                .map(target -> closure(target, result, call.name + call.bsmArgs[0], arguments))
                .orElseGet(() -> jdk.dynamic(call, context, result, arguments));
    }

    private Value direct(Method target, List<Value> arguments) {
        Value modelled = accumulators.call(this, target, arguments);
        modelled = modelled != null ? modelled : modelled(target, arguments);
        modelled = modelled != null ? modelled : jdk.ofEnum(target, arguments);
        modelled = modelled != null ? modelled : RowConversionCalls.call(this, target, arguments);
        if (modelled != null) {
            return modelled;
        } else if (ClassFiles.isJdk(target.getDeclaringClass())) {
            Value ofOptional = findings.path == null
                    ? OptionalCalls.call(this, target, arguments)
                    : OptionalCalls.onPath(this, findings.path, target, arguments);
            return ofOptional != null ? ofOptional : jdk.call(target, arguments);
        } else if (target.getDeclaringClass() == Broadcast.class
                && target.getName().equals("value")
                && arguments.get(0) instanceof Captured handle
                && handle.object() instanceof Broadcast<?> broadcast) {
            return valueOf(broadcast);
        } else if (ConstantClasses.isRowOrSchema(target.getDeclaringClass())) {
            return RowCalls.call(target, arguments, findings, values);
        } else if (EngineFunctions.walksObjects(target)) {
            return findings.unknown("copies or hashes a mutable value", arguments, target.getReturnType());
        } else if (Modifier.isSynchronized(target.getModifiers())) {
            findings.impure("takes a lock");
        }
        if (Modifier.isStatic(target.getModifiers()) && !target.isSynthetic()) {
            initializeClass(target.getDeclaringClass()); // the class of a lambda's body is initialised already
        }
        MethodType type = MethodType.methodType(target.getReturnType(), target.getParameterTypes());
        return follow(target.getDeclaringClass(), target.getName(), type, arguments);
    }

    private Value valueOf(Broadcast<?> broadcast) {
        boolean isTable = ConstantLookups.holdsTable(broadcast);
        ExpressionBuilder expressions = findings.expressions();
        if (isTable && expressions != null) {
            return expressions.lookups.fetch(broadcast);
        }
        findings.readsBroadcast();
        return isTable ? JdkCalls.IMMUTABLE_COLLECTION : Computed.UNKNOWN;
    }

    /** A call that may be the first use of a class is not skipped, since the static initialiser can throw. */
    private void initializeClass(Class<?> type) {
        for (Class<?> at = type; at != null; at = at.getSuperclass()) {
            if (ClassFiles.code(at, "<clinit>", "()V").isPresent()
                    && (findings.path == null || !findings.path.isInitialized(at))) {
                findings.mayThrow();
            }
        }
    }

    @CanIgnoreReturnValue
    private Value follow(Class<?> owner, String name, MethodType type, List<Value> arguments) {
        Optional<Call> found = PatternMatching.loweredCode(owner, name, type.toMethodDescriptorString())
                .map(code -> new Call(code, List.copyOf(arguments)));
        Value known = found.map(results::get).orElse(null);
        if (known != null) {
            return known;
        }
        boolean isWorthwhile = ((findings.isPure() || findings.beans != null) && instructions < SOFT_BUDGET)
                || arguments.stream().anyMatch(Calls::mayLeadToColumns);
        if (found.isEmpty() || !isWorthwhile || active.size() >= MAX_DEPTH || !active.add(found.get())) {
            return findings.unknown("calls " + owner.getSimpleName() + '.' + name, arguments, type.returnType());
        }
        Value result = new MethodInterpreter(this, owner, type.returnType(), arguments)
                .run(found.get().code());
        active.remove(found.get());
        // On a path, equal abstract arguments may take different branches. Equal beans may have different fields.
        if (findings.path == null && findings.beans == null) {
            results.put(found.get(), result);
        }
        return result;
    }

    private static boolean mayLeadToColumns(Value value) {
        if (value instanceof Container container) {
            return container.holdsRows();
        }
        return !(value instanceof Computed || value instanceof Instance || JdkCalls.isImmutable(value.type()));
    }
}
