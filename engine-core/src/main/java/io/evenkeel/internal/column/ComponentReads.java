package io.evenkeel.internal.column;

import io.evenkeel.internal.codec.MethodCode;
import io.evenkeel.internal.codec.MethodCode.Instruction;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.column.RowForm.Column;
import io.evenkeel.internal.column.RowForm.Made;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Tells which components of a record a function reads, and whether it gives one of them as it is, as far as its code shows:
 * that of a lambda is a method of the class that it stands in. Where a record is handed on, all may be read. Immutable.
 */
public final class ComponentReads {

    /** Functions that hold functions that hold others are followed so far. */
    private static final int MOST_DEPTH = 8;

    /** Methods that call others with the record are followed less far: each may call several. */
    private static final int DEPTH_OF_CALL = 2;

    private final RowForm form;

    /**
     * What a function reads.
     *
     * @param components the columns that are read, null if all may be
     * @param copied the column that it gives, perhaps as a wider number; below 0 if it does more
     * @param given as what it gives it: a primitive type, a box, or {@code Object} for any other object
     * @param isPure whether equal components give equal results, however often it is called
     * @param part what it gives, if that is a part of the row as it is, or the row; else null
     */
    record Reads(
            @Nullable BitSet components,
            int copied,
            Class<?> given,
            boolean isPure,
            @Nullable RowForm part) {

        static final Reads ALL = new Reads(null, -1, Object.class, false, null);

        static Reads of(@Nullable BitSet components, boolean isPure) {
            return new Reads(components, -1, Object.class, isPure, null);
        }

        static Reads ofColumn(Column column, Class<?> given) {
            return new Reads(column.columns(), column.number(), given, true, column);
        }

        /** Whether the function only takes the row apart. */
        boolean isPart() {
            return part != null;
        }
    }

    ComponentReads(RowForm form) {
        this.form = form;
    }

    ComponentReads(Class<?> record) {
        this(Made.of(RecordShape.of(record)));
    }

    /** For records of a class; none if its constructor does more than assign the components. */
    public static Optional<ComponentReads> of(Class<?> record) {
        return RecordLoops.of(record).map(RecordLoops::reads);
    }

    /** The components that are in one of two sets; null, for all, if one of them is. */
    public static @Nullable BitSet union(@Nullable BitSet some, @Nullable BitSet others) {
        if (some == null || others == null) {
            return null;
        }
        BitSet all = (BitSet) some.clone();
        all.or(others);
        return all;
    }

    /** The components that a function reads; null if it may be all. */
    public @Nullable BitSet components(Object function) {
        return of(function).components();
    }

    /** Whether equal records give equal results of a function, however often it is called, as far as its code shows. */
    public boolean isPure(Object function) {
        return of(function).isPure();
    }

    /** The function that gives records of which somebody looks at such parts only; none if it may be all. */
    public Optional<SomeComponents> some(PartsRead read) {
        BitSet found = columns(read);
        Class<?> record = ((Made) form).shape().type();
        return found.cardinality() == record.getRecordComponents().length
                ? Optional.empty()
                : Optional.of(new SomeComponents(Type.getInternalName(record), found));
    }

    /** The columns that are looked at by who looks at such parts of a row. */
    BitSet columns(PartsRead read) {
        BitSet found = new BitSet();
        add(form, read, found);
        return found;
    }

    /** The columns that are among some, null for all, and are looked at by who looks at such parts; null for all. */
    @Nullable
    BitSet both(@Nullable BitSet some, PartsRead read) {
        BitSet found = columns(read);
        if (some != null) {
            found.and(some);
        }
        return some == null && found.equals(form.columns()) ? null : found;
    }

    private static void add(RowForm at, PartsRead read, BitSet found) {
        if (read.isAll() || !(at instanceof Made made)) {
            at.addColumns(found);
            return;
        }
        read.parts().forEach((accessor, more) -> {
            RowForm part = made.part(accessor);
            if (part == null) {
                addMethod(made, accessor, found);
            } else {
                add(part, more, found);
            }
        });
    }

    /** The columns that a method of a record looks at which is no accessor; all if that can't be told. */
    private static void addMethod(Made record, String method, BitSet found) {
        String owner = Type.getInternalName(record.shape().type());
        int type = method.indexOf('(');
        BitSet read = type < 0 || !method.startsWith(owner + '.')
                ? null
                : ofMethod(
                                new Instruction(
                                        Opcodes.INVOKEVIRTUAL,
                                        owner,
                                        method.substring(owner.length() + 1, type),
                                        method.substring(type),
                                        -1,
                                        false),
                                record.shape().type().getClassLoader(),
                                record,
                                -1,
                                0)
                        .components();
        if (read == null) {
            record.addColumns(found);
        } else {
            found.or(read);
        }
    }

    /**
     * What a method reads that gets a record.
     *
     * @param argument which one the record is; below 0 if the method is its own
     */
    private static Reads ofMethod(
            Instruction call, @Nullable ClassLoader loader, RowForm record, int argument, int depth) {
        if (depth > MOST_DEPTH) {
            return Reads.ALL;
        }
        Reads reads = CalledCode.of(call, loader)
                .map(called ->
                        new Body(called, record, argument < 0 ? 0 : called.variable(argument), loader, depth).reads())
                .orElse(Reads.ALL);
        return Reads.of(reads.components(), reads.isPure());
    }

    /** What a function reads that takes such rows. */
    Reads of(Object function) {
        return of(function, form, 0);
    }

    /** What a function reads that takes a part of such rows. */
    Reads of(Object function, RowForm part) {
        return of(function, part, 0);
    }

    private static Reads of(Object function, RowForm row, int depth) {
        if (depth > MOST_DEPTH) {
            return Reads.ALL;
        } else if (function instanceof SomeParts some) {
            BitSet found = new BitSet();
            add(row, some.read(), found);
            return Reads.of(found, true);
        } else if (function instanceof SomeComponents some) {
            return row instanceof Made made && some.isOf(made.shape().type())
                    ? Reads.of(columns(made, some.read()), true)
                    : Reads.ALL;
        }
        Optional<SerializedLambda> lambda = FunctionKey.lambda(function);
        Type asked = Type.getType(Object.class);
        if (lambda.isPresent()) {
            asked = Type.getReturnType(lambda.get().getFunctionalInterfaceMethodSignature());
        }
        Optional<RowForm> part = Projection.of(function, row);
        if (part.isPresent()) {
            return ofPart(part.get(), row, asked);
        }
        Reads reads = lambda.map(found -> of(found, function.getClass().getClassLoader(), row, depth))
                .or(() -> FunctionReads.method(function.getClass())
                        .flatMap(method ->
                                MethodCode.of(function.getClass(), method.getName(), Type.getMethodDescriptor(method)))
                        .map(code -> new Body(function, code.instructions(), row, depth).reads()))
                .orElse(Reads.ALL);
        return reads.copied() < 0 ? reads : asked(reads, asked);
    }

    private static BitSet columns(Made record, BitSet components) {
        BitSet columns = new BitSet();
        components.stream().forEach(component -> record.parts().get(component).addColumns(columns));
        return columns;
    }

    private static Reads ofPart(RowForm part, RowForm row, Type asked) {
        if (part instanceof Column column) {
            Class<?> type = column.type().isPrimitive() ? column.type() : Object.class;
            return asked(Reads.ofColumn(column, type), asked);
        }
        return new Reads(part == row ? null : part.columns(), -1, Object.class, part != row, part);
    }

    /** What a number becomes where the function gives another type than what it copies. */
    private static Reads asked(Reads reads, Type asked) {
        Class<?> given = Widening.given(asked, reads.given());
        return given == null
                ? Reads.of(reads.components(), reads.isPure())
                : new Reads(reads.components(), reads.copied(), given, reads.isPure(), reads.part());
    }

    private static Reads of(SerializedLambda lambda, @Nullable ClassLoader loader, RowForm row, int depth) {
        return lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeVirtual
                ? lambda.getCapturedArgCount() > 0
                        ? Reads.ALL
                        : ofMethod(
                                new Instruction(
                                        Opcodes.INVOKEVIRTUAL,
                                        lambda.getImplClass(),
                                        lambda.getImplMethodName(),
                                        lambda.getImplMethodSignature(),
                                        -1,
                                        false),
                                loader,
                                row,
                                -1,
                                depth + 1)
                : code(lambda, loader)
                        .map(code -> new Body(lambda, code.instructions(), loader, row, depth).reads())
                        .orElse(Reads.ALL);
    }

    static Optional<MethodCode> code(SerializedLambda lambda, @Nullable ClassLoader loader) {
        return MethodCode.named(lambda.getImplClass(), loader)
                .flatMap(owner -> MethodCode.of(owner, lambda.getImplMethodName(), lambda.getImplMethodSignature()));
    }

    /** The code of a function, whose last parameter is the record. Confined to one thread. */
    private static final class Body {

        private final List<Instruction> code;
        private final @Nullable ClassLoader loader;
        private final int depth;

        /** What the function holds, by the variable or the name of the field in which its code finds it. */
        private final Map<Object, Object> held = new HashMap<>();

        private final RowForm form;

        /** The variable that is the row. */
        private final int row;

        Body(SerializedLambda lambda, List<Instruction> code, @Nullable ClassLoader loader, RowForm form, int depth) {
            this.code = code;
            this.form = form;
            this.loader = loader;
            this.depth = depth;
            List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(lambda.getImplMethodSignature())));
            if (lambda.getImplMethodKind() != MethodHandleInfo.REF_invokeStatic) {
                parameters.add(0, Type.getObjectType(lambda.getImplClass()));
            }
            int variable = 0;
            for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
                held.put(variable, lambda.getCapturedArg(i));
                variable += parameters.get(i).getSize();
            }
            this.row = variable;
        }

        /** The code of a method of the function's own class, such as a record that holds others. */
        Body(Object function, List<Instruction> code, RowForm form, int depth) {
            this.code = code;
            this.form = form;
            this.loader = function.getClass().getClassLoader();
            this.depth = depth;
            this.row = 1;
            if (function.getClass().isRecord()) {
                FunctionKey.components(function).forEach(held::put);
            }
        }

        /** The code of a method that gets the row in a variable. */
        Body(CalledCode called, RowForm form, int row, @Nullable ClassLoader loader, int depth) {
            this.code = called.instructions();
            this.form = form;
            this.row = row;
            this.loader = loader;
            this.depth = depth;
        }

        Reads reads() {
            BitSet read = new BitSet();
            List<Instruction> rest = new ArrayList<>();
            Reads first = null;
            int uses = 0;
            boolean isPure = true;
            for (int i = 0; i < code.size(); i++) {
                Instruction next = code.get(i);
                if (next.variable() != row) {
                    rest.add(next);
                    continue;
                } else if (next.opcode() != Opcodes.ALOAD) {
                    return Reads.ALL;
                }
                Use use = use(i, rest);
                BitSet more = use.reads().components();
                if (more == null) {
                    return Reads.ALL;
                }
                first = uses++ == 0 ? use.reads() : first;
                read.or(more);
                isPure &= use.reads().isPure();
                i = use.end();
            }
            isPure &= rest.stream().allMatch(next -> PureCode.isPure(next, loader));
            return first != null && uses == 1 ? copied(first, rest, isPure) : Reads.of(read, isPure);
        }

        /** What is given if the one thing that was got is given on. */
        private static Reads copied(Reads got, List<Instruction> rest, boolean isPure) {
            Class<?> given = got.copied() < 0 ? null : got.given();
            for (Instruction next : rest) {
                given = given == null ? null : Widening.after(next, given);
            }
            return given == null
                    ? Reads.of(got.components(), isPure)
                    : new Reads(got.components(), got.copied(), given, isPure, got.part());
        }

        /** What is read where the row is loaded, and the last instruction that belongs to it. */
        private record Use(Reads reads, int end) {}

        /**
         * Follows the row from where it is loaded: through accessors to a value, or to a function that takes it, which this one holds
         * and loaded before the row.
         */
        private Use use(int load, List<Instruction> before) {
            RowForm at = form;
            Class<?> given = boxed(at);
            int next = behindCasts(load + 1);
            while (at instanceof Made made) {
                Instruction call = code.get(next);
                RowForm part = call.opcode() == Opcodes.INVOKEVIRTUAL
                        ? made.part(Accessors.name(call.owner(), call.name(), call.type()))
                        : call.opcode() == Opcodes.GETFIELD ? made.field(call.owner(), call.name()) : null;
                if (part == null) {
                    break;
                }
                at = part;
                given = isNumber(call) && at instanceof Column column ? column.type() : boxed(at);
                next = behindCasts(next + 1);
            }
            if (at instanceof Column column) {
                return new Use(Reads.ofColumn(column, given), next - 1);
            }
            Object function = heldBefore(load);
            Instruction call = code.get(next);
            if (function != null
                    && call.opcode() == Opcodes.INVOKEINTERFACE
                    && call.type().startsWith("(Ljava/lang/Object;)")) {
                before.remove(before.size() - 1);
                return new Use(of(function, at, depth + 1), next);
            }
            Use handedOn = handedOn(at, next, before);
            return handedOn != null
                    ? handedOn
                    : new Use(at == form ? Reads.ALL : Reads.of(at.columns(), false), next - 1);
        }

        /** Whether an accessor, or a field, gives a primitive value. */
        private static boolean isNumber(Instruction access) {
            Type type = access.opcode() == Opcodes.GETFIELD
                    ? Type.getType(access.type())
                    : Type.getReturnType(access.type());
            return type.getSort() < Type.ARRAY;
        }

        /**
         * Where the row is handed to a method, with what is loaded behind it: what that reads.
         *
         * @param from the instruction behind the one that loaded the row
         */
        private @Nullable Use handedOn(RowForm at, int from, List<Instruction> before) {
            int end = from;
            while (isLoad(code.get(end))) {
                end++;
            }
            Instruction call = code.get(end);
            int arguments = call.type().startsWith("(") ? Type.getArgumentTypes(call.type()).length : 0;
            int behind = end - from;
            boolean isOwn = call.opcode() == Opcodes.INVOKEVIRTUAL && behind == arguments;
            if (!isOwn && (call.opcode() != Opcodes.INVOKESTATIC || behind >= arguments)) {
                return null;
            }
            Reads reads = ofMethod(call, loader, at, isOwn ? -1 : arguments - 1 - behind, depth + DEPTH_OF_CALL);
            if (reads.components() == null) {
                return null;
            }
            before.addAll(code.subList(from, end));
            return new Use(reads, end);
        }

        /** Whether an instruction does nothing but load a value that is not the row. */
        private boolean isLoad(Instruction next) {
            boolean isVariable = next.opcode() >= Opcodes.ILOAD && next.opcode() <= Opcodes.ALOAD;
            return !next.isTarget()
                    && (isVariable
                            ? next.variable() != row
                            : next.opcode() >= Opcodes.ACONST_NULL && next.opcode() <= Opcodes.LDC);
        }

        private int behindCasts(int from) {
            int at = from;
            while (code.get(at).opcode() == Opcodes.CHECKCAST) {
                at++;
            }
            return at;
        }

        /** The class of a value as an object. */
        private static Class<?> boxed(RowForm at) {
            return at instanceof Column column && column.type().isPrimitive()
                    ? Widening.box(column.type())
                    : Object.class;
        }

        /** What the instruction before that loaded, if the function holds it. */
        private @Nullable Object heldBefore(int load) {
            if (load == 0 || code.get(load).isTarget()) {
                return null;
            }
            Instruction last = code.get(load - 1);
            return last.opcode() == Opcodes.ALOAD
                    ? held.get(last.variable())
                    : last.opcode() == Opcodes.GETFIELD ? held.get(last.name()) : null;
        }
    }
}
