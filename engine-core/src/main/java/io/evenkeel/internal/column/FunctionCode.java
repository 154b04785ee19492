package io.evenkeel.internal.column;

import io.evenkeel.internal.codec.MethodCode.Instruction;
import io.evenkeel.internal.column.Given.Both;
import io.evenkeel.internal.column.Given.Held;
import io.evenkeel.internal.column.Given.Other;
import io.evenkeel.internal.column.Given.Part;
import io.evenkeel.record.Pair;
import java.util.ArrayDeque;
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
 * Reads the code of a function for {@link FunctionReads}. Code without loops is followed along each of its ways, with
 * what lies on the stack. In other code each use of the value is looked at by itself, and what is given counts as looked at.
 * Confined to one thread.
 */
final class FunctionCode {

    private static final String PAIR = Type.getInternalName(Pair.class);

    /** Methods that call others are followed less far than functions that hold others: each may call several. */
    private static final int DEPTH_OF_CALL = 3;

    /** Ways double with each branch. */
    private static final int MOST_BRANCHES = 24;

    private final List<Instruction> code;
    private final Map<Integer, Given> arguments;
    private final @Nullable ClassLoader loader;
    private final int depth;
    private PartsRead read = PartsRead.NOTHING;

    private final BitSet reached = new BitSet();
    private int branches;

    /** @param arguments the variables that are there at the start: the value, and what the function holds */
    FunctionCode(List<Instruction> code, Map<Integer, Given> arguments, @Nullable ClassLoader loader, int depth) {
        this.code = code;
        this.arguments = arguments;
        this.loader = loader;
        this.depth = depth;
    }

    FunctionReads reads() {
        try {
            Given given = new Line().follow(0);
            if (given != null && reached.cardinality() == code.size()) { // handlers of exceptions are not reached

                return new FunctionReads(read, given);
            }
        } catch (NoSuchElementException e) {
            // another compiler's code, which takes from the stack what was not seen to come there
        }
        read = PartsRead.NOTHING;
        new Uses().find();
        return new FunctionReads(read, new Other());
    }

    private void readAll(Given used) {
        read = read.and(used.read(PartsRead.ALL));
    }

    /** What a function that is held makes of something. */
    private Given apply(Given function, String method, Given value) {
        if (!(function instanceof Held held) || !FunctionReads.isMethod(method)) {
            readAll(value);
            return new Other();
        }
        FunctionReads reads = FunctionReads.of(held.held(), depth + 1);
        read = read.and(value.read(reads.read()));
        return reads.given().of(value);
    }

    /** What a method looks at and gives that gets such arguments; nothing if that can't be told. */
    private Optional<FunctionReads> call(Instruction call, Given owner, List<Given> taken) {
        if (!(owner instanceof Other || owner instanceof Given.Exactly)
                || depth >= FunctionReads.MOST_DEPTH
                || taken.stream().noneMatch(Part.class::isInstance)
                || taken.stream().anyMatch(given -> given instanceof Both || given instanceof Given.Either)) {
            return Optional.empty();
        }
        return CalledCode.of(call, loader, owner).map(called -> {
            Map<Integer, Given> variables = new HashMap<>();
            for (int argument = 0; argument < taken.size(); argument++) {
                variables.put(called.variable(argument), taken.get(argument));
            }
            return new FunctionCode(called.instructions(), variables, loader, depth + DEPTH_OF_CALL).reads();
        });
    }

    private static boolean takesOne(Instruction call) {
        return call.opcode() == Opcodes.INVOKEINTERFACE && call.type().startsWith("(Ljava/lang/Object;)");
    }

    /** One way through the code. */
    private final class Line {

        private final Deque<Given> stack = new ArrayDeque<>();
        private final Map<Integer, Given> variables = new HashMap<>(arguments);

        /** What is given from a place on; null if there are loops, or instructions that are not known. */
        @Nullable
        Given follow(int from) {
            for (int i = from; i < code.size(); i++) {
                Instruction next = code.get(i);
                reached.set(i);
                if (next.jump() >= 0) {
                    return next.opcode() == Opcodes.GOTO ? follow(next.jump()) : branch(next, i + 1);
                } else if (next.opcode() == Opcodes.ARETURN) {
                    return stack.pop();
                } else if (next.opcode() >= Opcodes.IRETURN && next.opcode() <= Opcodes.DRETURN) {
                    readAll(stack.pop());
                    return new Other();
                } else if (!take(next)) {
                    return null;
                }
            }
            return null;
        }

        private @Nullable Given branch(Instruction jump, int behind) {
            int opcode = jump.opcode();
            if (++branches > MOST_BRANCHES || opcode == Opcodes.JSR) {
                return null;
            }
            read = read.and(stack.pop()
                    .read(opcode == Opcodes.IFNULL || opcode == Opcodes.IFNONNULL ? PartsRead.NOTHING : PartsRead.ALL));
            if (opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE) {
                readAll(stack.pop());
            }
            Line jumped = new Line();
            jumped.stack.addAll(stack);
            jumped.variables.putAll(variables);
            Given one = jumped.follow(jump.jump());
            Given other = one == null ? null : follow(behind);
            if (one == null || other == null) {
                return null;
            }
            return one instanceof Other && other instanceof Other ? one : new Given.Either(one, other);
        }

        private boolean take(Instruction next) {
            int opcode = next.opcode();
            switch (opcode) {
                case Opcodes.ALOAD -> stack.push(variables.getOrDefault(next.variable(), new Other()));
                case Opcodes.ASTORE -> variables.put(next.variable(), stack.pop());
                case Opcodes.CHECKCAST, Opcodes.IINC, Opcodes.NOP -> {}
                case Opcodes.DUP -> stack.push(stack.element());
                case Opcodes.POP -> stack.pop();
                case Opcodes.NEW, Opcodes.GETSTATIC -> stack.push(new Other());
                case Opcodes.GETFIELD -> stack.push(field(stack.pop(), next.name()));
                case Opcodes.INVOKEVIRTUAL,
                        Opcodes.INVOKEINTERFACE,
                        Opcodes.INVOKESPECIAL,
                        Opcodes.INVOKESTATIC,
                        Opcodes.INVOKEDYNAMIC -> call(next);
                default -> {
                    return compute(next);
                }
            }
            return true;
        }

        /** Numbers: what they are computed of is looked at. */
        private boolean compute(Instruction next) {
            int opcode = next.opcode();
            int taken;
            if (PureCode.operands(opcode) >= 0) {
                taken = PureCode.operands(opcode);
            } else if (opcode >= Opcodes.ILOAD && opcode < Opcodes.ALOAD) {
                readAll(variables.getOrDefault(next.variable(), new Other()));
                taken = 0;
            } else if (opcode >= Opcodes.ISTORE && opcode < Opcodes.ASTORE) {
                readAll(stack.pop());
                variables.put(next.variable(), new Other());
                return true;
            } else if (opcode == Opcodes.ARRAYLENGTH || opcode == Opcodes.INSTANCEOF) {
                taken = 1;
            } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
                taken = 2;
            } else {
                return false;
            }
            for (int i = 0; i < taken; i++) {
                readAll(stack.pop());
            }
            stack.push(new Other());
            return true;
        }

        private Given field(Given owner, String name) {
            Object held = owner instanceof Held self && self.held().getClass().isRecord()
                    ? FunctionKey.components(self.held()).get(name)
                    : null;
            readAll(owner);
            return held == null ? new Other() : new Held(held);
        }

        private void call(Instruction next) {
            Deque<Given> taken = new ArrayDeque<>();
            for (int i = Type.getArgumentTypes(next.type()).length; i > 0; i--) {
                taken.push(stack.pop());
            }
            boolean hasOwner = next.opcode() != Opcodes.INVOKESTATIC && next.opcode() != Opcodes.INVOKEDYNAMIC;
            Given owner = hasOwner ? stack.pop() : new Other();
            boolean makesPair = next.owner().equals(PAIR)
                    && taken.size() == 2
                    && (next.name().equals("<init>") || next.name().equals("of"));
            if (makesPair) {
                if (hasOwner) {
                    stack.pop(); // it was there twice
                }
                stack.push(new Both(taken.pop(), taken.pop()));
            } else if (next.opcode() == Opcodes.INVOKEVIRTUAL && taken.isEmpty() && owner instanceof Part part) {
                FunctionReads got = part.accessor(next.owner(), next.name(), next.type());
                read = read.and(got.read());
                give(next, got.given());
            } else if (next.opcode() == Opcodes.INVOKEVIRTUAL
                    && taken.isEmpty()
                    && (owner instanceof Both || owner instanceof Given.Either)) {
                FunctionReads got = Part.ALL.accessor(next.owner(), next.name(), next.type());
                read = read.and(owner.read(got.read()));
                give(next, got.given().of(owner));
            } else if (owner instanceof Held order && next.name().equals("compare") && taken.size() == 2) {
                PartsRead compared = FunctionReads.ofOrder(order.held(), depth + 1);
                taken.forEach(value -> read = read.and(value.read(compared)));
                give(next, new Other());
            } else if (takesOne(next)) {
                give(next, apply(owner, next.name(), taken.pop()));
            } else {
                Optional<FunctionReads> ofMethod = FunctionCode.this.call(next, owner, List.copyOf(taken));
                if (ofMethod.isPresent()) {
                    read = read.and(ofMethod.get().read());
                    give(next, ofMethod.get().given());
                    return;
                }
                Optional<FunctionReads> ofIterable =
                        next.opcode() == Opcodes.INVOKEINTERFACE && owner instanceof Part part
                                ? part.ofIterable(next.owner(), next.name())
                                : Optional.empty();
                ofIterable.ifPresentOrElse(got -> read = read.and(got.read()), () -> readAll(owner));
                taken.forEach(FunctionCode.this::readAll);
                give(next, ofIterable.map(FunctionReads::given).orElseGet(Other::new));
            }
        }

        private void give(Instruction call, Given result) {
            if (!call.type().endsWith(")V")) {
                stack.push(result);
            }
        }
    }

    /** Each use of the value by itself, from where it is loaded. */
    private final class Uses {

        /** What is a part of the value, of the variables. */
        private final Map<Integer, Part> parts = new HashMap<>();

        void find() {
            arguments.forEach((variable, given) -> {
                if (given instanceof Part part) {
                    parts.put(variable, part);
                }
            });
            for (int i = 0; i < code.size(); i++) {
                Instruction next = code.get(i);
                Part part = parts.get(next.variable());
                if (part != null && next.opcode() != Opcodes.ALOAD) {
                    read = PartsRead.ALL; // it becomes something else
                } else if (part != null) {
                    i = use(part, i);
                }
            }
        }

        /** Looks at what is done with a part that is loaded; gives the place of the last instruction for that. */
        private int use(Part loaded, int load) {
            Part part = loaded;
            for (int i = load + 1; i < code.size(); i++) {
                Instruction next = code.get(i);
                Optional<FunctionReads> given = next.opcode() == Opcodes.INVOKEINTERFACE
                        ? part.ofIterable(next.owner(), next.name())
                        : Optional.empty();
                if (given.isPresent()
                        || (next.opcode() == Opcodes.INVOKEVIRTUAL
                                && next.type().startsWith("()"))) {
                    Part owner = part;
                    FunctionReads got = given.orElseGet(() -> owner.accessor(next.owner(), next.name(), next.type()));
                    read = read.and(got.read());
                    if (!(got.given() instanceof Part inner)) {
                        return i;
                    }
                    part = inner;
                } else if (next.opcode() == Opcodes.IFNULL || next.opcode() == Opcodes.IFNONNULL) {
                    read = read.and(part.read(PartsRead.NOTHING));
                    return i;
                } else if (next.opcode() == Opcodes.ASTORE && isOnlyStore(next)) {
                    parts.put(next.variable(), part);
                    return i;
                } else if (next.opcode() != Opcodes.CHECKCAST) {
                    Optional<FunctionReads> ofMethod = onlyArgument(load, i, part);
                    if (ofMethod.isPresent()) {
                        read = read.and(ofMethod.get().read(PartsRead.ALL));
                        return i;
                    }
                    if (takesOne(next) && isAlone(load, i)) {
                        Instruction before = code.get(load - 1);
                        readAll(apply(arguments.getOrDefault(before.variable(), new Other()), next.name(), part));
                    } else {
                        readAll(part);
                    }
                    return i - 1;
                }
            }
            return code.size();
        }

        /** What a method looks at that gets the part and nothing else. */
        private Optional<FunctionReads> onlyArgument(int load, int at, Part part) {
            Instruction call = code.get(at);
            boolean isVirtual = call.opcode() == Opcodes.INVOKEVIRTUAL;
            if ((!isVirtual && call.opcode() != Opcodes.INVOKESTATIC) || Type.getArgumentCount(call.type()) != 1) {
                return Optional.empty();
            }
            Instruction before = isVirtual && isAlone(load, at) ? code.get(load - 1) : null;
            Given owner = before != null && stores(before.variable()) == 0 ? arguments.get(before.variable()) : null;
            return FunctionCode.this.call(call, owner instanceof Given.Exactly ? owner : new Other(), List.of(part));
        }

        /** Whether what lies below the value on the stack is what the instruction before loaded. */
        private boolean isAlone(int load, int call) {
            return load > 0
                    && code.get(load - 1).opcode() == Opcodes.ALOAD
                    && code.subList(load, call + 1).stream().noneMatch(Instruction::isTarget);
        }

        private boolean isOnlyStore(Instruction store) {
            return !arguments.containsKey(store.variable()) && stores(store.variable()) == 1;
        }

        private long stores(int variable) {
            return code.stream()
                    .filter(next -> next.variable() == variable && next.opcode() != Opcodes.ALOAD)
                    .count();
        }
    }
}
