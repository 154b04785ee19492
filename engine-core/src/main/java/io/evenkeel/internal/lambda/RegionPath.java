package io.evenkeel.internal.lambda;

import io.evenkeel.internal.lambda.Regions.Region;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Lets a traced path either enter one of the {@link Regions} and end with it, or skip it and take its values from the input. So
 * the paths of consecutive regions add up instead of multiplying. Confined to one thread.
 *
 * <p>Skipping a region is sound because it can change nothing but its variables and its result: the operands below it and all
 * references to local objects are hidden from it, and a path with any other side effect has no result.
 */
final class RegionPath {
    /** The input is a pair of the function's argument and the values of the skipped regions. */
    static final Input ARGUMENT = Input.ROW.part(PartsRead.KEY, Object.class);

    private static final Input SKIPPED = Input.ROW.part(PartsRead.VALUE, Object[].class);

    /** The innermost region that the path has entered, its frame, and what stands for the operands below it. */
    private record Entered(Region region, Frame<Value> frame, List<Value> below) {}

    private final ExecutionPath path;
    private @Nullable Entered entered;

    /** The index of the next candidate among the {@link #SKIPPED} values. */
    private int nextSkipped;

    private @Nullable Value values;

    RegionPath(ExecutionPath path) {
        this.path = path;
    }

    /** Returns the result of the path, given that of the function; null if it is unknown. */
    @Nullable
    Value outcome(@Nullable Value returned) {
        return entered == null ? returned : values;
    }

    /**
     * Sees each instruction before it is executed. If a region starts there that is skipped, it updates the frame and returns the
     * instruction to execute instead. Otherwise it returns null.
     *
     * @throws IllegalStateException if the path ends
     */
    @Nullable
    @SuppressWarnings("ReferenceEquality") // each call has a frame of its own
    AbstractInsnNode skip(Class<?> owner, MethodNode code, AbstractInsnNode next, Frame<Value> frame) {
        Entered open = entered != null && entered.frame() == frame ? entered : null;
        if (open != null
                && (open.region().end() == null
                        ? isReturn(next)
                        : next.equals(open.region().end()))) {
            values = valuesAtEnd(open);
            throw new IllegalStateException("the path ends");
        } else if (open != null && !open.region().contains(code.instructions.indexOf(next))) {
            throw new IllegalStateException("the path has left its region, and has no result");
        }
        Region region = Regions.of(owner, code).get(next);
        // Skipping one that ends later would pass the end of the open one.
        if (region == null
                || (open != null && region.endIndex() >= open.region().endIndex())
                || !readsOnlyValues(region, frame)) {
            return null;
        }
        ExpressionBuilder expressions = Objects.requireNonNull(path.expressions);
        Decision.Enters test = new Decision.Enters(region.types(), expressions.roots());
        expressions.clearRoots();
        if (path.holds(test)) {
            enter(region, frame);
            return null;
        }
        takeValues(region, frame);
        return region.end() != null ? region.end() : anyReturn(code);
    }

    private static boolean isReturn(AbstractInsnNode next) {
        return next.getOpcode() >= Opcodes.IRETURN && next.getOpcode() <= Opcodes.ARETURN;
    }

    private static AbstractInsnNode anyReturn(MethodNode code) {
        AbstractInsnNode next = code.instructions.getLast();
        while (!isReturn(next)) {
            next = next.getPrevious();
        }
        return next;
    }

    /** Returns whether a region needs nothing that is hidden. One on constants alone is not worth losing them. */
    private static boolean readsOnlyValues(Region region, Frame<Value> frame) {
        List<Value> loaded = region.loaded().stream().map(frame::getLocal).toList();
        return loaded.stream().allMatch(RegionPath::isValue) && !loaded.stream().allMatch(RegionPath::isConstant);
    }

    private static boolean isConstant(Value value) {
        return value instanceof Value.Constant || value instanceof Value.Captured || value instanceof Special;
    }

    private static boolean isValue(Value value) {
        return isConstant(value)
                || value instanceof Input
                || value instanceof Value.Widened
                || value instanceof Value.Expression
                || (value instanceof Value.Struct struct
                        && struct.type().isRecord()
                        && struct.parts().stream().allMatch(RegionPath::isValue));
    }

    private void enter(Region region, Frame<Value> frame) {
        for (int local = 0; local < frame.getLocals(); local++) {
            Value value = frame.getLocal(local);
            frame.setLocal(local, isValue(value) ? value : new Value.Computed(value.type()));
        }
        List<Value> below = new ArrayList<>();
        for (int i = 0; i < frame.getStackSize(); i++) {
            below.add(new Value.Computed(frame.getStack(i).type()));
            frame.setStack(i, below.get(i));
        }
        entered = new Entered(region, frame, below);
    }

    @SuppressWarnings("ReferenceEquality") // an equal operand may be a new one
    private @Nullable Value valuesAtEnd(Entered open) {
        Region region = open.region();
        Frame<Value> frame = open.frame();
        for (int i = 0; region.end() != null && i < open.below().size(); i++) {
            if (frame.getStack(i) != open.below().get(i)) {
                return null;
            }
        }
        ValueOperations operations = new ValueOperations(path.findings);
        List<Value> all = new ArrayList<>();
        for (Class<?> type : region.types()) {
            boolean isVariable = all.size() < region.kept().size();
            Value value = isVariable ? frame.getLocal(region.kept().get(all.size())) : frame.pop();
            all.add(operations.convert(value, type));
        }
        return path.findings.isRemovable() ? Fold.nested(all) : null;
    }

    private void takeValues(Region region, Frame<Value> frame) {
        region.stored().forEach(local -> frame.setLocal(local, Special.UNSET));
        Input rest = nextSkipped();
        for (int i = 0; i < region.types().size(); i++) {
            Value value = rest.part(PartsRead.KEY, region.types().get(i));
            if (i < region.kept().size()) {
                frame.setLocal(region.kept().get(i), value);
            } else {
                frame.push(value);
            }
            rest = rest.part(PartsRead.VALUE, Object.class);
        }
    }

    private Input nextSkipped() {
        while (true) {
            Input candidate = SKIPPED.part(PartsRead.element(nextSkipped++), Object.class);
            InputShape shape = path.findings.shapeOf(candidate);
            if (shape == null) {
                throw new IllegalStateException("the path ends");
            } else if (shape.valueType() == Pair.class) {
                return candidate;
            }
        }
    }
}
