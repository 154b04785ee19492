package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.LargeTable;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.Vector;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the lookups in a {@link LargeTable}. A trace tests whether the table has a key, and then reads the value or
 * its components. All of these share one probe, whose result is the number of one of the {@link LookupEntries}. Stateless.
 */
final class TableLookup {
    /** The operation of that probe. It takes the table and the key. */
    private static final String ENTRY = "tableEntry";

    private TableLookup() {}

    /** Returns null unless it is a lookup in a large table that yields no record, or a component of a record that one yields. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Expression expression) {
        List<Value> operands = expression.operands();
        if (expression.name().equals(ENTRY)) {
            LookupEntries entries = new LookupEntries(
                    ExpressionCompiler.literal(operands.get(0)), compiler.compile(operands.get(1)), compiler.resources);
            compiler.lookups.put(expression, entries);
            return new RowForm.Column(compiler.program.add(entries), int.class);
        } else if (expression.name().equals(Expression.COMPONENT)
                && operands.get(0) instanceof Expression record
                && isLookup(record)) {
            int index = (Integer) ExpressionCompiler.literal(operands.get(1));
            return values(
                    compiler,
                    record,
                    expression.type(),
                    RecordShape.of(record.type()).components().get(index));
        } else if (!isLookup(expression) || expression.type().isRecord()) {
            return null;
        }
        return Objects.requireNonNull(expression.method()).getName().equals("get")
                ? values(compiler, expression, expression.type(), null)
                : presence(compiler, expression);
    }

    private static boolean isLookup(Expression expression) {
        Method method = expression.method();
        return method != null
                && (method.getDeclaringClass() == Map.class || method.getDeclaringClass() == Collection.class)
                && expression.operands().get(0) instanceof Value.Captured constant
                && LargeTable.is(constant.object());
    }

    private static Expression probe(Expression lookup) {
        return new Expression(ENTRY, null, lookup.operands(), int.class);
    }

    private static RowForm values(
            ExpressionCompiler compiler, Expression lookup, Class<?> type, RecordShape.@Nullable Component component) {
        int numbers = compiler.word(probe(lookup));
        return LookupColumn.compile(compiler, compiler.entriesOf(probe(lookup)), numbers, type, component);
    }

    private static RowForm presence(ExpressionCompiler compiler, Expression lookup) {
        int numbers = compiler.word(probe(lookup));
        LookupEntries entries = compiler.entriesOf(probe(lookup));
        Vector own = new Vector();
        return new RowForm.Column(
                compiler.program.add((registers, count) -> {
                    long[] found = registers[numbers].words(count);
                    long[] flags = own.open(count);
                    for (int row = 0; row < count; row++) {
                        flags[row] = entries.value(found[row]) == null ? 0 : 1;
                    }
                    return own;
                }),
                boolean.class);
    }
}
