package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Proves from bytecode that the content of a static final field never changes. Thread-safe. */
final class ConstantFields {

    private static final ClassValue<Map<Field, Boolean>> READ_ONLY = new ClassValue<>() {
        @Override
        protected Map<Field, Boolean> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private static final Set<String> FILLING =
            Stream.concat(JdkCalls.LOOKUPS.stream(), Stream.of("put", "add")).collect(Collectors.toUnmodifiableSet());

    /** The classes whose methods depend only on their arguments, except those that read the clock or a property. */
    private static final Pattern LITERAL_CLASSES = Pattern.compile(
            "java/(util/(Set|List)|math/BigDecimal|lang/(Integer|Long)|time/(LocalDate|LocalDateTime|Instant|Duration))");

    private static final Set<String> ENVIRONMENT = Set.of("now", "getInteger", "getLong");

    private ConstantFields() {}

    /** Returns whether the field is computed from literals alone, so that it has the same value in every JVM. */
    static boolean isLiteral(Field field) {
        List<AbstractInsnNode> stores = stores(field);
        if (stores.size() != 1) {
            return false;
        }
        AbstractInsnNode at = stores.get(0).getPrevious();
        while (at != null && isLiteralStep(at)) {
            at = at.getPrevious();
        }
        // The statement before it ends here, unless that assignment is an operand.
        return at == null
                || (at.getOpcode() == Opcodes.PUTSTATIC
                        && at.getPrevious().getOpcode() != Opcodes.DUP
                        && at.getPrevious().getOpcode() != Opcodes.DUP2);
    }

    private static boolean isLiteralStep(AbstractInsnNode step) {
        if (step instanceof MethodInsnNode call) {
            return LITERAL_CLASSES.matcher(call.owner).matches() && !ENVIRONMENT.contains(call.name);
        } else if (step instanceof TypeInsnNode type) {
            return step.getOpcode() == Opcodes.ANEWARRAY || type.desc.equals("java/math/BigDecimal");
        }
        // The lowest opcodes push constants, and labels have none.
        return step.getOpcode() <= Opcodes.LDC
                || step.getOpcode() == Opcodes.DUP
                || step.getOpcode() == Opcodes.AASTORE;
    }

    /** Returns whether the field is assigned the result of {@code Set.of} or the like. */
    static boolean isImmutableCollection(Field field) {
        return field.getType().isInterface()
                && isAssignedAfter(
                        field,
                        before -> before instanceof MethodInsnNode call
                                && JdkCalls.returnsImmutableCollection(call.owner, call.name));
    }

    /** Returns whether the field is a lookup table: a new array of values, of which all code only loads elements. */
    static boolean isReadOnlyArray(Field field) {
        return field.getType().isArray()
                && JdkCalls.isImmutable(field.getType().getComponentType())
                && READ_ONLY
                        .get(field.getDeclaringClass())
                        .computeIfAbsent(
                                field, key -> isAssignedAfter(key, ConstantFields::leavesNewArray) && isOnlyRead(key));
    }

    /**
     * Returns whether the field is a new hash table, list or collection of enums that nothing changes after its static
     * initialiser: all code only reads it, or the field has an unmodifiable view of it.
     */
    static boolean isReadOnlyTable(Field field) {
        return (Collection.class.isAssignableFrom(field.getType()) || Map.class.isAssignableFrom(field.getType()))
                && READ_ONLY
                        .get(field.getDeclaringClass())
                        .computeIfAbsent(
                                field,
                                key -> isAssignedAfter(key, ConstantFields::leavesViewOfNewTable)
                                        || (isAssignedAfter(key, ConstantFields::leavesNewTable) && isOnlyRead(key)));
    }

    private static boolean leavesViewOfNewTable(AbstractInsnNode last) {
        return last instanceof MethodInsnNode call
                && call.owner.equals("java/util/Collections")
                && call.name.startsWith("unmodifiable")
                && leavesNewTable(call.getPrevious());
    }

    private static boolean leavesNewTable(AbstractInsnNode last) {
        if (!(last instanceof MethodInsnNode call)) {
            return false;
        }
        return switch (call.owner) {
            case "java/util/HashMap",
                    "java/util/HashSet",
                    "java/util/LinkedHashSet",
                    "java/util/ArrayList",
                    "java/util/EnumMap" -> call.name.equals("<init>");
            case "java/util/EnumSet" -> call.getOpcode() == Opcodes.INVOKESTATIC;
            case "java/util/Arrays" -> call.name.equals("asList") && leavesNewArray(call.getPrevious());
            default -> leavesViewOfNewTable(call);
        };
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
        List<AbstractInsnNode> stores = stores(field);
        return !stores.isEmpty() && stores.stream().allMatch(store -> isAccepted.test(store.getPrevious()));
    }

    /** Returns the assignments to a field in the static initialiser. */
    static List<AbstractInsnNode> stores(Field field) {
        return ClassFiles.code(field.getDeclaringClass(), "<clinit>", "()V").stream()
                .flatMap(code -> Arrays.stream(code.instructions.toArray()))
                .filter(next -> accesses(next, Opcodes.PUTSTATIC, field))
                .toList();
    }

    private static boolean accesses(AbstractInsnNode next, int opcode, Field field) {
        return next instanceof FieldInsnNode access
                && access.getOpcode() == opcode
                && access.name.equals(field.getName())
                && access.owner.equals(Type.getInternalName(field.getDeclaringClass()));
    }

    /** A subclass reads an inherited field under its own name, so the owner does not count. */
    private static boolean mayLoad(AbstractInsnNode next, Field field) {
        return next instanceof FieldInsnNode access
                && access.getOpcode() == Opcodes.GETSTATIC
                && access.name.equals(field.getName())
                && (!Modifier.isPrivate(field.getModifiers()) || accesses(next, Opcodes.GETSTATIC, field));
    }

    /** Only the members of its nest can name a private field, and only those of its package a package-private one. */
    private static boolean isOnlyRead(Field field) {
        int modifiers = field.getModifiers();
        if (Modifier.isPublic(modifiers)
                || Modifier.isProtected(modifiers)
                || !(Modifier.isPrivate(modifiers) || PackageClasses.isNamedOnlyInNest(field))) {
            return false;
        }
        for (Class<?> member : field.getDeclaringClass().getNestMembers()) {
            Collection<MethodNode> methods = ClassFiles.allCode(member);
            if (methods.isEmpty() && !member.isInterface()) {
                return false; // every class has a constructor, so its class file was not found
            }
            for (MethodNode method : methods) {
                if (Arrays.stream(method.instructions.toArray()).anyMatch(next -> mayLoad(next, field))) {
                    boolean mayFill = member == field.getDeclaringClass() && method.name.equals("<clinit>");
                    if (!ObjectUses.onlyCalls(
                            member, method, next -> mayLoad(next, field), mayFill ? FILLING : JdkCalls.LOOKUPS)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }
}
