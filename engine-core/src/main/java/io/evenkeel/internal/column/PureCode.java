package io.evenkeel.internal.column;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.MethodCode;
import io.evenkeel.internal.codec.MethodCode.Instruction;
import io.evenkeel.internal.codec.RecordShape;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/**
 * Tells whether an instruction only computes: it reads nothing that may change, and leaves nothing behind. So code of which all
 * instructions do so gives equal results for equal arguments, however often it is called. What is not known does more. Stateless.
 */
final class PureCode {

    /** Packages and classes whose methods only compute. */
    private static final Set<String> OWNERS = Set.of(
            "java/lang/String",
            "java/lang/StringBuilder",
            "java/lang/Boolean",
            "java/lang/Byte",
            "java/lang/Short",
            "java/lang/Character",
            "java/lang/Integer",
            "java/lang/Long",
            "java/lang/Float",
            "java/lang/Double",
            "java/lang/Math",
            "java/lang/invoke/StringConcatFactory",
            "java/math/BigDecimal",
            "java/math/BigInteger",
            "java/time/LocalDate",
            "java/time/LocalDateTime",
            "java/time/LocalTime",
            "java/time/Instant",
            "java/time/YearMonth",
            "java/time/Year");

    /** What they have that depends on more than its arguments: the clock, the place, chance, or which object it is. */
    private static final Set<String> IMPURE = Set.of(
            "now",
            "random",
            "getBoolean",
            "getInteger",
            "getLong",
            "format",
            "formatted",
            "intern",
            "getBytes",
            "getChars");

    private static final Set<Integer> EFFECTS = Set.of(
            Opcodes.PUTFIELD,
            Opcodes.PUTSTATIC,
            Opcodes.GETFIELD,
            Opcodes.MONITORENTER,
            Opcodes.MONITOREXIT,
            Opcodes.NEWARRAY,
            Opcodes.ANEWARRAY,
            Opcodes.MULTIANEWARRAY);

    /** What asks collections that nothing changes: functions that hold others don't come this far. */
    private static final Set<String> QUESTIONS = Set.of(
            "java/util/Set.contains",
            "java/util/List.contains",
            "java/util/Collection.contains",
            "java/util/Map.containsKey",
            "java/util/Map.get");

    private static final Set<String> COLLECTIONS = Set.of("java/util/Set.of", "java/util/List.of", "java/util/Map.of");

    /** Static methods that call others are followed so far. */
    private static final int MOST_DEPTH = 3;

    private PureCode() {}

    /** @param loader finds the classes of records that are made */
    static boolean isPure(Instruction next, @Nullable ClassLoader loader) {
        return isPure(next, loader, 0);
    }

    private static boolean isPure(Instruction next, @Nullable ClassLoader loader, int depth) {
        return switch (next.opcode()) {
            case Opcodes.INVOKESTATIC, Opcodes.INVOKEVIRTUAL, Opcodes.INVOKEDYNAMIC ->
                (OWNERS.contains(next.owner()) && !IMPURE.contains(next.name()))
                        || COLLECTIONS.contains(next.owner() + '.' + next.name())
                        || isPureMethod(next, loader, depth);
            case Opcodes.INVOKEINTERFACE -> QUESTIONS.contains(next.owner() + '.' + next.name());
            case Opcodes.NEW, Opcodes.INVOKESPECIAL -> OWNERS.contains(next.owner()) || makesPlainRecord(next, loader);
            case Opcodes.GETSTATIC -> isConstant(next, loader);
            default -> !EFFECTS.contains(next.opcode()) && !isOfArray(next.opcode());
        };
    }

    /** Whether a call comes to a static method that only computes, too. */
    private static boolean isPureMethod(Instruction call, @Nullable ClassLoader loader, int depth) {
        return call.opcode() == Opcodes.INVOKESTATIC
                && depth < MOST_DEPTH
                && CalledCode.of(call, loader)
                        .filter(called ->
                                called.instructions().stream().allMatch(next -> isPure(next, loader, depth + 1)))
                        .isPresent();
    }

    private static boolean isOfArray(int opcode) {
        return (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD)
                || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE);
    }

    /** Whether it makes a record by a constructor that does nothing but assign the components. */
    private static boolean makesPlainRecord(Instruction next, @Nullable ClassLoader loader) {
        return MethodCode.named(next.owner(), loader)
                .filter(RecordShape::isPlain)
                .filter(type ->
                        next.opcode() == Opcodes.NEW || RecordShape.of(type).isCanonical(next.type()))
                .isPresent();
    }

    /** Whether a static field is final, and has a value that never changes. */
    private static boolean isConstant(Instruction access, @Nullable ClassLoader loader) {
        try {
            Field field = MethodCode.named(access.owner(), loader)
                    .orElse(Object.class)
                    .getDeclaredField(access.name());
            return Modifier.isFinal(field.getModifiers())
                    && (field.getType().isEnum() || ConstantClasses.isValue(Widening.box(field.getType())));
        } catch (NoSuchFieldException | LinkageError e) {
            return false;
        }
    }

    /** How many values an instruction takes that gives a constant, or computes a number; below 0 for others. */
    static int operands(int opcode) {
        if (opcode >= Opcodes.ACONST_NULL && opcode <= Opcodes.LDC) {
            return 0;
        } else if ((opcode >= Opcodes.INEG && opcode <= Opcodes.DNEG)
                || (opcode >= Opcodes.I2L && opcode <= Opcodes.I2S)) {
            return 1;
        }
        return (opcode >= Opcodes.IADD && opcode <= Opcodes.LXOR) || (opcode >= Opcodes.LCMP && opcode <= Opcodes.DCMPG)
                ? 2
                : -1;
    }
}
