package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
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
 * Proves from bytecode that a method only calls certain methods of an object, or reads it if it is an array, and lets
 * no other code get it. It follows the object into static methods and lambdas. Confined to one thread.
 */
final class ObjectUses extends BasicInterpreter {
    private static final BasicValue TRACKED = new BasicValue(Type.getType(ObjectUses.class));
    private static final int MAX_DEPTH = 4;

    private final Class<?> owner;
    private final Predicate<AbstractInsnNode> loads;

    /** The local variable of the parameter that is the object, or -1. */
    private final int parameter;

    private final Set<String> methods;
    private final int depth;

    private ObjectUses(
            Class<?> owner, Predicate<AbstractInsnNode> loads, int parameter, Set<String> methods, int depth) {
        super(Opcodes.ASM9);
        this.owner = owner;
        this.loads = loads;
        this.parameter = parameter;
        this.methods = methods;
        this.depth = depth;
    }

    /** Checks the object that some instructions load. */
    static boolean onlyCalls(
            Class<?> owner, MethodNode method, Predicate<AbstractInsnNode> loads, Set<String> methods) {
        return new ObjectUses(owner, loads, -1, methods, 0).accepts(method);
    }

    /** Checks an object that a lambda or method reference captures. */
    static boolean onlyCalls(LambdaTarget lambda, int captured, Set<String> methods) {
        return onlyCalls(lambda, captured, methods, 0);
    }

    private static boolean onlyCalls(LambdaTarget lambda, int captured, Set<String> methods, int depth) {
        return lambda.opcode() == Opcodes.INVOKESTATIC
                ? onlyCalls(
                        lambda.owner(),
                        lambda.name(),
                        lambda.type().toMethodDescriptorString(),
                        captured,
                        methods,
                        depth)
                : captured == 0 && methods.contains(lambda.name());
    }

    private static boolean onlyCalls(
            Class<?> owner, String name, String descriptor, int argument, Set<String> methods, int depth) {
        int local = Arrays.stream(Type.getArgumentTypes(descriptor), 0, argument)
                .mapToInt(Type::getSize)
                .sum();
        return depth < MAX_DEPTH
                && ClassFiles.code(owner, name, descriptor)
                        .filter(new ObjectUses(owner, next -> false, local, methods, depth + 1)::accepts)
                        .isPresent();
    }

    private boolean accepts(MethodNode method) {
        try {
            new Analyzer<>(this).analyze(Type.getInternalName(owner), method);
            return true;
        } catch (AnalyzerException e) {
            return false;
        }
    }

    private static void reject(AbstractInsnNode next, List<? extends BasicValue> operands) throws AnalyzerException {
        if (operands.contains(TRACKED)) {
            throw new AnalyzerException(next, "the object escapes");
        }
    }

    @Override
    public BasicValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
        return local == parameter ? TRACKED : newValue(type);
    }

    @Override
    public BasicValue newOperation(AbstractInsnNode next) throws AnalyzerException {
        return loads.test(next) ? TRACKED : super.newOperation(next);
    }

    @Override
    public BasicValue unaryOperation(AbstractInsnNode next, BasicValue value) throws AnalyzerException {
        reject(next, next.getOpcode() == Opcodes.ARRAYLENGTH ? List.of() : List.of(value));
        return super.unaryOperation(next, value);
    }

    @Override
    public BasicValue binaryOperation(AbstractInsnNode next, BasicValue left, BasicValue right)
            throws AnalyzerException {
        boolean isLoad = next.getOpcode() >= Opcodes.IALOAD && next.getOpcode() <= Opcodes.SALOAD;
        reject(next, isLoad ? List.of() : List.of(left, right));
        return super.binaryOperation(next, left, right);
    }

    @Override
    public BasicValue ternaryOperation(AbstractInsnNode next, BasicValue array, BasicValue index, BasicValue element)
            throws AnalyzerException {
        reject(next, List.of(array, element));
        return super.ternaryOperation(next, array, index, element);
    }

    @Override
    public BasicValue naryOperation(AbstractInsnNode next, List<? extends BasicValue> operands)
            throws AnalyzerException {
        for (int i = 0; i < operands.size(); i++) {
            if (operands.get(i).equals(TRACKED) && !mayTake(next, i)) {
                reject(next, operands);
            }
        }
        return super.naryOperation(next, operands);
    }

    private boolean mayTake(AbstractInsnNode next, int operand) {
        if (next instanceof MethodInsnNode call) {
            return call.getOpcode() == Opcodes.INVOKESTATIC
                    ? onlyCalls(ClassFiles.load(call.owner, owner), call.name, call.desc, operand, methods, depth)
                    : operand == 0 && methods.contains(call.name);
        }
        // A lambda may outlive the method, and run on any thread.
        return methods.equals(JdkCalls.LOOKUPS)
                && next instanceof InvokeDynamicInsnNode call
                && LambdaTarget.of(call, owner)
                        .filter(lambda -> onlyCalls(lambda, operand, methods, depth))
                        .isPresent();
    }

    @Override
    public BasicValue merge(BasicValue one, BasicValue other) {
        return one.equals(TRACKED) || other.equals(TRACKED) ? TRACKED : super.merge(one, other);
    }
}
