package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.lambda.ClassScopedCache;
import io.evenkeel.internal.vector.Vector;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Generates the class of a {@link CallTree}. The readers of its registers are in constant fields, so the JIT inlines them
 * and need not allocate the objects that the calls pass to each other. All tasks share the class. Confined to one thread.
 */
final class CallCode {
    /** The superclass of the generated ones. Stateless. */
    abstract static class Compiled {
        Compiled() {}

        /** Returns the result for one row, and throws what a method throws. */
        abstract Object call(Vector[] registers, int row, Object[] constants) throws Exception;

        /** A character may be passed as any wider number. */
        static Number number(Object value) {
            return value instanceof Character character ? Integer.valueOf(character) : (Number) value;
        }
    }

    private static final ClassScopedCache<Compiled> CLASSES = new ClassScopedCache<>();
    private static final String SUPERCLASS = Type.getInternalName(Compiled.class);
    private static final String NAME = SUPERCLASS + "$Of";
    private static final String OBJECT = Type.getDescriptor(Object.class);
    private static final String ROW = "(" + Type.getDescriptor(Vector[].class) + "I";

    /** The variables of the parameters. */
    private static final int REGISTERS = 1;

    private static final int POSITION = 2;
    private static final int CONSTANTS = 3;

    private final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    private final ConstantFieldsCode readers = new ConstantFieldsCode(NAME, CallTree.Operand.class);
    private final MethodVisitor code;

    private CallCode() {
        writer.visit(Opcodes.V17, Opcodes.ACC_FINAL | Opcodes.ACC_SUPER, NAME, null, SUPERCLASS, null);
        this.code = writer.visitMethod(0, "call", ROW + "[" + OBJECT + ")" + OBJECT, null, null);
    }

    /** Returns the code of calls whose methods are all accessible. */
    static Compiled of(CallTree.Call root) {
        return CLASSES.get(List.of(root), () -> new CallCode().define(root));
    }

    private Compiled define(CallTree.Call root) {
        push(root);
        code.visitInsn(Opcodes.ARETURN);
        code.visitMaxs(0, 0);
        code.visitEnd();
        return (Compiled) readers.instance(writer, SUPERCLASS);
    }

    /** Leaves the object of a node on the stack. */
    private void push(CallTree.Node node) {
        if (node instanceof CallTree.Constant constant) {
            code.visitVarInsn(Opcodes.ALOAD, CONSTANTS);
            code.visitLdcInsn(constant.index());
            code.visitInsn(Opcodes.AALOAD);
        } else if (node instanceof CallTree.Input input) {
            readers.push(code, CallTree.operand(input.registers()));
            code.visitVarInsn(Opcodes.ALOAD, REGISTERS);
            code.visitVarInsn(Opcodes.ILOAD, POSITION);
            invoke(Opcodes.INVOKEINTERFACE, CallTree.Operand.class, "get", ROW + ")" + OBJECT);
        } else {
            call((CallTree.Call) node);
        }
    }

    private void call(CallTree.Call call) {
        Method method = call.method();
        Class<?> owner = method.getDeclaringClass();
        boolean isStatic = Modifier.isStatic(method.getModifiers());
        List<Class<?>> parameters = new ArrayList<>(List.of(method.getParameterTypes()));
        if (!isStatic) {
            parameters.add(0, owner);
        }
        for (int i = 0; i < parameters.size(); i++) {
            push(call.operands().get(i));
            convert(parameters.get(i));
        }
        int virtual = owner.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
        invoke(isStatic ? Opcodes.INVOKESTATIC : virtual, owner, method.getName(), Type.getMethodDescriptor(method));
        Class<?> result = method.getReturnType();
        if (result.isPrimitive()) {
            Class<?> box = boxOf(result);
            invoke(
                    Opcodes.INVOKESTATIC,
                    box,
                    "valueOf",
                    MethodType.methodType(box, result).toMethodDescriptorString());
        } else {
            invoke(Opcodes.INVOKESTATIC, CallTree.class, "present", "(" + OBJECT + ")" + OBJECT);
        }
    }

    /** Converts the object on the stack to the type of a parameter. */
    private void convert(Class<?> type) {
        boolean isNumber = type.isPrimitive() && type != boolean.class && type != char.class;
        if (isNumber) {
            invoke(
                    Opcodes.INVOKESTATIC,
                    Compiled.class,
                    "number",
                    "(" + OBJECT + ")" + Type.getDescriptor(Number.class));
        } else {
            code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(boxOf(type)));
        }
        if (type.isPrimitive()) {
            Class<?> box = isNumber ? Number.class : boxOf(type);
            invoke(Opcodes.INVOKEVIRTUAL, box, type.getName() + "Value", "()" + Type.getDescriptor(type));
        }
    }

    private static Class<?> boxOf(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    private void invoke(int opcode, Class<?> owner, String name, String descriptor) {
        code.visitMethodInsn(opcode, Type.getInternalName(owner), name, descriptor, owner.isInterface());
    }
}
