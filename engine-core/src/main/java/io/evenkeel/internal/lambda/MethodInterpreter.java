package io.evenkeel.internal.lambda;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Instance;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.internal.lambda.Value.Unconstructed;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.record.Row;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.Interpreter;

/**
 * Gives each instruction of one method its meaning on abstract values. ASM's {@link Analyzer} drives it through
 * branches, loops and exception handlers until nothing changes, or else it follows one {@link ExecutionPath} or one of the {@link BeanPaths}. Confined to one thread.
 */
final class MethodInterpreter extends Interpreter<Value> {

    /** The operand types in the order in which arithmetic opcodes cycle through them. */
    private static final List<Class<?>> NUMBERS = List.of(int.class, long.class, float.class, double.class);

    /** The results of the opcodes from {@code I2L} to {@code I2S}. */
    private static final List<Class<?>> CONVERSIONS = List.of(
            long.class,
            float.class,
            double.class,
            int.class,
            float.class,
            double.class,
            int.class,
            long.class,
            double.class,
            int.class,
            long.class,
            float.class,
            byte.class,
            char.class,
            short.class);

    /** The results of the opcodes from {@code IALOAD} to {@code SALOAD}. */
    private static final List<Class<?>> ELEMENTS =
            List.of(int.class, long.class, float.class, double.class, Object.class, int.class, char.class, short.class);

    /** The operands of {@code NEWARRAY} from {@code T_BOOLEAN} on. */
    private static final List<Class<?>> ARRAYS = List.of(
            boolean[].class,
            char[].class,
            float[].class,
            double[].class,
            byte[].class,
            short[].class,
            int[].class,
            long[].class);

    private static final Set<Integer> INTEGER_DIVISIONS =
            Set.of(Opcodes.IDIV, Opcodes.LDIV, Opcodes.IREM, Opcodes.LREM);

    private final Calls calls;
    private final Findings findings;
    private final ValueOperations values;
    private final Fields fields;
    private final Class<?> owner;
    private final Class<?> returnType;
    private final List<Value> arguments;
    private final Map<Integer, Value> parameters = new HashMap<>();

    /** What each return instruction returns, as of its last visit. */
    private final Map<AbstractInsnNode, Value> returned = new LinkedHashMap<>();

    MethodInterpreter(Calls calls, Class<?> owner, Class<?> returnType, List<Value> arguments) {
        super(Opcodes.ASM9);
        this.calls = calls;
        this.findings = calls.findings;
        this.values = calls.values;
        this.fields = new Fields(findings, values, calls.objects);
        this.owner = owner;
        this.returnType = returnType;
        this.arguments = arguments;
        int local = 0;
        for (Value argument : arguments) {
            parameters.put(local, argument);
            local += argument.getSize();
        }
    }

    /** Interprets the method and returns its result. */
    Value run(MethodNode code) {
        boolean isOnPath =
                findings.beans == null ? findings.path != null : findings.beans.follows(code, returnType, arguments);
        return isOnPath ? run(code, true) : findings.possibly(arguments, () -> run(code, false));
    }

    private Value run(MethodNode code, boolean isOnPath) {
        try {
            if (isOnPath) {
                follow(code, code.instructions.getFirst(), newFrame(code), next -> false);
            } else {
                mergePaths(code);
            }
        } catch (AnalyzerException e) {
            throw unchecked(e);
        }
        return returned.values().stream().reduce(values::merge).orElse(new Computed(returnType));
    }

    private void mergePaths(MethodNode code) throws AnalyzerException {
        if (!code.tryCatchBlocks.isEmpty()
                || Arrays.stream(code.instructions.toArray()).anyMatch(MethodInterpreter::isJump)) {
            findings.branches();
        }
        new Analyzer<>(this) {
            @Override
            protected Frame<Value> newFrame(int locals, int stack) {
                return new ConstructingFrame(locals, stack);
            }

            @Override
            protected Frame<Value> newFrame(Frame<? extends Value> frame) {
                return new ConstructingFrame(frame.getLocals(), frame.getMaxStackSize()).init(frame);
            }
        }.analyze(Type.getInternalName(owner), code);
    }

    private static boolean isJump(AbstractInsnNode next) {
        return next.getType() == AbstractInsnNode.JUMP_INSN
                || next.getType() == AbstractInsnNode.TABLESWITCH_INSN
                || next.getType() == AbstractInsnNode.LOOKUPSWITCH_INSN;
    }

    /** Returns the frame at the start of the method. */
    Frame<Value> newFrame(MethodNode code) {
        Frame<Value> frame = new ConstructingFrame(code.maxLocals, code.maxStack);
        for (int local = 0; local < code.maxLocals; local++) {
            frame.setLocal(local, parameters.getOrDefault(local, Special.UNSET));
        }
        return frame;
    }

    /** Follows the path from an instruction up to the first that meets a condition, and returns it; null if the method ends before. */
    @CanIgnoreReturnValue
    @Nullable
    AbstractInsnNode follow(
            MethodNode code, AbstractInsnNode start, Frame<Value> frame, Predicate<AbstractInsnNode> isEnd) {
        ExecutionPath path = findings.path;
        AbstractInsnNode next = start;
        while (next != null && !isEnd.test(next)) {
            AbstractInsnNode current = next;
            AbstractInsnNode instead = path == null ? null : path.skip(owner, code, current, frame);
            next = instead != null || path == null ? instead : path.successor(code.instructions, current, frame);
            try {
                if (instead == null && current.getOpcode() >= 0) {
                    frame.execute(current, this);
                }
            } catch (AnalyzerException e) {
                throw unchecked(e);
            }
            next = findings.beans == null ? next : findings.beans.successor(current, findings);
        }
        return next;
    }

    private static RuntimeException unchecked(AnalyzerException e) {
        return e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }

    /** A frame that charges the budget, and replaces every copy of a new object once its constructor has run. */
    private final class ConstructingFrame extends Frame<Value> {

        ConstructingFrame(int locals, int stack) {
            super(locals, stack);
        }

        @Override
        public void execute(AbstractInsnNode next, Interpreter<Value> interpreter) throws AnalyzerException {
            calls.step();
            if (!(next instanceof MethodInsnNode call && call.name.equals("<init>"))) {
                super.execute(next, interpreter);
                return;
            }
            MethodType type = ClassFiles.methodType(call.desc, owner);
            List<Value> arguments = new ArrayList<>();
            for (int i = type.parameterCount() - 1; i >= 0; i--) {
                arguments.add(0, declared(pop(), type.parameterType(i)));
            }
            Value object = pop();
            if (object instanceof Unconstructed created) {
                replace(object, calls.construct(object.type(), type, arguments, created.allocation()));
            } else {
                arguments.add(0, object);
                calls.initialize(ClassFiles.load(call.owner, owner), type, arguments);
            }
        }

        private void replace(Value before, Value after) {
            for (int i = 0; i < getLocals(); i++) {
                setLocal(i, getLocal(i).equals(before) ? after : getLocal(i));
            }
            for (int i = 0; i < getStackSize(); i++) {
                setStack(i, getStack(i).equals(before) ? after : getStack(i));
            }
        }
    }

    /** A byte, short or char becomes an int without any instruction. References stay as they are. */
    private Value declared(Value value, Class<?> type) {
        return type.isPrimitive() ? values.convert(value, type) : value;
    }

    @Override
    public @Nullable Value newValue(@Nullable Type type) {
        if (type == null) {
            return Special.UNSET;
        }
        return type.getSort() == Type.VOID ? null : type.getSort() == Type.OBJECT ? Computed.UNKNOWN : computed(type);
    }

    private Value computed(Type type) {
        return new Computed(ClassFiles.load(type, owner));
    }

    @Override
    public Value newParameterValue(boolean isInstanceMethod, int local, Type type) {
        return Objects.requireNonNull(parameters.get(local));
    }

    @Override
    public Value newOperation(AbstractInsnNode next) {
        int opcode = next.getOpcode();
        return switch (opcode) {
            case Opcodes.ACONST_NULL -> Special.NULL;
            case Opcodes.LCONST_0, Opcodes.LCONST_1 -> findings.captured(opcode - Opcodes.LCONST_0, long.class);
            case Opcodes.FCONST_0, Opcodes.FCONST_1, Opcodes.FCONST_2 ->
                findings.captured(opcode - Opcodes.FCONST_0, float.class);
            case Opcodes.DCONST_0, Opcodes.DCONST_1 -> findings.captured(opcode - Opcodes.DCONST_0, double.class);
            case Opcodes.BIPUSH, Opcodes.SIPUSH -> findings.captured(((IntInsnNode) next).operand, int.class);
            case Opcodes.LDC -> constant(((LdcInsnNode) next).cst);
            case Opcodes.GETSTATIC -> fields.getStatic((FieldInsnNode) next, owner);
            case Opcodes.NEW -> new Unconstructed(ClassFiles.load(((TypeInsnNode) next).desc, owner), next);
            case Opcodes.JSR -> throw new IllegalStateException("it has subroutines");
            default -> findings.captured(opcode - Opcodes.ICONST_0, int.class);
        };
    }

    private Value constant(Object constant) {
        if (constant instanceof ConstantDynamic dynamic) {
            findings.unknown("loads a dynamic constant", List.of(), void.class);
            return computed(Type.getType(dynamic.getDescriptor()));
        }
        if (constant instanceof Type literal && mayNameColumnClass(literal)) {
            return new Value.Captured(ClassFiles.load(literal, owner));
        } else if (constant instanceof Type || constant instanceof Handle) {
            return Computed.UNKNOWN;
        }
        Class<?> type = Primitives.unbox(constant.getClass());
        return findings.path == null && type != String.class ? new Computed(type) : findings.captured(constant, type);
    }

    /**
     * Returns whether a class literal may be the class that {@link Row#get(String, Class)} converts a single value to.
     */
    private boolean mayNameColumnClass(Type literal) {
        return literal.getDescriptor().startsWith("Ljava/")
                || literal.equals(Type.getType(Row.class))
                || (literal.getSort() == Type.OBJECT
                        && ClassFiles.load(literal, owner).isEnum());
    }

    @Override
    public Value copyOperation(AbstractInsnNode next, Value value) {
        return value;
    }

    @Override
    public Value unaryOperation(AbstractInsnNode next, Value value) {
        int opcode = next.getOpcode();
        ExpressionBuilder expressions = findings.expressions();
        Value known = expressions == null ? null : expressions.unary(next, value);
        known = known == null && opcode == Opcodes.ARRAYLENGTH ? knownLength(value) : known;
        if (known != null) {
            return known;
        } else if (opcode >= Opcodes.I2L && opcode <= Opcodes.I2S) {
            return values.convert(value, CONVERSIONS.get(opcode - Opcodes.I2L));
        } else if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.ARETURN) {
            return value;
        }
        return switch (opcode) {
            case Opcodes.CHECKCAST -> values.cast(value, ClassFiles.load(((TypeInsnNode) next).desc, owner));
            case Opcodes.GETFIELD -> fields.get(value, (FieldInsnNode) next, owner);
            case Opcodes.IFNULL, Opcodes.IFNONNULL, Opcodes.INSTANCEOF -> {
                findings.inspect(value);
                yield next instanceof TypeInsnNode test ? isInstance(value, test) : new Computed(int.class);
            }
            case Opcodes.NEWARRAY -> array(ARRAYS.get(((IntInsnNode) next).operand - Opcodes.T_BOOLEAN), value);
            case Opcodes.ANEWARRAY -> {
                Value names = RowLiterals.names(next);
                yield names != null
                        ? names
                        : array(
                                ClassFiles.load(((TypeInsnNode) next).desc, owner)
                                        .arrayType(),
                                value);
            }
            case Opcodes.ARRAYLENGTH, Opcodes.ATHROW -> {
                findings.mayThrow();
                yield values.compute(int.class, value);
            }
            case Opcodes.PUTSTATIC -> effect("writes the static field " + ((FieldInsnNode) next).name, value);
            case Opcodes.MONITORENTER, Opcodes.MONITOREXIT -> effect("takes a lock", value);
            default -> values.compute(Primitives.onStack(value.type()), value); // negation, increment, branches
        };
    }

    /** In a trace, {@code instanceof} is a constant for a record, an enum constant or another value of an exact class. */
    private Value isInstance(Value value, TypeInsnNode test) {
        ExecutionPath path = findings.path;
        if (path == null
                || path.expressions == null
                || !(value == Special.NULL || value.type().isRecord() || ConstantClasses.isValueOrEnum(value.type()))) {
            return new Computed(int.class);
        }
        boolean holds = ClassFiles.load(test.desc, owner).isAssignableFrom(value.type()) && !path.isNull(value);
        return new Value.Constant(holds ? 1 : 0, int.class);
    }

    private Value array(Class<?> type, Value length) {
        ExpressionBuilder expressions = findings.expressions();
        Value known = expressions == null ? null : expressions.formats.newArray(type, length);
        if (known != null) {
            return known;
        }
        findings.consume(length);
        findings.mayThrow();
        return new Instance(type, true);
    }

    private Value effect(String reason, Value... operands) {
        return findings.unknown(reason, List.of(operands), void.class);
    }

    @Override
    public Value binaryOperation(AbstractInsnNode next, Value left, Value right) {
        int opcode = next.getOpcode();
        ExpressionBuilder expressions = findings.expressions();
        Value known = expressions == null ? null : expressions.binary(opcode, left, right);
        known = known == null && opcode == Opcodes.AALOAD
                ? knownElement(left, constantIndex(right, next.getPrevious()))
                : known;
        if (known != null) {
            return known;
        } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
            findings.mayThrow();
            if (!JdkCalls.isLocalContainer(left)) {
                findings.impure("reads an array that it did not create");
            }
            boolean isTyped = opcode == Opcodes.AALOAD && left.type().isArray();
            Class<?> element = isTyped ? left.type().getComponentType() : ELEMENTS.get(opcode - Opcodes.IALOAD);
            return values.compute(element, left, right);
        } else if (opcode == Opcodes.PUTFIELD) {
            return fields.put(left, (FieldInsnNode) next, right, owner);
        } else if ((opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IF_ACMPNE) && !isEnum(left) && !isEnum(right)) {
            findings.impure("compares objects by identity");
        } else if (INTEGER_DIVISIONS.contains(opcode)
                && !(right instanceof Value.Constant divisor && divisor.number().longValue() != 0)) {
            findings.mayThrow();
        } else if (findings.path != null && opcode >= Opcodes.LCMP && opcode <= Opcodes.DCMPG) {
            return findings.path.compare(left, right, opcode == Opcodes.FCMPL || opcode == Opcodes.DCMPL ? -1 : 1);
        }
        if (opcode >= Opcodes.IADD && opcode <= Opcodes.DREM) {
            if (findings.harmless != null) {
                findings.harmless.computes(NUMBERS.get((opcode - Opcodes.IADD) % NUMBERS.size()));
            }
            return values.compute(NUMBERS.get((opcode - Opcodes.IADD) % NUMBERS.size()), left, right);
        }
        boolean isBitwise = opcode >= Opcodes.ISHL && opcode <= Opcodes.LXOR;
        return values.compute(isBitwise ? NUMBERS.get((opcode - Opcodes.ISHL) % 2) : int.class, left, right);
    }

    /** Returns a value that is known or was just pushed as a small constant; otherwise -1. */
    private static int constantIndex(Value index, AbstractInsnNode previous) {
        if (index instanceof Value.Constant constant) {
            return constant.number().intValue();
        }
        int opcode = previous.getOpcode();
        return opcode >= Opcodes.ICONST_0 && opcode <= Opcodes.ICONST_5 ? opcode - Opcodes.ICONST_0 : -1;
    }

    /** Returns an element of an unchanging input array; otherwise null. */
    private @Nullable Value knownElement(Value array, int index) {
        if (!(array instanceof Value.Input input) || index < 0) {
            return null;
        }
        InputShape shape = findings.shapeOf(input);
        String element = PartsRead.element(index);
        return shape != null && shape.isUnchangingArray() && shape.part(element) != null
                ? findings.typed(input.part(element, Object.class))
                : null;
    }

    /** Returns the length of such an array on a traced path; otherwise null. */
    private @Nullable Value knownLength(Value array) {
        InputShape shape = findings.path != null && array instanceof Value.Input input ? findings.shapeOf(input) : null;
        return shape == null || shape.arrayLength() < 0 ? null : new Value.Constant(shape.arrayLength(), int.class);
    }

    private static boolean isEnum(Value value) {
        return Enum.class.isAssignableFrom(value.type());
    }

    @Override
    public Value ternaryOperation(AbstractInsnNode next, Value array, Value index, Value element) {
        ExpressionBuilder expressions = findings.expressions();
        if (array instanceof Value.Names || (expressions != null && expressions.formats.store(array, index, element))) {
            return new Computed(void.class);
        }
        findings.mayThrow();
        findings.stores(element);
        return JdkCalls.isLocalContainer(array)
                        && (JdkCalls.isInert(element)
                                || RowCalls.isColumnValue(element)
                                || JdkCalls.isRecordArray(array))
                ? values.compute(void.class, index, element)
                : effect("writes to an array", array, index, element);
    }

    @Override
    public Value naryOperation(AbstractInsnNode next, List<? extends Value> operands) {
        List<Value> arguments = new ArrayList<>(operands);
        if (next instanceof InvokeDynamicInsnNode call) {
            return calls.dynamic(call, owner, ClassFiles.load(Type.getReturnType(call.desc), owner), arguments);
        } else if (next instanceof MethodInsnNode call) {
            Value literal = RowLiterals.decimalType(call);
            if (literal != null) {
                return literal;
            }
            MethodType type = ClassFiles.methodType(call.desc, owner);
            int first = arguments.size() - type.parameterCount();
            for (int i = 0; i < type.parameterCount(); i++) {
                arguments.set(first + i, declared(arguments.get(first + i), type.parameterType(i)));
            }
            return calls.invoke(call.getOpcode(), ClassFiles.load(call.owner, owner), call.name, type, arguments);
        }
        return findings.unknown("creates a multidimensional array", arguments, Object.class);
    }

    @Override
    public void returnOperation(AbstractInsnNode next, Value value, Value expected) {
        returned.put(next, declared(value, returnType));
    }

    @Override
    public Value merge(Value one, Value other) {
        return values.merge(one, other);
    }
}
