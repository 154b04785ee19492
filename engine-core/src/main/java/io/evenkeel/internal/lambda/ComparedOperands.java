package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;

/** Infers the declared types of the operands of a method's {@code ==} and {@code !=}. Confined to one thread. */
final class ComparedOperands extends BasicInterpreter {
    private final Class<?> owner;
    private boolean found;

    ComparedOperands(Class<?> owner) {
        super(Opcodes.ASM9);
        this.owner = owner;
    }

    static boolean isComparison(AbstractInsnNode next) {
        return next.getOpcode() == Opcodes.IF_ACMPEQ || next.getOpcode() == Opcodes.IF_ACMPNE;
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
