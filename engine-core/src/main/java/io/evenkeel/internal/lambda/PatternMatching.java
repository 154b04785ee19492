package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Rewrites the pattern switches and record patterns of Java 21 into ordinary branches, so that all analyses understand them.
 * The result is only analysed, and never run. Thread-safe.
 *
 * <p>A pattern switch is compiled to a loop. A dynamic call of {@code SwitchBootstraps} returns the first case from a start
 * index on that matches the selector. If a guard or nested pattern of that case fails, the code stores a later start index and
 * jumps back. Wherever a constant start index is stored right before the dynamic call is reached, this class inserts the
 * tests of the remaining cases. In the code of {@code javac} that leaves the call unreachable; in any other, the analysis
 * still meets it as an unknown call.
 *
 * <p>A record pattern has a handler that wraps an exception of an accessor in a {@code MatchException}. Without the handler
 * the method throws for the same inputs, and for such inputs the engine calls the original.
 */
final class PatternMatching {

    /** The inserted code is quadratic in the number of cases. */
    private static final int MAX_CASES = 32;

    private static final ClassValue<Map<MethodNode, MethodNode>> LOWERED = new ClassValue<>() {
        @Override
        protected Map<MethodNode, MethodNode> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private PatternMatching() {}

    /** Returns {@link ClassFiles#code} without pattern matching; the same object for each call. */
    static Optional<MethodNode> loweredCode(Class<?> owner, String name, String descriptor) {
        return ClassFiles.code(owner, name, descriptor)
                .map(code -> LOWERED.get(owner).computeIfAbsent(code, PatternMatching::lower));
    }

    private static MethodNode lower(MethodNode original) {
        // Another handler could catch the MatchException.
        boolean dropsHandlers = !original.tryCatchBlocks.isEmpty()
                && original.tryCatchBlocks.stream().allMatch(PatternMatching::onlyWraps);
        if (!dropsHandlers
                && Arrays.stream(original.instructions.toArray()).allMatch(next -> Dispatch.at(next) == null)) {
            return original;
        }
        MethodNode code = copy(original);
        if (dropsHandlers) {
            code.tryCatchBlocks.clear();
        }
        for (AbstractInsnNode next : code.instructions.toArray()) {
            if (next instanceof VarInsnNode store && store.getOpcode() == Opcodes.ISTORE) {
                insertTests(code.instructions, store);
            }
        }
        code.instructions.get(0); // builds the lazy index, so that threads can share the list
        return code;
    }

    /** Returns whether a handler is {@code throw new MatchException(e.toString(), e)}. */
    private static boolean onlyWraps(TryCatchBlockNode block) {
        AbstractInsnNode next = skipLabels(block.handler);
        for (int opcode : new int[] {
            Opcodes.ASTORE,
            Opcodes.NEW,
            Opcodes.DUP,
            Opcodes.ALOAD,
            Opcodes.INVOKEVIRTUAL,
            Opcodes.ALOAD,
            Opcodes.INVOKESPECIAL,
            Opcodes.ATHROW
        }) {
            if (next == null
                    || next.getOpcode() != opcode
                    || (next instanceof TypeInsnNode created && !created.desc.equals("java/lang/MatchException"))
                    || (opcode == Opcodes.INVOKEVIRTUAL
                            && !(next instanceof MethodInsnNode call
                                    && call.owner.equals("java/lang/Throwable")
                                    && call.name.equals("toString")))) {
                return false;
            }
            next = next.getNext();
        }
        return true;
    }

    /** Unlike {@link MethodNode#accept}, this does not change the original, which threads share. */
    private static MethodNode copy(MethodNode original) {
        Map<LabelNode, LabelNode> labels = new HashMap<>();
        for (AbstractInsnNode next : original.instructions) {
            if (next instanceof LabelNode label) {
                labels.put(label, new LabelNode());
            }
        }
        MethodNode copy = new MethodNode(original.access, original.name, original.desc, null, null);
        copy.maxLocals = original.maxLocals;
        copy.maxStack = original.maxStack;
        original.instructions.forEach(next -> copy.instructions.add(next.clone(labels)));
        for (TryCatchBlockNode block : original.tryCatchBlocks) {
            copy.tryCatchBlocks.add(new TryCatchBlockNode(
                    labels.get(block.start), labels.get(block.end), labels.get(block.handler), block.type));
        }
        return copy;
    }

    /** Inserts the tests after an instruction if it stores the start index of a switch that follows. */
    private static void insertTests(InsnList code, VarInsnNode store) {
        int start = RowLiterals.pushed(store.getPrevious());
        AbstractInsnNode next = store.getNext();
        JumpInsnNode restart = next instanceof JumpInsnNode jump && jump.getOpcode() == Opcodes.GOTO ? jump : null;
        Dispatch dispatch = Dispatch.at(skipLabels(restart == null ? next : restart.label));
        if (dispatch != null
                && dispatch.startVariable() == store.var
                && start >= 0
                && start <= dispatch.call().bsmArgs.length) {
            code.insert(store, dispatch.tests(start));
            if (restart != null) {
                code.remove(restart);
            }
        }
    }

    private static @Nullable AbstractInsnNode skipLabels(@Nullable AbstractInsnNode from) {
        AbstractInsnNode next = from;
        while (next instanceof LabelNode) {
            next = next.getNext();
        }
        return next;
    }

    /** Four instructions that load the selector and the start index, find the case, and jump to it. */
    private record Dispatch(int selector, int startVariable, InvokeDynamicInsnNode call) {

        /** Returns the dispatch that begins with an instruction, if all its cases are understood; otherwise null. */
        static @Nullable Dispatch at(@Nullable AbstractInsnNode first) {
            if (first instanceof VarInsnNode selector
                    && selector.getOpcode() <= Opcodes.ALOAD
                    && selector.getNext() instanceof VarInsnNode start
                    && start.getOpcode() == Opcodes.ILOAD
                    && start.getNext() instanceof InvokeDynamicInsnNode call
                    && call.bsm.getOwner().equals("java/lang/runtime/SwitchBootstraps")
                    && List.of("typeSwitch", "enumSwitch").contains(call.bsm.getName())
                    && call.bsmArgs.length <= MAX_CASES
                    && Arrays.stream(call.bsmArgs).allMatch(label -> isUnderstood(label, selectorType(call)))
                    && (call.getNext() instanceof TableSwitchInsnNode
                            || call.getNext() instanceof LookupSwitchInsnNode)) {
                return new Dispatch(selector.var, start.var, call);
            }
            return null;
        }

        /** Record patterns that share a primitive component have a switch on it, whose labels are all its own type. */
        private static boolean isUnderstood(Object label, Type selector) {
            if (selector.getSort() >= Type.ARRAY) {
                return label instanceof Type || label instanceof String || enumConstant(label) != null;
            }
            return label instanceof ConstantDynamic constant
                    && isMadeBy(constant, "primitiveClass")
                    && constant.getName().equals(selector.getDescriptor());
        }

        /** Returns the instruction that loads the constant if a label is an {@code EnumDesc}; otherwise null. */
        private static @Nullable FieldInsnNode enumConstant(Object label) {
            List<Object> parts = argumentsOf(label, "java/lang/Enum$EnumDesc");
            List<Object> type =
                    parts.size() == 2 ? argumentsOf(parts.get(0), "java/lang/constant/ClassDesc") : List.of();
            if (type.size() == 1 && type.get(0) instanceof String binaryName && parts.get(1) instanceof String name) {
                return load(Type.getObjectType(binaryName.replace('.', '/')), name);
            }
            return null;
        }

        /** Returns the arguments if a constant is the result of the factory {@code of} of a class; otherwise none. */
        private static List<Object> argumentsOf(Object label, String owner) {
            return label instanceof ConstantDynamic constant
                            && isMadeBy(constant, "invoke")
                            && constant.getBootstrapMethodArgument(0) instanceof Handle factory
                            && factory.getOwner().equals(owner)
                            && factory.getName().equals("of")
                    ? IntStream.range(1, constant.getBootstrapMethodArgumentCount())
                            .mapToObj(constant::getBootstrapMethodArgument)
                            .toList()
                    : List.of();
        }

        private static boolean isMadeBy(ConstantDynamic constant, String bootstrap) {
            return constant.getBootstrapMethod().getOwner().equals("java/lang/invoke/ConstantBootstraps")
                    && constant.getBootstrapMethod().getName().equals(bootstrap);
        }

        private static FieldInsnNode load(Type enumType, String constant) {
            return new FieldInsnNode(Opcodes.GETSTATIC, enumType.getInternalName(), constant, enumType.getDescriptor());
        }

        private static Type selectorType(InvokeDynamicInsnNode call) {
            return Type.getArgumentTypes(call.desc)[0];
        }

        /** Returns code that jumps to the first matching case from an index on. A null selector has the case -1. */
        InsnList tests(int start) {
            InsnList code = new InsnList();
            if (selectorType(call).getSort() < Type.ARRAY) {
                code.add(new JumpInsnNode(Opcodes.GOTO, target(start)));
                return code;
            }
            code.add(loadSelector());
            jumpUnless(Opcodes.IFNONNULL, -1, code);
            for (int index = start; index < call.bsmArgs.length; index++) {
                jumpUnless(test(call.bsmArgs[index], code), index, code);
            }
            code.add(new JumpInsnNode(Opcodes.GOTO, target(call.bsmArgs.length)));
            return code;
        }

        /** Adds the test of a label, and returns the opcode that jumps if it fails. */
        private int test(Object label, InsnList code) {
            if (label instanceof Type type) {
                code.add(loadSelector());
                code.add(new TypeInsnNode(Opcodes.INSTANCEOF, type.getInternalName()));
                return Opcodes.IFEQ;
            }
            FieldInsnNode constant =
                    label instanceof String name && call.bsm.getName().equals("enumSwitch")
                            ? load(selectorType(call), name)
                            : enumConstant(label);
            if (constant != null) {
                code.add(loadSelector());
                code.add(constant);
                return Opcodes.IF_ACMPNE;
            }
            code.add(new LdcInsnNode(label));
            code.add(loadSelector());
            code.add(new MethodInsnNode(Opcodes.INVOKEVIRTUAL, "java/lang/String", "equals", "(Ljava/lang/Object;)Z"));
            return Opcodes.IFEQ;
        }

        /** A path ends at any jump to earlier code, so the jump to a case is reached only if it is taken. */
        private void jumpUnless(int opcode, int index, InsnList code) {
            LabelNode next = new LabelNode();
            code.add(new JumpInsnNode(opcode, next));
            code.add(new JumpInsnNode(Opcodes.GOTO, target(index)));
            code.add(next);
        }

        private VarInsnNode loadSelector() {
            return new VarInsnNode(Opcodes.ALOAD, selector);
        }

        private LabelNode target(int index) {
            if (call.getNext() instanceof TableSwitchInsnNode table) {
                return index >= table.min && index <= table.max ? table.labels.get(index - table.min) : table.dflt;
            }
            LookupSwitchInsnNode lookup = (LookupSwitchInsnNode) call.getNext();
            int position = lookup.keys.indexOf(index);
            return position < 0 ? lookup.dflt : lookup.labels.get(position);
        }
    }
}
