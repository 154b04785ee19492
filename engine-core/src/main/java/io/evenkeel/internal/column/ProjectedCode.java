package io.evenkeel.internal.column;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.MethodCode;
import io.evenkeel.internal.codec.MethodCode.Instruction;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.column.Projection.Held;
import io.evenkeel.internal.column.RowForm.Column;
import io.evenkeel.internal.column.RowForm.Made;
import io.evenkeel.internal.column.RowForm.Perhaps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * One way through a method for a {@link Projection}, with forms of rows on the stack in place of values. Whatever gives null has met
 * code that does more than it may. Confined to one thread.
 */
final class ProjectedCode {
    private static final Column UNKNOWN = new Column(Projection.COMPUTED, Object.class);

    private final Projection projection;
    private final @Nullable ClassLoader loader;
    private final int depth;
    private final Deque<Object> stack = new ArrayDeque<>();
    private final Map<Integer, Object> variables = new HashMap<>();

    /** A record whose constructor was not called yet. */
    private record Unmade(Class<?> type) {}

    ProjectedCode(Projection projection, @Nullable ClassLoader loader, int depth) {
        this.projection = projection;
        this.loader = loader;
        this.depth = depth;
    }

    /** What a method gives that begins with such variables. */
    @Nullable
    RowForm follow(List<Instruction> code, Map<Integer, Object> arguments) {
        variables.putAll(arguments);
        BitSet reached = new BitSet();
        try {
            RowForm given = follow(code, 0, reached);
            return reached.cardinality() == code.size() ? given : null; // handlers of exceptions are not reached
        } catch (NoSuchElementException e) {
            return null; // another compiler's code, which takes from the stack what was not seen to come there
        }
    }

    private @Nullable RowForm follow(List<Instruction> code, int from, BitSet reached) {
        for (int i = from; i < code.size() && projection.goesOn(depth); i++) {
            Instruction next = code.get(i);
            reached.set(i);
            if (next.opcode() >= Opcodes.IRETURN && next.opcode() <= Opcodes.ARETURN) {
                return form(stack.pop());
            } else if (next.jump() >= 0) {
                return next.opcode() == Opcodes.GOTO ? follow(code, next.jump(), reached) : branch(code, i, reached);
            } else if (!take(next)) {
                return null;
            }
        }
        return null;
    }

    private @Nullable RowForm branch(List<Instruction> code, int at, BitSet reached) {
        int opcode = code.get(at).opcode();
        Object asked = stack.pop();
        boolean isOfNull = opcode == Opcodes.IFNULL || opcode == Opcodes.IFNONNULL;
        boolean isKnown = projection.use(asked) || (isOfNull && projection.mayCompute());
        if (!isKnown || (opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE && !projection.use(stack.pop()))) {
            return null;
        }
        ProjectedCode jumped = new ProjectedCode(projection, loader, depth);
        jumped.stack.addAll(stack);
        jumped.variables.putAll(variables);
        RowForm one = jumped.follow(code, code.get(at).jump(), reached);
        RowForm other = one == null ? null : follow(code, at + 1, reached);
        return one == null || other == null ? null : projection.either(one, other);
    }

    /** What the function holds is in no column yet. */
    private @Nullable RowForm form(Object value) {
        if (value instanceof Held held && projection.mayCompute()) {
            return held.value() != null && ConstantClasses.isValue(held.value().getClass())
                    ? new Column(
                            Projection.COMPUTED, Widening.unbox(held.value().getClass()))
                    : UNKNOWN;
        }
        return value instanceof RowForm form ? form : null;
    }

    private boolean take(Instruction next) {
        return switch (next.opcode()) {
            case Opcodes.ALOAD, Opcodes.ILOAD, Opcodes.LLOAD, Opcodes.FLOAD, Opcodes.DLOAD ->
                push(variables.get(next.variable()));
            case Opcodes.ASTORE, Opcodes.ISTORE, Opcodes.LSTORE, Opcodes.FSTORE, Opcodes.DSTORE ->
                variables.put(next.variable(), stack.pop()) != this;
            case Opcodes.CHECKCAST -> isOf(stack.element(), next.owner()) || projection.use(stack.element());
            case Opcodes.DUP -> push(stack.element());
            case Opcodes.NEW ->
                push(MethodCode.named(next.owner(), loader)
                        .filter(RecordShape::isPlain)
                        .map(Unmade::new)
                        .orElse(null));
            case Opcodes.GETFIELD -> push(field(stack.pop(), next));
            case Opcodes.GETSTATIC -> PureCode.isPure(next, loader) && push(computed(List.of(), Object.class));
            case Opcodes.INVOKESPECIAL -> next.name().equals("<init>") && make(next);
            case Opcodes.INVOKESTATIC, Opcodes.INVOKEDYNAMIC ->
                push(call(next, pop(Type.getArgumentCount(next.type()))));
            case Opcodes.INVOKEVIRTUAL, Opcodes.INVOKEINTERFACE ->
                push(call(next, pop(Type.getArgumentCount(next.type()) + 1)));
            default ->
                PureCode.operands(next.opcode()) >= 0
                        && push(computed(pop(PureCode.operands(next.opcode())), Object.class));
        };
    }

    private boolean push(@Nullable Object value) {
        if (value != null) {
            stack.push(value);
        }
        return value != null;
    }

    private List<Object> pop(int count) {
        List<Object> taken = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            taken.add(0, stack.pop());
        }
        return taken;
    }

    private @Nullable RowForm computed(List<Object> operands, Class<?> type) {
        return projection.mayCompute() && operands.stream().allMatch(projection::use)
                ? new Column(Projection.COMPUTED, type)
                : null;
    }

    /** Whether a cast changes nothing, whatever the value is. */
    private boolean isOf(Object value, String type) {
        return MethodCode.named(type, loader)
                .filter(cast -> cast.isAssignableFrom(Widening.box(Projection.typeOf(value))))
                .isPresent();
    }

    /** What may be missing is looked into only where the function is called, and fails if it is. */
    private Object there(Object value) {
        return value instanceof Perhaps perhaps && projection.mayCompute() ? perhaps.form() : value;
    }

    private @Nullable Object field(Object owner, Instruction access) {
        if (there(owner) instanceof Made made) {
            return made.field(access.owner(), access.name());
        }
        Object value = owner instanceof Held held && held.value() instanceof Record record
                ? FunctionKey.components(record).get(access.name())
                : null;
        return value == null ? null : new Held(value);
    }

    /** Calls the constructor of the record that lies below its arguments, twice. */
    private boolean make(Instruction call) {
        List<Object> arguments = pop(Type.getArgumentCount(call.type()));
        return stack.pop() instanceof Unmade unmade
                && stack.pop() == unmade
                && !arguments.isEmpty()
                && RecordShape.of(unmade.type()).isCanonical(call.type())
                && push(made(RecordShape.of(unmade.type()), arguments));
    }

    private @Nullable RowForm made(RecordShape shape, List<Object> arguments) {
        List<RowForm> parts = new ArrayList<>();
        for (Object argument : arguments) {
            RowForm part =
                    as(form(argument), shape.components().get(parts.size()).type());
            if (part == null) {
                return null;
            }
            parts.add(part);
        }
        return new Made(shape, parts);
    }

    /** A small number becomes a wider one without any instruction, which its column does not. */
    private @Nullable RowForm as(@Nullable RowForm form, Class<?> type) {
        if (form != null && type.isPrimitive() && Projection.typeOf(form) != type) {
            return computed(List.of(form), type);
        }
        return form == null ? null : Projection.as(form, type);
    }

    /** What a call gives; the object that it is called on is the first argument. */
    @Nullable
    RowForm call(Instruction call, List<Object> arguments) {
        Type returned = Type.getReturnType(call.type());
        Class<?> number = Widening.primitive(returned);
        Object first = arguments.isEmpty() ? UNKNOWN : there(arguments.get(0));
        if (returned.getSort() == Type.VOID) {
            return null;
        } else if (call.opcode() == Opcodes.INVOKEINTERFACE
                && FunctionReads.isMethod(call.name())
                && arguments.size() == 2
                && first instanceof Held held
                && held.value() != null
                && arguments.get(1) instanceof RowForm value) {
            return as(projection.apply(held.value(), value, depth + 1), number == null ? Object.class : number);
        }
        RowForm part = call.opcode() == Opcodes.INVOKEVIRTUAL && first instanceof Made made
                ? made.part(Accessors.name(call.owner(), call.name(), call.type()))
                : null;
        if (part != null) {
            return part;
        }
        Optional<CalledCode> called =
                CalledCode.of(call, loader).filter(code -> code.isStatic() || first instanceof Made);
        return called.isPresent()
                ? as(inline(called.get(), arguments), number == null ? Object.class : number)
                : callOfJdk(call, arguments, number);
    }

    private @Nullable RowForm inline(CalledCode called, List<Object> arguments) {
        Map<Integer, Object> given = new HashMap<>();
        int own = called.isStatic() ? 0 : 1;
        for (int i = 0; i < arguments.size(); i++) {
            given.put(i < own ? 0 : called.variable(i - own), arguments.get(i));
        }
        return new ProjectedCode(projection, loader, depth + 1).follow(called.instructions(), given);
    }

    /** A number that is put into its box, or taken out of it, stays a column. */
    private @Nullable RowForm callOfJdk(Instruction call, List<Object> arguments, @Nullable Class<?> number) {
        Class<?> type = number != null
                ? number
                : MethodCode.named(Type.getReturnType(call.type()).getInternalName(), loader)
                        .<Class<?>>map(Widening::unbox)
                        .orElse(Object.class);
        if (type.isPrimitive()
                && arguments.size() == 1
                && arguments.get(0) instanceof Column column
                && column.type() == type
                && call.owner().equals(Type.getInternalName(Widening.box(type)))
                && call.name().equals(number == null ? "valueOf" : type.getName() + "Value")) {
            return column;
        }
        return PureCode.isPure(call, loader) ? computed(arguments, type) : null;
    }
}
