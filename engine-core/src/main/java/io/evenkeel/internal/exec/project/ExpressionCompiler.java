package io.evenkeel.internal.exec.project;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Logical;
import io.evenkeel.internal.codegen.RowForm.OrNull;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.Trace;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the values of a {@link Trace} into a {@link VectorProgram}. A compiled value is a {@link RowForm} over its
 * registers. Methods throw {@link NotVectorizableException} for a value that they cannot compile. Confined to the task's thread.
 */
final class ExpressionCompiler {
    final VectorProgram program = new VectorProgram();
    final FunctionResources resources;
    final RowForm rows;

    /** The probes of large tables that this program runs. */
    final Map<Expression, LookupEntries> lookups = new HashMap<>();

    private final Map<Value, RowForm> compiled = new HashMap<>();
    private final Set<Expression> memoized = new HashSet<>();

    /** The compiler of the last test before this program; null if there is none. */
    private final @Nullable ExpressionCompiler previous;

    private final Map<ExpressionCompiler, InheritedValues> inherited = new HashMap<>();

    /** Starts an empty program on rows of a form. */
    ExpressionCompiler(RowForm rows, FunctionResources resources) {
        this(rows, resources, null);
    }

    /** Starts a program that runs after another one on some of its rows, and reuses its expressions. */
    ExpressionCompiler(RowForm rows, FunctionResources resources, @Nullable ExpressionCompiler previous) {
        this.rows = rows;
        this.resources = resources;
        this.previous = previous;
    }

    /** Returns the form of a value that is not null: a {@link Column} of primitives or strings, or a {@link Logical}. */
    @CanIgnoreReturnValue
    RowForm compile(Value value) {
        RowForm known = compiled.get(value);
        if (known == null) {
            known = addSteps(value);
            compiled.put(value, known);
        }
        return known;
    }

    private RowForm addSteps(Value value) {
        if (value instanceof Expression expression) {
            return kernel(expression).orElseGet(() -> memoize(expression));
        } else if (value instanceof Value.Input input) {
            RowForm form = load(find(input));
            NotVectorizableException.unless(form.valueType() == Primitives.unbox(input.type()));
            return form;
        } else if (value instanceof Value.Widened widened) {
            return NumberKernels.cast(program, (Column) compile(widened.source()), Primitives.unbox(widened.type()));
        }
        return constant(literal(value));
    }

    private RowForm memoize(Expression expression) {
        memoized.add(expression);
        RowForm known = inherit(expression, true);
        return known != null ? known : MemoizedCall.compile(this, expression);
    }

    /** Compiles a value of one word, and returns its register. */
    int word(Value value) {
        RowForm form = compile(value);
        return form instanceof Logical logical ? logical.first() : ((Column) form).number();
    }

    /** Compiles an expression if there is a kernel for its operation. */
    Optional<RowForm> kernel(Expression expression) {
        RowForm form = compiled.get(expression);
        form = form != null ? form : inherit(expression, false);
        if (form == null && expression.name().equals(Expression.SIZE)) {
            Value list = expression.operands().get(0);
            form = sizes(list instanceof Value.Input input ? lists(find(input)) : word(list));
        }
        if (form == null
                && !expression.operands().isEmpty()
                && expression.operands().get(0) instanceof Value.Folded result) {
            compiled.putAll(FoldKernel.compile(this, result.fold()));
            form = compiled.get(expression);
        }
        form = form != null ? form : MapKernels.compile(this, expression);
        form = form != null ? form : TableLookup.compile(this, expression);
        form = form != null ? form : SplitPairs.compile(this, expression);
        form = form != null ? form : NumberKernels.compile(this, expression);
        form = form != null ? form : new DecimalKernels(this).compile(expression);
        form = form != null ? form : new TimeKernels(this).compile(expression);
        form = form != null ? form : Concatenation.compile(this, expression);
        form = form != null ? form : StringCall.compile(this, expression);
        form = form != null ? form : StringEquality.compile(this, expression);
        form = form != null ? form : RegexMatches.compile(this, expression);
        form = form != null ? form : Replacement.compile(this, expression);
        form = form != null ? form : IntegerStrings.compile(this, expression);
        if (form != null) {
            compiled.put(expression, form);
        }
        return Optional.ofNullable(form);
    }

    /**
     * Returns null unless an earlier program has computed the expression.
     *
     * @param isMemoized whether it has no kernel. A call around it then needs its inputs, which may repeat more than its words.
     */
    private @Nullable RowForm inherit(Expression expression, boolean isMemoized) {
        for (ExpressionCompiler earlier = previous; earlier != null; earlier = earlier.previous) {
            RowForm form = earlier.compiled.get(expression);
            if (form != null && earlier.memoized.contains(expression) == isMemoized) {
                return inherited
                        .computeIfAbsent(earlier, source -> new InheritedValues(source.program, program))
                        .inherit(form);
            }
        }
        return null;
    }

    /** Returns the entries of a probe that this program has compiled, or inherited from an earlier one. */
    LookupEntries entriesOf(Expression probe) {
        LookupEntries own = lookups.get(probe);
        return own != null ? own : Objects.requireNonNull(previous).entriesOf(probe);
    }

    /** Returns the form of a part of the input over the columns of the batch. */
    RowForm find(Value.Input input) {
        return Optional.ofNullable(rows.find(input)).orElseThrow(NotVectorizableException::new);
    }

    /** Gathers a value of the batch without its null flags. */
    RowForm load(RowForm form) {
        return load(form, program::load);
    }

    /** Does the same for any vectors, given the function that gathers a column into a register. */
    RowForm load(RowForm form, IntUnaryOperator gather) {
        if (form instanceof OrNull nullable) {
            return load(nullable.form(), gather);
        } else if (form instanceof Logical logical) {
            if (logical.overflow() >= 0) {
                program.require(gather.applyAsInt(logical.overflow()), 0, 0);
            }
            return logical(
                    logical.valueType(),
                    gather.applyAsInt(logical.first()),
                    logical.second() < 0 ? -1 : gather.applyAsInt(logical.second()));
        } else if (form instanceof Column column && (column.type().isPrimitive() || column.type() == String.class)) {
            return new Column(gather.applyAsInt(column.number()), column.type());
        }
        throw new NotVectorizableException();
    }

    /** Compiles a value that a test compares. A boolean becomes an integer. */
    RowForm operand(InputShape value) {
        RowForm form = value instanceof Expression expression ? compile(expression) : load((RowForm) value);
        return form instanceof Column column && column.type() == boolean.class
                ? new Column(column.number(), int.class)
                : form;
    }

    /** Returns a register that is 0 where a value of the batch is null. */
    int presence(RowForm form) {
        if (form instanceof OrNull nullable) {
            int flag = program.load(nullable.number());
            return nullable.form().isNullable() ? program.mask(presence(nullable.form()), flag) : flag;
        } else if (form instanceof Column map && map.mapValueType() != null) {
            return program.load(map.number());
        }
        return form.valueType() == List.class ? lists(form) : ((Column) load(form)).number();
    }

    /** Gathers the ids of lists, which must be those of a scan. The methods of any other list may be a user's. */
    int lists(RowForm form) {
        NotVectorizableException.unless(form instanceof Column && form.valueType() == List.class);
        int ids = program.load(((Column) form).number());
        return program.add((registers, count) -> {
            Dictionary lists = registers[ids].dictionary();
            NotVectorizableException.unless(lists.size() == 1 || lists.listElements() != null);
            return registers[ids];
        });
    }

    private Column sizes(int lists) {
        Vector own = new Vector();
        return new Column(
                program.add((registers, count) -> {
                    Dictionary offsets = registers[lists].dictionary();
                    long[] ids = registers[lists].words(count);
                    long[] sizes = own.open(count);
                    for (int row = 0; row < count; row++) {
                        sizes[row] = offsets.listSize((int) ids[row]);
                    }
                    return own;
                }),
                int.class);
    }

    /** Returns the form of a logical type. The second register is ignored if it has one word. */
    Logical logical(Class<?> type, int first, int second) {
        LogicalType logical = LogicalType.of(type).orElseThrow(NotVectorizableException::new);
        return Logical.of(
                logical,
                List.of(first, second, logical.hasOverflow() ? program.constant(0) : -1)
                        .iterator()::next);
    }

    static boolean isLiteral(Value value) {
        return value instanceof Value.Captured || value instanceof Value.Constant;
    }

    /** Returns the object of a constant, or its box. */
    static Object literal(Value value) {
        if (value instanceof Value.Captured captured) {
            return captured.object();
        } else if (value instanceof Value.Constant constant) {
            PrimitiveKind kind = PrimitiveKind.of(constant.type());
            return kind.boxed(
                    kind == PrimitiveKind.BOOLEAN || kind == PrimitiveKind.CHAR
                            ? constant.number().longValue()
                            : kind.word(constant.number()));
        }
        throw new NotVectorizableException();
    }

    RowForm constant(Object value) {
        Class<?> type = Primitives.unbox(value.getClass());
        if (type.isPrimitive()) {
            return new Column(program.constant(PrimitiveKind.of(type).word(value)), type);
        } else if (type == String.class) {
            return new Column(program.constant(resources.literals.add(value), resources.literals), type);
        }
        LogicalType logical = LogicalType.ofValue(value)
                .filter(found -> found.fits(value))
                .orElseThrow(NotVectorizableException::new);
        return logical(logical.type(), program.constant(logical.first(value)), program.constant(logical.second(value)));
    }
}
