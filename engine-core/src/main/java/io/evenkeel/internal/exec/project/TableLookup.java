package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.LargeTable;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the keys of a batch in a {@link LargeTable}, which is not copied. Each stage is a short loop of its own: the keys, the
 * lookups, the components of records, and their encoding. The cache misses of several rows then overlap, as they cannot in a call
 * of the whole function. Confined to the task's thread.
 */
final class TableLookup {

    private final Object table;

    /** The class that traces assume for all values of a map. */
    private final Class<?> valueClass;

    private final MemoizedCall.Operand key;
    private final Vector isPresent = new Vector();
    private final int presence;
    private Object[] keys = {};
    private @Nullable Object[] values = {};

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private int prefetched;

    private TableLookup(ExpressionCompiler compiler, Object table, Value keyValue) {
        this.table = table;
        this.valueClass = LargeTable.valueClass(table);
        this.key = MemoizedCall.operand(compiler.compile(keyValue));
        this.presence = compiler.program.add(this::lookUp);
    }

    /** Returns null unless it is a lookup in a large table that yields no record, or a component of a record that one yields. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Expression expression) {
        if (expression.name().equals(Expression.COMPONENT)
                && expression.operands().get(0) instanceof Expression record
                && isLookup(record)) {
            int index =
                    (Integer) ExpressionCompiler.literal(expression.operands().get(1));
            RecordShape.Component component =
                    RecordShape.of(record.type()).components().get(index);
            return of(compiler, record).addValues(compiler, expression.type(), component);
        } else if (!isLookup(expression) || expression.type().isRecord()) {
            return null;
        }
        TableLookup lookup = of(compiler, expression);
        return Objects.requireNonNull(expression.method()).getName().equals("get")
                ? lookup.addValues(compiler, expression.type(), null)
                : new RowForm.Column(lookup.presence, boolean.class);
    }

    private static boolean isLookup(Expression expression) {
        Method method = expression.method();
        return method != null
                && (method.getDeclaringClass() == Map.class || method.getDeclaringClass() == Collection.class)
                && expression.operands().get(0) instanceof Value.Captured constant
                && LargeTable.is(constant.object());
    }

    /** Returns the lookup that all components of a record share. */
    private static TableLookup of(ExpressionCompiler compiler, Expression call) {
        TableLookup known = compiler.lookups.get(call);
        if (known == null) {
            known = new TableLookup(
                    compiler,
                    ExpressionCompiler.literal(call.operands().get(0)),
                    call.operands().get(1));
            compiler.lookups.put(call, known);
        }
        return known;
    }

    private Vector lookUp(Vector[] registers, int count) {
        if (keys.length < count) {
            keys = new Object[count];
            values = new Object[count];
        }
        for (int row = 0; row < count; row++) {
            keys[row] = key.get(registers, row);
        }
        long[] flags = isPresent.open(count);
        if (table instanceof Map<?, ?> map) {
            getAll(map, count);
            check(map, count, flags);
        } else {
            findAll((Collection<?>) table, count, flags);
        }
        return isPresent;
    }

    private void getAll(Map<?, ?> map, int count) {
        for (int row = 0; row < count; row++) {
            values[row] = map.get(keys[row]);
        }
    }

    private void check(Map<?, ?> map, int count, long[] flags) {
        for (int row = 0; row < count; row++) {
            Object value = values[row];
            NotVectorizableException.unless(
                    value == null ? !map.containsKey(keys[row]) : value.getClass() == valueClass);
            flags[row] = value == null ? 0 : 1;
        }
    }

    private void findAll(Collection<?> set, int count, long[] flags) {
        for (int row = 0; row < count; row++) {
            flags[row] = set.contains(keys[row]) ? 1 : 0;
        }
    }

    /** @param component null for the values themselves */
    private RowForm addValues(ExpressionCompiler compiler, Class<?> type, RecordShape.@Nullable Component component) {
        CallResults results = new CallResults(type, VectorWriter.Usage.SCAN);
        return results.addStep(compiler, (registers, count) -> {
            @Nullable Object[] found = component == null ? values : componentsOf(component, count);
            prefetch(found, count);
            results.nextBatch(count);
            for (int row = 0; row < count; row++) {
                results.store(present(found[row]), row);
            }
            return results.vectors();
        });
    }

    private @Nullable Object[] componentsOf(RecordShape.Component component, int count) {
        @Nullable Object[] components = new Object[count];
        Arrays.setAll(components, row -> component.valueOf(present(values[row])));
        return components;
    }

    /** An expression is never null, so the function is called if a value is. */
    private static Object present(@Nullable Object value) {
        if (value == null) {
            throw new NotVectorizableException();
        }
        return value;
    }

    private void prefetch(@Nullable Object[] objects, int count) {
        int sum = 0;
        for (int row = 0; row < count; row++) {
            sum += objects[row] instanceof String text ? text.length() : 0;
        }
        prefetched = sum;
    }
}
