package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.LogicalType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Finds the parts of a method whose branches meet again, and leave only single values behind: conditional expressions, and
 * {@code if}, {@code switch} and {@code try} statements. One that contains a {@code return} extends to the end of the method.
 * Two regions may overlap without nesting: a condition on the result of {@code a ? b : c} starts at {@code c}. An instance is
 * confined to one thread.
 */
final class Regions {
    private static final ClassValue<Map<MethodNode, Map<AbstractInsnNode, Region>>> FOUND = new ClassValue<>() {
        @Override
        protected Map<MethodNode, Map<AbstractInsnNode, Region>> computeValue(Class<?> owner) {
            return new ConcurrentHashMap<>();
        }
    };

    /** The methods of the JDK that a trace treats as a conditional expression. */
    private static final Set<String> CHOOSING =
            Set.of("java/util/Objects.requireNonNullElse", "java/util/Optional.orElse", "java/util/Optional.orElseGet");

    /**
     * Code that is left only through its end, or by an exception that the method does not catch. Immutable.
     *
     * @param startIndex the index of its first instruction
     * @param endIndex the index after its last one
     * @param end the instruction after it; null if it ends the method
     * @param loaded the local variables that it reads before it assigns them, in the order of its instructions
     * @param stored those that it assigns
     * @param kept those of these that have a value at its end
     * @param types the types of these values, followed by that of the value that it pushes or returns, if there is one
     */
    record Region(
            int startIndex,
            int endIndex,
            @Nullable AbstractInsnNode end,
            List<Integer> loaded,
            List<Integer> stored,
            List<Integer> kept,
            List<Class<?>> types) {

        boolean contains(int index) {
            return startIndex <= index && index < endIndex;
        }

        boolean hasResult() {
            return types.size() > kept.size();
        }
    }

    private final Class<?> owner;
    private final MethodNode method;
    private final InsnList code;
    private final @Nullable Frame<BasicValue>[] frames;

    private Regions(Class<?> owner, MethodNode method) throws AnalyzerException {
        this.owner = owner;
        this.method = method;
        this.code = method.instructions;
        this.frames = new Analyzer<>(new DeclaredTypes()).analyze(Type.getInternalName(owner), method);
    }

    /** Returns the regions of a method by their first instruction. */
    static Map<AbstractInsnNode, Region> of(Class<?> owner, MethodNode method) {
        return FOUND.get(owner).computeIfAbsent(method, unused -> {
            try {
                return new Regions(owner, method).findAll();
            } catch (AnalyzerException e) {
                return Map.of();
            }
        });
    }

    private Map<AbstractInsnNode, Region> findAll() {
        Map<AbstractInsnNode, Region> found = new HashMap<>();
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            int start = code.indexOf(block.start);
            found.computeIfAbsent(block.start, unused -> region(start, start));
        }
        for (int index = 0; index < code.size(); index++) {
            int branch = index;
            int start = startOfOperands(branch);
            if (start >= 0) {
                found.computeIfAbsent(code.get(start), unused -> region(start, branch));
            }
        }
        return found;
    }

    /**
     * Returns where the operands of a branch begin, since a trace already tests a call such as {@code equals}. Returns -1 for
     * any other instruction.
     */
    private int startOfOperands(int index) {
        AbstractInsnNode next = code.get(index);
        boolean chooses = next instanceof MethodInsnNode call && CHOOSING.contains(call.owner + '.' + call.name);
        if (frames[index] == null
                || next.getOpcode() == Opcodes.GOTO
                || (!chooses && targets(next).isEmpty())) {
            return -1;
        }
        int height = chooses
                ? height(index + 1) - 1
                : height(code.indexOf(targets(next).get(0)));
        int start = index;
        while (start >= 0 && height(start) != height) {
            start--;
        }
        return start;
    }

    private int height(int index) {
        Frame<BasicValue> frame = frames[index];
        return frame == null ? -1 : frame.getStackSize();
    }

    /** Returns the distinct instructions that one may jump to. */
    static List<LabelNode> targets(AbstractInsnNode next) {
        List<LabelNode> targets = new ArrayList<>();
        if (next instanceof JumpInsnNode jump) {
            targets.add(jump.label);
        } else if (next instanceof TableSwitchInsnNode table) {
            targets.addAll(table.labels);
            targets.add(table.dflt);
        } else if (next instanceof LookupSwitchInsnNode lookup) {
            targets.addAll(lookup.labels);
            targets.add(lookup.dflt);
        }
        return targets.size() > 1 ? targets.stream().distinct().toList() : targets;
    }

    /** Returns the shortest region that contains the instructions from one index to another; null if there is none. */
    private @Nullable Region region(int start, int last) {
        BitSet loaded = new BitSet();
        BitSet stored = new BitSet();
        int end = last + 1;
        for (int index = start; index < end; index++) {
            AbstractInsnNode next = code.get(index);
            for (LabelNode target : targets(next)) {
                if (code.indexOf(target) <= start) {
                    return null;
                }
                end = Math.max(end, code.indexOf(target));
            }
            for (TryCatchBlockNode block : method.tryCatchBlocks) {
                if (code.indexOf(block.start) <= index && index < code.indexOf(block.end)) {
                    if (code.indexOf(block.start) < start || code.indexOf(block.handler) <= start) {
                        return null;
                    }
                    end = Math.max(end, code.indexOf(block.handler) + 1);
                }
            }
            boolean returns = next.getOpcode() >= Opcodes.IRETURN && next.getOpcode() <= Opcodes.RETURN;
            end = returns ? code.size() : end;
            addVariable(next, loaded, stored);
        }
        // The type of a generic result shows in its cast.
        end += end < code.size() && code.get(end).getOpcode() == Opcodes.CHECKCAST ? 1 : 0;
        return region(start, end, loaded, stored);
    }

    private static void addVariable(AbstractInsnNode next, BitSet loaded, BitSet stored) {
        if (next instanceof IincInsnNode increment) {
            loaded.set(increment.var);
            stored.set(increment.var);
        } else if (next instanceof VarInsnNode variable && next.getOpcode() >= Opcodes.ISTORE) {
            boolean isWide = next.getOpcode() == Opcodes.LSTORE || next.getOpcode() == Opcodes.DSTORE;
            stored.set(variable.var, variable.var + (isWide ? 2 : 1));
        } else if (next instanceof VarInsnNode variable && !stored.get(variable.var)) {
            loaded.set(variable.var);
        }
    }

    private @Nullable Region region(int start, int end, BitSet loaded, BitSet stored) {
        List<Integer> kept = new ArrayList<>();
        List<Type> types = new ArrayList<>();
        Frame<BasicValue> after = end < code.size() ? frames[end] : null;
        if (end == code.size()) {
            types.add(Type.getReturnType(method.desc));
        } else if (after == null || height(start) > height(end) || height(end) > height(start) + 1) {
            return null;
        } else {
            stored.stream()
                    .filter(local -> after.getLocal(local).getType() != null)
                    .forEach(kept::add);
            kept.forEach(local -> types.add(after.getLocal(local).getType()));
            if (height(end) > height(start)) {
                types.add(after.getStack(height(start)).getType());
            }
        }
        List<Class<?>> classes = types.stream()
                .<Class<?>>map(type -> type == null || type.equals(BasicInterpreter.NULL_TYPE)
                        ? Object.class
                        : ClassFiles.load(type, owner))
                .toList();
        return classes.isEmpty() || !classes.stream().allMatch(LogicalType::isSingleValue)
                ? null
                : new Region(
                        start,
                        end,
                        after == null ? null : code.get(end),
                        loaded.stream().boxed().toList(),
                        stored.stream().boxed().toList(),
                        List.copyOf(kept),
                        classes);
    }

    /** Infers the types of references as far as all branches agree on them, without loading a class. */
    private static final class DeclaredTypes extends BasicInterpreter {
        DeclaredTypes() {
            super(Opcodes.ASM9);
        }

        @Override
        public BasicValue newValue(@Nullable Type type) {
            return isReference(type) ? new BasicValue(type) : super.newValue(type);
        }

        private static boolean isReference(@Nullable Type type) {
            return type != null && type.getSort() >= Type.ARRAY;
        }

        @Override
        public BasicValue binaryOperation(AbstractInsnNode next, BasicValue left, BasicValue right)
                throws AnalyzerException {
            return next.getOpcode() == Opcodes.AALOAD && left.getType().getSort() == Type.ARRAY
                    ? newValue(Type.getType(left.getType().getDescriptor().substring(1)))
                    : super.binaryOperation(next, left, right);
        }

        @Override
        public BasicValue merge(BasicValue one, BasicValue other) {
            if (one.equals(other) || !isReference(one.getType()) || !isReference(other.getType())) {
                return super.merge(one, other);
            } else if (one.getType().equals(NULL_TYPE)) {
                return other;
            }
            return other.getType().equals(NULL_TYPE) ? one : BasicValue.REFERENCE_VALUE;
        }
    }
}
