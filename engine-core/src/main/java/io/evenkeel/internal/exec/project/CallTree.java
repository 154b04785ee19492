package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Logical;
import io.evenkeel.internal.lambda.ClassScopedCache;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Nested calls of pure methods that have no kernel, whose leaves are constants and values in registers. It computes the
 * object of one row, by reflection or by {@linkplain CallCode generated code}. Confined to the task's thread.
 */
final class CallTree {
    /** Computes a value of one row as an object. It throws if a method does, or returns null. */
    @FunctionalInterface
    interface Operand {
        Object get(Vector[] registers, int row);
    }

    /** A part of the tree without its constants, so that equal ones can share their code. */
    sealed interface Node extends ClassScopedCache.Key {}

    record Constant(int index) implements Node {
        @Override
        public List<?> keyParts() {
            return List.of();
        }
    }

    record Input(RowForm registers) implements Node {
        @Override
        public List<?> keyParts() {
            return List.of(registers.valueType());
        }
    }

    /** @param operands the receiver first */
    record Call(Method method, List<Node> operands) implements Node {
        @Override
        public List<?> keyParts() {
            return operands;
        }
    }

    private final List<Object> constants = new ArrayList<>();
    private final List<Expression> calls = new ArrayList<>();
    private final List<RowForm> inputs = new ArrayList<>();
    private final List<Integer> registers = new ArrayList<>();
    private final Call root;

    CallTree(ExpressionCompiler compiler, Expression expression) {
        this.root = call(compiler, expression);
    }

    private Call call(ExpressionCompiler compiler, Expression expression) {
        Method method = expression.method();
        if (method == null) {
            throw new NotVectorizableException();
        }
        calls.add(expression);
        List<Node> operands = new ArrayList<>();
        for (Value value : expression.operands()) {
            if (ExpressionCompiler.isLiteral(value)) {
                operands.add(new Constant(constants.size()));
                constants.add(ExpressionCompiler.literal(value));
            } else if (value instanceof Expression nested
                    && compiler.kernel(nested).isEmpty()) {
                operands.add(call(compiler, nested));
            } else {
                operands.add(input(compiler.compile(value)));
            }
        }
        return new Call(method, List.copyOf(operands));
    }

    /** Numbers the registers of a value from the first unused number on, so that the tree is the same in every program. */
    private Input input(RowForm form) {
        int first = registers.size();
        List<Column> columns = form instanceof Logical words ? words.parts() : List.of((Column) form);
        columns.forEach(column -> registers.add(column.number()));
        inputs.add(
                form instanceof Logical words
                        ? Logical.of(
                                words.type(),
                                IntStream.range(first, registers.size()).iterator()::nextInt)
                        : new Column(first, form.valueType()));
        return new Input(inputs.get(inputs.size() - 1));
    }

    /** Returns the values that it reads, over the vectors that {@link #gather} selects. */
    List<RowForm> inputs() {
        return inputs;
    }

    /** Returns the number of these vectors. */
    int width() {
        return registers.size();
    }

    /** Selects the vectors that its {@link Operand}s take from the registers of its program. */
    void gather(Vector[] program, Vector[] into) {
        for (int i = 0; i < into.length; i++) {
            into[i] = program[registers.get(i)];
        }
    }

    /** Returns the expressions that it calls, the outermost first. */
    List<Expression> calls() {
        return calls;
    }

    /** Returns the calls by reflection, which needs no preparation. */
    Operand interpreted() {
        return interpreted(root);
    }

    private Operand interpreted(Node node) {
        if (node instanceof Constant constant) {
            Object value = constants.get(constant.index());
            return (registers, row) -> value;
        } else if (node instanceof Input input) {
            return operand(input.registers());
        }
        Method method = ((Call) node).method();
        List<Operand> operands = new ArrayList<>();
        ((Call) node).operands().forEach(operand -> operands.add(interpreted(operand)));
        Operand receiver = Modifier.isStatic(method.getModifiers()) ? null : operands.remove(0);
        return (registers, row) -> {
            Object[] arguments = new Object[operands.size()];
            for (int i = 0; i < arguments.length; i++) {
                arguments[i] = operands.get(i).get(registers, row);
            }
            try {
                return present(method.invoke(receiver == null ? null : receiver.get(registers, row), arguments));
            } catch (ReflectiveOperationException e) {
                throw new NotVectorizableException();
            }
        };
    }

    /** Returns the calls as direct ones. Ends the evaluation if one is not of a public class of the JDK. */
    Operand compiled() {
        for (Expression call : calls) {
            Class<?> owner = Objects.requireNonNull(call.method()).getDeclaringClass();
            NotVectorizableException.unless(ClassFiles.isJdk(owner) && Modifier.isPublic(owner.getModifiers()));
        }
        CallCode.Compiled code = CallCode.of(root);
        Object[] values = constants.toArray();
        return (registers, row) -> {
            try {
                return code.call(registers, row, values);
            } catch (Exception | StackOverflowError e) {
                throw new NotVectorizableException();
            }
        };
    }

    /** Returns the result of a call, or ends the evaluation if it is null. */
    static Object present(@Nullable Object result) {
        if (result == null) {
            throw new NotVectorizableException();
        }
        return result;
    }

    /** Returns the objects of a value in registers. */
    static Operand operand(RowForm form) {
        if (form instanceof Logical words) {
            return (registers, row) -> words.type()
                    .make(
                            registers[words.first()].get(row),
                            words.second() < 0 ? 0 : registers[words.second()].get(row));
        }
        int register = ((Column) form).number();
        if (form.valueType() == String.class) {
            return (registers, row) -> Objects.requireNonNull(registers[register].value(row));
        }
        PrimitiveKind kind = PrimitiveKind.of(form.valueType());
        return (registers, row) -> kind.boxed(registers[register].get(row));
    }
}
