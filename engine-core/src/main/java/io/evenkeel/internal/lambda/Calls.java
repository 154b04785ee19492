package io.evenkeel.internal.lambda;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.Value.Captured;
import io.evenkeel.internal.lambda.Value.Choice;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Instance;
import io.evenkeel.internal.lambda.Value.Special;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Interprets calls: finds the target, then follows its bytecode or applies what is known about it. Confined to one thread. */
final class Calls {

    private static final int MAX_DEPTH = 40;

    /** After so many instructions, only calls that receive rows or captured objects are followed. */
    private static final int SOFT_BUDGET = 5_000;

    /** After so many instructions, the whole function is opaque. */
    private static final int BUDGET = 30_000;

    private record Call(MethodNode code, List<Value> arguments) {}

    final Findings findings;
    final ValueOperations values;
    private final JdkCalls jdk;
    private final Map<Call, Value> results = new HashMap<>();
    private final Set<Call> active = new HashSet<>();
    private int instructions;

    Calls(Findings findings) {
        this.findings = findings;
        this.values = new ValueOperations(findings);
        this.jdk = new JdkCalls(findings, values);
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
        return opcode == Opcodes.INVOKESTATIC || opcode == Opcodes.INVOKESPECIAL
                ? direct(resolved, arguments)
                : virtual(resolved, arguments);
    }

    /** Interprets a call that is dispatched on the class of its first argument. */
    Value virtual(Method resolved, List<Value> arguments) {
        step();
        Value receiver = arguments.get(0);
        findings.dereference(receiver);
        if (receiver instanceof Choice choice) {
            return values.each(choice, alternative -> {
                List<Value> narrowed = new ArrayList<>(arguments);
                narrowed.set(0, alternative);
                return virtual(resolved, narrowed);
            });
        } else if (receiver == Special.NULL) {
            return values.compute(resolved.getReturnType()); // throws before it reads anything
        }
        Method target = null;
        if ((resolved.getModifiers() & (Modifier.PRIVATE | Modifier.FINAL)) != 0
                || Modifier.isFinal(resolved.getDeclaringClass().getModifiers())) {
            target = resolved;
        } else if (hasExactClass(receiver) || findings.isBean(receiver)) {
            target = MethodResolver.select(receiver.type(), resolved);
        }
        if (target == null) {
            Value modelled = findings.modelled(resolved, arguments);
            return modelled != null ? modelled : jdk.onUnknownReceiver(resolved, arguments);
        } else if (receiver instanceof Captured function && target.getDeclaringClass() == function.type()) {
            List<Value> rest = arguments.subList(1, arguments.size());
            Optional<SerializedLambda> lambda = SerializedLambdas.of(function.object());
            if (lambda.isPresent()) {
                return values.convert(lambda(lambda.get(), function.type(), rest), target.getReturnType());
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

    private static boolean hasExactClass(Value value) {
        Class<?> type = value.type();
        return value instanceof Captured
                || value instanceof Instance
                || (Modifier.isFinal(type.getModifiers()) && !type.isArray())
                || ConstantClasses.isValue(type);
    }

    /** Does what the class generated for a lambda does: adapts the arguments and calls the implementation. */
    private Value lambda(SerializedLambda lambda, Class<?> context, List<Value> passed) {
        Class<?> owner = ClassFiles.load(lambda.getImplClass(), context);
        MethodType type = ClassFiles.methodType(lambda.getImplMethodSignature(), context);
        MethodType instantiated = ClassFiles.methodType(lambda.getInstantiatedMethodType(), context);
        int kind = lambda.getImplMethodKind();
        boolean hasReceiver =
                kind != MethodHandleInfo.REF_invokeStatic && kind != MethodHandleInfo.REF_newInvokeSpecial;
        MethodType expected = hasReceiver ? type.insertParameterTypes(0, owner) : type;
        List<Value> arguments = new ArrayList<>();
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            arguments.add(findings.captured(lambda.getCapturedArg(i), expected.parameterType(i)));
        }
        for (int i = 0; i < passed.size(); i++) {
            Value argument = values.convert(passed.get(i), instantiated.parameterType(i));
            arguments.add(values.convert(argument, expected.parameterType(arguments.size())));
        }
        if (kind == MethodHandleInfo.REF_newInvokeSpecial) {
            return construct(owner, type, arguments);
        }
        int opcode = switch (kind) {
            case MethodHandleInfo.REF_invokeStatic -> Opcodes.INVOKESTATIC;
            case MethodHandleInfo.REF_invokeSpecial -> Opcodes.INVOKESPECIAL;
            default -> Opcodes.INVOKEVIRTUAL;
        };
        return invoke(opcode, owner, lambda.getImplMethodName(), type, arguments);
    }

    /** Returns the object that a constructor builds. */
    Value construct(Class<?> type, MethodType constructor, List<Value> arguments) {
        Value constant = findings.path == null ? null : ComparisonCalls.construct(type, arguments);
        if (constant != null) {
            return constant;
        }
        initializeClass(type);
        if (RecordShape.isPlain(type) && RecordShape.of(type).isCanonical(constructor.toMethodDescriptorString())) {
            return values.struct(type, arguments);
        }
        Value object = new Instance(type, true);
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
        return jdk.dynamic(call, context, result, arguments);
    }

    private Value direct(Method target, List<Value> arguments) {
        Value modelled = findings.modelled(target, arguments);
        if (modelled != null) {
            return modelled;
        } else if (ClassFiles.isJdk(target.getDeclaringClass())) {
            return jdk.call(target, arguments);
        } else if (ConstantClasses.isRowOrSchema(target.getDeclaringClass())) {
            return EngineFunctions.onRow(target, arguments, findings, values);
        } else if (EngineFunctions.isDeepCopy(target)) {
            return findings.unknown("copies a mutable value", arguments, target.getReturnType());
        } else if (Modifier.isSynchronized(target.getModifiers())) {
            findings.impure("takes a lock");
        }
        if (Modifier.isStatic(target.getModifiers()) && !target.isSynthetic()) {
            initializeClass(target.getDeclaringClass()); // the class of a lambda's body is initialised already
        }
        MethodType type = MethodType.methodType(target.getReturnType(), target.getParameterTypes());
        return follow(target.getDeclaringClass(), target.getName(), type, arguments);
    }

    /** A call that may be the first use of a class is not skipped, since the static initialiser can throw. */
    private void initializeClass(Class<?> type) {
        for (Class<?> at = type; at != null; at = at.getSuperclass()) {
            if (ClassFiles.code(at, "<clinit>", "()V").isPresent()) {
                findings.mayThrow();
            }
        }
    }

    @CanIgnoreReturnValue
    private Value follow(Class<?> owner, String name, MethodType type, List<Value> arguments) {
        Optional<Call> found = ClassFiles.code(owner, name, type.toMethodDescriptorString())
                .map(code -> new Call(code, List.copyOf(arguments)));
        Value known = found.map(results::get).orElse(null);
        if (known != null) {
            return known;
        }
        boolean isWorthwhile = (findings.isPure() && instructions < SOFT_BUDGET)
                || arguments.stream().anyMatch(Calls::mayLeadToColumns);
        if (found.isEmpty() || !isWorthwhile || active.size() >= MAX_DEPTH || !active.add(found.get())) {
            return findings.unknown("calls " + owner.getSimpleName() + '.' + name, arguments, type.returnType());
        }
        Value result = new MethodInterpreter(this, owner, type.returnType(), arguments)
                .run(found.get().code());
        active.remove(found.get());
        if (findings.path == null) { // on a path, equal abstract arguments may take different branches
            results.put(found.get(), result);
        }
        return result;
    }

    private static boolean mayLeadToColumns(Value value) {
        return !(value instanceof Computed || value instanceof Instance || JdkCalls.isImmutable(value.type()));
    }
}
