package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;

/**
 * Finds out whether a function can tell an object from an equal one by {@code ==}, as in a test for a sentinel. Vectors
 * hold copies, and cached loops hold another task's captured objects, so the stage of such a function passes objects.
 *
 * <p>Unlike {@link LambdaAnalyzer}, it goes on through impure code and through lambdas that are passed to unknown code.
 * It stays within the application: the function's jar or directory, and the packages of its organisation. Thread-safe.
 */
public final class IdentityComparisons {
    /** Bounds the search in a jar that also contains libraries. The nearest methods come first. */
    private static final int MAX_METHODS = 300;

    /** By the class of a function or of a captured object; null until it is known. */
    private static final ClassValue<AtomicReference<@Nullable Boolean>> FOUND = new ClassValue<>() {
        @Override
        protected AtomicReference<@Nullable Boolean> computeValue(Class<?> type) {
            return new AtomicReference<>();
        }
    };

    private record Code(Class<?> owner, MethodNode method) {}

    private final Class<?> start;
    private final Deque<Code> open = new ArrayDeque<>();
    private final Set<MethodNode> seen = new HashSet<>();

    private IdentityComparisons(Class<?> start) {
        this.start = start;
    }

    /** Returns whether an object is a user's function that compares identities, itself or in what it captures. */
    public static boolean areIn(Object part) {
        Class<?> type = part.getClass();
        boolean isFunction = type.isHidden() || (LambdaAnalyzer.isFunction(part) && !(part instanceof Comparator));
        if (!isFunction || isEngineOrJdk(type)) {
            return false;
        }
        SerializedLambda lambda = SerializedLambdas.of(part).orElse(null);
        for (int i = 0; lambda != null && i < lambda.getCapturedArgCount(); i++) {
            Object held = lambda.getCapturedArg(i);
            if (held != null
                    && !held.getClass().isHidden()
                    && isOfApplication(held.getClass(), type)
                    && areIn(held.getClass(), null)) {
                return true;
            }
        }
        return areIn(type, lambda);
    }

    private static boolean areIn(Class<?> type, @Nullable SerializedLambda lambda) {
        Boolean found = FOUND.get(type).get();
        if (found == null) {
            found = new IdentityComparisons(type).search(lambda);
            FOUND.get(type).set(found);
        }
        return found;
    }

    private boolean search(@Nullable SerializedLambda lambda) {
        if (lambda != null) {
            add(lambda.getImplClass(), lambda.getImplMethodName(), lambda.getImplMethodSignature(), start);
        } else {
            addAll(start);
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
            compares |= isComparison(next);
            if (next instanceof MethodInsnNode call) {
                add(call.owner, call.name, call.desc, code.owner());
            } else if (next instanceof InvokeDynamicInsnNode site
                    && site.bsmArgs.length > 1
                    && site.bsmArgs[1] instanceof Handle body) {
                add(body.getOwner(), body.getName(), body.getDesc(), code.owner());
            }
        }
        return compares && new Operands(code.owner()).includeValues(code.method());
    }

    private static boolean isComparison(AbstractInsnNode next) {
        return next.getOpcode() == Opcodes.IF_ACMPEQ || next.getOpcode() == Opcodes.IF_ACMPNE;
    }

    private void add(String owner, String name, String descriptor, Class<?> context) {
        try {
            Class<?> type = owner.startsWith("java/") ? Object.class : ClassFiles.load(owner, context);
            if (!isOfApplication(type, start)) {
                return;
            } else if (type.isAnonymousClass()) {
                addAll(type); // like a lambda, it may be called by unknown code
            }
            ClassFiles.implementor(type, name, descriptor)
                    .ifPresent(at -> ClassFiles.code(at, name, descriptor).ifPresent(method -> add(at, method)));
        } catch (TypeNotPresentException | LinkageError ignored) {
            // The function cannot run that code either.
        }
    }

    private void add(Class<?> owner, MethodNode method) {
        // There, a test for the same object is only a shortcut.
        boolean isEquals = method.name.equals("equals") && method.desc.equals("(Ljava/lang/Object;)Z");
        if (!isEquals && seen.add(method)) {
            open.add(new Code(owner, method));
        }
    }

    private void addAll(Class<?> type) {
        for (Class<?> owner = type; owner != null && !isEngineOrJdk(owner); owner = owner.getSuperclass()) {
            for (MethodNode method : ClassFiles.allCode(owner)) {
                add(owner, method);
            }
        }
    }

    private static boolean isOfApplication(Class<?> type, Class<?> function) {
        return !isEngineOrJdk(type)
                && (haveOneSource(type, function) || organisation(type).equals(organisation(function)));
    }

    private static boolean isEngineOrJdk(Class<?> type) {
        return ClassFiles.isJdk(type)
                || (type.getName().startsWith("io.evenkeel.") && haveOneSource(type, IdentityComparisons.class));
    }

    private static boolean haveOneSource(Class<?> one, Class<?> other) {
        return one.getProtectionDomain().equals(other.getProtectionDomain());
    }

    /** Returns the first two names of the package, such as {@code com.example}. */
    private static String organisation(Class<?> type) {
        String name = type.getPackageName();
        int end = name.indexOf('.', name.indexOf('.') + 1);
        return end < 0 ? name : name.substring(0, end);
    }

    /** Infers the declared types of the operands of a method's comparisons. */
    private static final class Operands extends BasicInterpreter {
        private final Class<?> owner;
        private boolean found;

        Operands(Class<?> owner) {
            super(Opcodes.ASM9);
            this.owner = owner;
        }

        /** Returns whether any comparison is of objects of which there can be copies. */
        boolean includeValues(MethodNode method) {
            try {
                new Analyzer<>(this).analyze(Type.getInternalName(owner), method);
                return found;
            } catch (AnalyzerException | LinkageError e) {
                return true;
            }
        }

        @Override
        public BasicValue newValue(@Nullable Type type) {
            return type != null && type.getSort() >= Type.ARRAY ? new BasicValue(type) : super.newValue(type);
        }

        @Override
        public BasicValue binaryOperation(AbstractInsnNode next, BasicValue left, BasicValue right)
                throws AnalyzerException {
            found |= isComparison(next) && !isUnique(left.getType()) && !isUnique(right.getType());
            return next.getOpcode() == Opcodes.AALOAD && left.getType().getSort() == Type.ARRAY
                    ? newValue(Type.getType(left.getType().getDescriptor().substring(1)))
                    : super.binaryOperation(next, left, right);
        }

        private boolean isUnique(Type type) {
            if (type.equals(NULL_TYPE)) {
                return true;
            }
            Class<?> loaded = ClassFiles.load(type, owner);
            return Enum.class.isAssignableFrom(loaded) || loaded == Class.class;
        }

        @Override
        public BasicValue merge(BasicValue one, BasicValue other) {
            if (one.equals(other) || !one.isReference() || !other.isReference()) {
                return super.merge(one, other);
            } else if (one.getType().equals(NULL_TYPE)) {
                return other;
            }
            return other.getType().equals(NULL_TYPE) ? one : BasicValue.REFERENCE_VALUE;
        }
    }
}
