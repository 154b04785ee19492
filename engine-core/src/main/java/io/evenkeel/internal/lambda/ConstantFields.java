package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;

/** Proves from bytecode that the content of a static final field never changes. Thread-safe. */
final class ConstantFields {

    private static final ClassValue<Map<Field, Boolean>> READ_ONLY = new ClassValue<>() {
        @Override
        protected Map<Field, Boolean> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private ConstantFields() {}

    /** Returns whether the field is assigned the result of {@code Set.of} or the like. */
    static boolean isImmutableCollection(Field field) {
        return field.getType().isInterface()
                && isAssignedAfter(
                        field,
                        before -> before instanceof MethodInsnNode call
                                && JdkCalls.returnsImmutableCollection(call.owner, call.name));
    }

    /** Returns whether the field is a private lookup table: a new array of values, of which all code only loads elements. */
    static boolean isReadOnlyArray(Field field) {
        return field.getType().isArray()
                && Modifier.isPrivate(field.getModifiers())
                && JdkCalls.isImmutable(field.getType().getComponentType())
                && READ_ONLY
                        .get(field.getDeclaringClass())
                        .computeIfAbsent(
                                field, key -> isAssignedAfter(key, ConstantFields::leavesNewArray) && isOnlyRead(key));
    }

    /** Returns whether the field is a private new {@code HashMap} or {@code HashSet}, which only its static initialiser fills. */
    static boolean isReadOnlyHashTable(Field field) {
        return !field.getType().isArray()
                && Modifier.isPrivate(field.getModifiers())
                && READ_ONLY
                        .get(field.getDeclaringClass())
                        .computeIfAbsent(
                                field,
                                key -> isAssignedAfter(key, ConstantFields::leavesNewHashTable) && isOnlyRead(key));
    }

    private static boolean leavesNewHashTable(AbstractInsnNode last) {
        return last instanceof MethodInsnNode call
                && call.name.equals("<init>")
                && (call.owner.equals("java/util/HashMap") || call.owner.equals("java/util/HashSet"));
    }

    /** An array literal ends with the store of its last element. */
    private static boolean leavesNewArray(AbstractInsnNode last) {
        if (last instanceof MethodInsnNode call) {
            return call.owner.equals("java/lang/String");
        }
        return last.getOpcode() >= Opcodes.IASTORE
                && last.getOpcode() <= Opcodes.SASTORE
                && last.getPrevious().getOpcode() != Opcodes.DUP_X2;
    }

    /** A jump target between the two instructions is a node of its own, so no other value can reach the assignment. */
    private static boolean isAssignedAfter(Field field, Predicate<AbstractInsnNode> isAccepted) {
        List<AbstractInsnNode> stores = ClassFiles.code(field.getDeclaringClass(), "<clinit>", "()V").stream()
                .flatMap(code -> Arrays.stream(code.instructions.toArray()))
                .filter(next -> accesses(next, Opcodes.PUTSTATIC, field))
                .toList();
        return !stores.isEmpty() && stores.stream().allMatch(store -> isAccepted.test(store.getPrevious()));
    }

    private static boolean accesses(AbstractInsnNode next, int opcode, Field field) {
        return next instanceof FieldInsnNode access
                && access.getOpcode() == opcode
                && access.name.equals(field.getName())
                && access.owner.equals(Type.getInternalName(field.getDeclaringClass()));
    }

    /** Only the members of its nest can name a private field. */
    private static boolean isOnlyRead(Field field) {
        for (Class<?> member : field.getDeclaringClass().getNestMembers()) {
            Collection<MethodNode> methods = ClassFiles.allCode(member);
            if (methods.isEmpty() && !member.isInterface()) {
                return false; // every class has a constructor, so its class file was not found
            }
            for (MethodNode method : methods) {
                if (Arrays.stream(method.instructions.toArray())
                        .anyMatch(next -> accesses(next, Opcodes.GETSTATIC, field))) {
                    try {
                        boolean mayFill = member == field.getDeclaringClass() && method.name.equals("<clinit>");
                        new Analyzer<>(new ReadsOnly(field, mayFill)).analyze(Type.getInternalName(member), method);
                    } catch (AnalyzerException e) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /** Fails on any use of the field's table but loading its length or an element, or adding one if {@code mayFill}. */
    private static final class ReadsOnly extends BasicInterpreter {

        private static final BasicValue TABLE = new BasicValue(Type.getType(ReadsOnly.class));

        private final Field field;
        private final boolean mayFill;

        ReadsOnly(Field field, boolean mayFill) {
            super(Opcodes.ASM9);
            this.mayFill = mayFill;
            this.field = field;
        }

        private static void reject(AbstractInsnNode next, List<? extends BasicValue> operands)
                throws AnalyzerException {
            if (operands.contains(TABLE)) {
                throw new AnalyzerException(next, "the table escapes");
            }
        }

        @Override
        public BasicValue newOperation(AbstractInsnNode next) throws AnalyzerException {
            return accesses(next, Opcodes.GETSTATIC, field) ? TABLE : super.newOperation(next);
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
        public BasicValue ternaryOperation(
                AbstractInsnNode next, BasicValue array, BasicValue index, BasicValue element)
                throws AnalyzerException {
            reject(next, List.of(array, element));
            return super.ternaryOperation(next, array, index, element);
        }

        @Override
        public BasicValue naryOperation(AbstractInsnNode next, List<? extends BasicValue> operands)
                throws AnalyzerException {
            boolean isAllowed = next instanceof MethodInsnNode call
                    && call.getOpcode() != Opcodes.INVOKESTATIC
                    && (JdkCalls.LOOKUPS.contains(call.name)
                            || (mayFill && (call.name.equals("put") || call.name.equals("add"))));
            reject(next, operands.subList(isAllowed ? 1 : 0, operands.size()));
            return super.naryOperation(next, operands);
        }

        @Override
        public BasicValue merge(BasicValue one, BasicValue other) {
            return one.equals(TABLE) || other.equals(TABLE) ? TABLE : super.merge(one, other);
        }
    }
}
