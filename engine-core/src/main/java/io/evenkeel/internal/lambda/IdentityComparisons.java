package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds out whether a function can tell an object from an equal one by {@code ==}, as in a test for a sentinel. Vectors
 * hold copies, and cached loops hold another task's captured objects, so the stage of such a function passes objects.
 *
 * <p>Unlike {@link LambdaAnalyzer}, it goes on through impure code and through lambdas that are passed to unknown code.
 * A virtual call reaches each class that the function creates, holds or finds in a constant (rapid type analysis).
 * It stays within the {@link ApplicationClasses}. Thread-safe.
 */
public final class IdentityComparisons {
    /** Bounds the search in a jar that also contains libraries. The nearest methods come first. */
    private static final int MAX_METHODS = 300;

    /** The methods that the engine or the JDK may call on an object. */
    private static final Set<String> CALLBACKS = Set.of(
            "apply", "applyAsInt", "applyAsLong", "applyAsDouble", "test", "accept", "iterator", "hasNext", "next");

    /** By the class of a function, and the names of the classes that it holds. */
    private static final ClassValue<Map<Set<String>, Boolean>> FOUND = new ClassValue<>() {
        @Override
        protected Map<Set<String>, Boolean> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private record Code(Class<?> owner, MethodNode method) {}

    private final Class<?> start;
    private final Deque<Code> open = new ArrayDeque<>();
    private final Set<MethodNode> seen = new HashSet<>();
    private final Set<Class<?>> receivers = new LinkedHashSet<>();
    private final Set<String> called = new HashSet<>();

    /** The lambdas in constants, each with its class, by the name of their interface method. */
    private final Map<String, Map<InvokeDynamicInsnNode, Class<?>>> uncalledLambdas = new HashMap<>();

    private IdentityComparisons(Class<?> start) {
        this.start = start;
    }

    /** Returns whether {@link #areIn} examines an object. Comparator classes use {@code ==} as a shortcut. */
    public static boolean isUserFunction(Object part) {
        return !ApplicationClasses.isEngineOrJdk(part.getClass())
                && (part.getClass().isHidden() || (LambdaAnalyzer.isFunction(part) && !(part instanceof Comparator)));
    }

    /** Returns whether an object is a user's function that compares identities, itself or in what it captures. */
    public static boolean areIn(Object part) {
        Class<?> type = part.getClass();
        if (!isUserFunction(part)) {
            return false;
        }
        Set<Class<?>> held = ApplicationClasses.heldBy(part);
        Set<String> names = new HashSet<>();
        held.forEach(each -> names.add(each.getName()));
        return FOUND.get(type).computeIfAbsent(names, unknown -> new IdentityComparisons(type).search(part, held));
    }

    private boolean search(Object function, Set<Class<?>> held) {
        SerializedLambdas.of(function)
                .ifPresent(lambda -> addCall(
                        lambda.getImplClass(), lambda.getImplMethodName(), lambda.getImplMethodSignature(), start));
        for (Class<?> type : held) {
            addReceiver(type);
            if (Enum.class.isAssignableFrom(type)) {
                addConstants(type, type.descriptorString());
            }
        }
        for (int left = MAX_METHODS; left > 0 && !open.isEmpty(); left--) {
            if (visit(open.remove())) {
                return true;
            }
        }
        return false;
    }

    private boolean visit(Code code) {
        boolean compares = false;
        for (AbstractInsnNode next : code.method().instructions) {
            compares |= ComparedOperands.isComparison(next);
            if (next instanceof MethodInsnNode call) {
                addCall(call.owner, call.name, call.desc, code.owner());
            } else if (next instanceof InvokeDynamicInsnNode site) {
                addLambda(site, code.owner());
            } else if (next instanceof FieldInsnNode field && next.getOpcode() == Opcodes.GETSTATIC) {
                load(field.owner, code.owner()).ifPresent(owner -> addConstants(owner, field.desc));
            }
        }
        return compares && new ComparedOperands(code.owner()).includeValues(code.method());
    }

    /** Returns a class if it belongs to the application. */
    private Optional<Class<?>> load(String name, Class<?> context) {
        try {
            Class<?> type = name.startsWith("java/") ? Object.class : ClassFiles.load(name, context);
            return ApplicationClasses.includes(type, start) ? Optional.of(type) : Optional.empty();
        } catch (TypeNotPresentException | LinkageError e) {
            return Optional.empty(); // the function cannot run that code either
        }
    }

    private void addCall(String owner, String name, String descriptor, Class<?> context) {
        Optional<Class<?>> type = load(owner, context);
        if (name.equals("<init>")) {
            type.ifPresent(this::addReceiver);
        } else if (called.add(name)) {
            receivers.forEach(this::addCalledMethods);
            uncalledLambdas.getOrDefault(name, Map.of()).forEach(this::addLambda);
        }
        try {
            type.flatMap(declared -> ClassFiles.implementor(declared, name, descriptor))
                    .ifPresent(at -> ClassFiles.code(at, name, descriptor).ifPresent(method -> add(at, method)));
        } catch (LinkageError ignored) {
            // One of its methods names a missing class, so default methods cannot be listed.
        }
    }

    private void addLambda(InvokeDynamicInsnNode site, Class<?> context) {
        if (site.bsmArgs.length > 1 && site.bsmArgs[1] instanceof Handle body) {
            addCall(body.getOwner(), body.getName(), body.getDesc(), context);
        }
    }

    /** Adds what the static initialisers of a class and its supertypes create, for a field of some type. */
    private void addConstants(@Nullable Class<?> owner, String fieldType) {
        if (owner == null || !ApplicationClasses.includes(owner, start)) {
            return;
        }
        for (AbstractInsnNode next : ClassFiles.code(owner, "<clinit>", "()V")
                .map(method -> method.instructions)
                .orElseGet(InsnList::new)) {
            if (next instanceof MethodInsnNode call && call.name.equals("<init>")) {
                load(call.owner, owner).ifPresent(this::addReceiver);
            } else if (next instanceof InvokeDynamicInsnNode site) {
                if (called.contains(site.name) || site.desc.endsWith(')' + fieldType)) {
                    addLambda(site, owner);
                } else {
                    uncalledLambdas
                            .computeIfAbsent(site.name, name -> new LinkedHashMap<>())
                            .put(site, owner);
                }
            }
        }
        addConstants(owner.getSuperclass(), fieldType);
        for (Class<?> implemented : owner.getInterfaces()) {
            addConstants(implemented, fieldType);
        }
    }

    private void addReceiver(Class<?> type) {
        if (receivers.add(type)) {
            addCalledMethods(type);
        }
    }

    private void add(Class<?> owner, MethodNode method) {
        // There, a test for the same object is only a shortcut.
        boolean isEquals = method.name.equals("equals") && method.desc.equals("(Ljava/lang/Object;)Z");
        if (!isEquals && seen.add(method)) {
            open.add(new Code(owner, method));
        }
    }

    private void addCalledMethods(Class<?> type) {
        for (Class<?> owner = type;
                owner != null && !ApplicationClasses.isEngineOrJdk(owner);
                owner = owner.getSuperclass()) {
            for (MethodNode method : ClassFiles.allCode(owner)) {
                if ((called.contains(method.name) || CALLBACKS.contains(method.name))
                        && !Modifier.isStatic(method.access)) {
                    add(owner, method);
                }
            }
        }
    }
}
