package io.evenkeel.internal.prelink;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The class that {@code LambdaMetafactory.metafactory} would generate for one call site: a field for each captured value,
 * and the interface method, which calls the target. A lambda that captures nothing has a single instance. An instance is
 * confined to one thread.
 */
final class LambdaClass {

    private static final String OBJECT = "java/lang/Object";
    private static final String INSTANCE = "INSTANCE";
    private static final String FACTORY = "capture";

    private final ClassNode node = new ClassNode();
    private final InvokeDynamicInsnNode site;
    private final Type implemented;
    private final Type[] captured;

    LambdaClass(String name, ClassNode nestHost, InvokeDynamicInsnNode site) {
        this.site = site;
        this.implemented = Type.getReturnType(site.desc);
        this.captured = Type.getArgumentTypes(site.desc);
        int access = Opcodes.ACC_FINAL | Opcodes.ACC_SUPER | Opcodes.ACC_SYNTHETIC;
        node.visit(nestHost.version, access, name, null, OBJECT, new String[] {implemented.getInternalName()});
        node.visitNestHost(nestHost.name);
        addConstructor();
        if (captured.length == 0) {
            addSingleInstance();
        } else {
            addFactory();
        }
        addInterfaceMethod();
    }

    ClassNode node() {
        return node;
    }

    /** Returns the instruction that replaces the call site. */
    AbstractInsnNode instantiation() {
        return captured.length == 0
                ? new FieldInsnNode(Opcodes.GETSTATIC, node.name, INSTANCE, implemented.getDescriptor())
                : new MethodInsnNode(Opcodes.INVOKESTATIC, node.name, FACTORY, site.desc);
    }

    private void addConstructor() {
        MethodVisitor code = node.visitMethod(Opcodes.ACC_PRIVATE, "<init>", constructor(), null, null);
        code.visitVarInsn(Opcodes.ALOAD, 0);
        code.visitMethodInsn(Opcodes.INVOKESPECIAL, OBJECT, "<init>", "()V", false);
        int slot = 1;
        for (int i = 0; i < captured.length; i++) {
            node.visitField(Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL, field(i), captured[i].getDescriptor(), null, null);
            code.visitVarInsn(Opcodes.ALOAD, 0);
            slot = load(code, captured[i], slot);
            code.visitFieldInsn(Opcodes.PUTFIELD, node.name, field(i), captured[i].getDescriptor());
        }
        code.visitInsn(Opcodes.RETURN);
    }

    private void addSingleInstance() {
        node.visitField(Opcodes.ACC_STATIC | Opcodes.ACC_FINAL, INSTANCE, implemented.getDescriptor(), null, null);
        MethodVisitor code = node.visitMethod(Opcodes.ACC_STATIC, "<clinit>", "()V", null, null);
        construct(code);
        code.visitFieldInsn(Opcodes.PUTSTATIC, node.name, INSTANCE, implemented.getDescriptor());
        code.visitInsn(Opcodes.RETURN);
    }

    private void addFactory() {
        MethodVisitor code = node.visitMethod(Opcodes.ACC_STATIC, FACTORY, site.desc, null, null);
        construct(code);
        code.visitInsn(Opcodes.ARETURN);
    }

    /** Creates an instance from the parameters of a static method. */
    private void construct(MethodVisitor code) {
        code.visitTypeInsn(Opcodes.NEW, node.name);
        code.visitInsn(Opcodes.DUP);
        int slot = 0;
        for (Type value : captured) {
            slot = load(code, value, slot);
        }
        code.visitMethodInsn(Opcodes.INVOKESPECIAL, node.name, "<init>", constructor(), false);
    }

    private void addInterfaceMethod() {
        Type erased = (Type) site.bsmArgs[0];
        Handle target = (Handle) site.bsmArgs[1];
        Type[] declared = ((Type) site.bsmArgs[2]).getArgumentTypes();
        MethodVisitor code = node.visitMethod(Opcodes.ACC_PUBLIC, site.name, erased.getDescriptor(), null, null);

        List<Type> operands = new ArrayList<>(List.of(Type.getArgumentTypes(target.getDesc())));
        Type result = Type.getReturnType(target.getDesc());
        if (target.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
            code.visitTypeInsn(Opcodes.NEW, target.getOwner());
            code.visitInsn(Opcodes.DUP);
            result = Type.getObjectType(target.getOwner());
        } else if (target.getTag() != Opcodes.H_INVOKESTATIC) {
            operands.add(0, Type.getObjectType(target.getOwner()));
        }
        for (int i = 0; i < captured.length; i++) {
            code.visitVarInsn(Opcodes.ALOAD, 0);
            code.visitFieldInsn(Opcodes.GETFIELD, node.name, field(i), captured[i].getDescriptor());
        }
        Type[] parameters = erased.getArgumentTypes();
        int slot = 1;
        for (int i = 0; i < parameters.length; i++) {
            slot = load(code, parameters[i], slot);
            Conversions.convert(code, parameters[i], declared[i]);
            Conversions.convert(code, declared[i], operands.get(captured.length + i));
        }
        code.visitMethodInsn(
                opcode(target), target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
        Conversions.convert(code, result, erased.getReturnType());
        code.visitInsn(erased.getReturnType().getOpcode(Opcodes.IRETURN));
    }

    private int opcode(Handle target) {
        return switch (target.getTag()) {
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
            case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
            case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
            // Only classes compiled for Java 14 and older have other kinds.
            default -> throw new IllegalArgumentException(node.name + " cannot call " + target);
        };
    }

    private String constructor() {
        return Type.getMethodDescriptor(Type.VOID_TYPE, captured);
    }

    private static String field(int index) {
        return "captured" + index;
    }

    /** Returns the slot of the next variable. */
    private static int load(MethodVisitor code, Type type, int slot) {
        code.visitVarInsn(type.getOpcode(Opcodes.ILOAD), slot);
        return slot + type.getSize();
    }
}
