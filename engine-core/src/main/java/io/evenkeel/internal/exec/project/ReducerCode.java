package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.exec.project.VectorProgram.Instruction;
import java.util.List;
import java.util.function.LongBinaryOperator;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Generates the class of a {@link WordReducer}. Each node of the function's decision tree becomes a static method with
 * the parameters of {@link WordReducer#reduce}, and each register a local variable. The operations are in constant
 * fields, so the JIT inlines them. Confined to one thread.
 */
final class ReducerCode {
    /** The node of a path that is left to the function. */
    static final int UNKNOWN = -1;

    private static final String SUPERCLASS = Type.getInternalName(WordReducer.class);
    private static final String NAME = SUPERCLASS + "$Of";
    private static final String REDUCE = "([JI[JI)Z";
    private static final Type OPERATION = Type.getType(LongBinaryOperator.class);

    /** The variables of the two arrays, each of which is followed by its offset. */
    private static final int STATES = 0;

    private static final int VALUES = 2;
    private static final int REGISTERS = 4;

    private final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
    private final ConstantFieldsCode operations = new ConstantFieldsCode(NAME, LongBinaryOperator.class);
    private final List<Integer> words;
    private final List<Integer> valueWords;
    private final int firstValueColumn;
    private int nodes;

    /** The lists have the column of each word of a state and of a value. Any other column is 0. */
    ReducerCode(List<Integer> words, List<Integer> valueWords, int firstValueColumn) {
        this.words = words;
        this.valueWords = valueWords;
        this.firstValueColumn = firstValueColumn;
        writer.visit(Opcodes.V17, Opcodes.ACC_FINAL | Opcodes.ACC_SUPER, NAME, null, SUPERCLASS, null);
    }

    /** Adds a node that goes on with one of two others, and returns it. */
    int branch(List<Instruction> instructions, int outcome, int ifZero, int otherwise) {
        MethodVisitor method = begin(instructions);
        Label isZero = new Label();
        method.visitVarInsn(Opcodes.LLOAD, variable(outcome));
        method.visitInsn(Opcodes.L2I);
        method.visitJumpInsn(Opcodes.IFEQ, isZero);
        continueWith(method, otherwise, 0);
        method.visitLabel(isZero);
        continueWith(method, ifZero, 0);
        end(method);
        return nodes++;
    }

    /** Adds a node that stores a register in each word of the state, and returns it. */
    int result(List<Instruction> instructions, List<Integer> outputs) {
        MethodVisitor method = begin(instructions);
        for (int word = 0; word < outputs.size(); word++) {
            if (!instructions.get(outputs.get(word)).equals(new VectorProgram.Load(words.get(word)))) {
                address(method, STATES, word);
                method.visitVarInsn(Opcodes.LLOAD, variable(outputs.get(word)));
                method.visitInsn(Opcodes.LASTORE);
            }
        }
        method.visitInsn(Opcodes.ICONST_1);
        method.visitInsn(Opcodes.IRETURN);
        end(method);
        return nodes++;
    }

    private MethodVisitor begin(List<Instruction> instructions) {
        MethodVisitor method = writer.visitMethod(Opcodes.ACC_STATIC, "node" + nodes, REDUCE, null, null);
        for (int register = 0; register < instructions.size(); register++) {
            push(method, instructions.get(register));
            method.visitVarInsn(Opcodes.LSTORE, variable(register));
        }
        return method;
    }

    private void push(MethodVisitor method, Instruction instruction) {
        if (instruction instanceof VectorProgram.Apply apply) {
            operations.push(method, apply.operation());
            method.visitVarInsn(Opcodes.LLOAD, variable(apply.left()));
            method.visitVarInsn(Opcodes.LLOAD, variable(apply.right()));
            method.visitMethodInsn(Opcodes.INVOKEINTERFACE, OPERATION.getInternalName(), "applyAsLong", "(JJ)J", true);
        } else if (instruction instanceof VectorProgram.Require bounds) {
            method.visitVarInsn(Opcodes.LLOAD, variable(bounds.register()));
            method.visitLdcInsn(bounds.min());
            method.visitLdcInsn(bounds.max());
            method.visitMethodInsn(
                    Opcodes.INVOKESTATIC, Type.getInternalName(VectorProgram.class), "within", "(JJJ)J", false);
        } else if (instruction instanceof VectorProgram.Load load) {
            load(method, load.column());
        } else {
            method.visitLdcInsn(((VectorProgram.Constant) instruction).word());
        }
    }

    private void load(MethodVisitor method, int column) {
        boolean isOfState = column < firstValueColumn;
        int word = isOfState ? words.indexOf(column) : valueWords.indexOf(column - firstValueColumn);
        if (word < 0) {
            method.visitInsn(Opcodes.LCONST_0);
        } else {
            address(method, isOfState ? STATES : VALUES, word);
            method.visitInsn(Opcodes.LALOAD);
        }
    }

    private static void address(MethodVisitor method, int array, int word) {
        method.visitVarInsn(Opcodes.ALOAD, array);
        method.visitVarInsn(Opcodes.ILOAD, array + 1);
        method.visitLdcInsn(word);
        method.visitInsn(Opcodes.IADD);
    }

    private static void continueWith(MethodVisitor method, int node, int firstParameter) {
        if (node == UNKNOWN) {
            method.visitInsn(Opcodes.ICONST_0);
        } else {
            for (int array : List.of(STATES, VALUES)) {
                method.visitVarInsn(Opcodes.ALOAD, firstParameter + array);
                method.visitVarInsn(Opcodes.ILOAD, firstParameter + array + 1);
            }
            method.visitMethodInsn(Opcodes.INVOKESTATIC, NAME, "node" + node, REDUCE, false);
        }
        method.visitInsn(Opcodes.IRETURN);
    }

    private static int variable(int register) {
        return REGISTERS + 2 * register;
    }

    private static void end(MethodVisitor method) {
        method.visitMaxs(0, 0);
        method.visitEnd();
    }

    /** Returns the reducer that starts at a node. */
    WordReducer define(int root) {
        MethodVisitor reduce = writer.visitMethod(0, "reduce", REDUCE, null, null);
        continueWith(reduce, root, 1);
        end(reduce);
        return (WordReducer) operations.instance(writer, SUPERCLASS);
    }
}
