package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.TableLayout;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Models the conversions between {@code Row}s and other objects, on which {@code toRows} and {@code toRecords} rest. Stateless. */
final class RowConversionCalls {
    private RowConversionCalls() {}

    /** Returns the result of {@code Row.from} for a row, or of {@code to} for a record of single values; otherwise null. */
    static @Nullable Value call(Calls calls, Method method, List<Value> arguments) {
        if (method.getDeclaringClass() != Row.class || arguments.get(0).type() != Row.class) {
            return null;
        } else if (method.getName().equals("from")) {
            calls.findings.dereference(arguments.get(0));
            return arguments.get(0);
        }
        return method.getName().equals("to")
                        && arguments.get(1) instanceof Value.Captured constant
                        && constant.object() instanceof Class<?> type
                        && hasSingleValues(type)
                ? toRecord(calls, arguments.get(0), type)
                : null;
    }

    private static boolean hasSingleValues(Class<?> type) {
        return RecordShape.isPlain(type)
                && RowClass.of(type).isPlainRecord()
                && RecordShape.of(type).components().stream()
                        .allMatch(component -> ConstantClasses.isValue(Primitives.box(component.type())));
    }

    private static @Nullable Value toRecord(Calls calls, Value row, Class<?> type) {
        Schema schema = RowExpressions.schemaOf(row, calls.findings::shapeOf).orElse(null);
        if (schema == null) {
            return null;
        }
        int[] columns = RecordColumns.of(RowClass.of(type)).find(schema.names()); // a failure makes the function opaque
        List<Class<?>> types = RecordShape.of(type).components().stream()
                .<Class<?>>map(RecordShape.Component::type)
                .toList();
        List<Value> components = new ArrayList<>();
        for (int i = 0; i < columns.length; i++) {
            components.add(component(calls, row, schema.column(columns[i]).name(), types.get(i)));
        }
        return calls.construct(type, MethodType.methodType(void.class, types), components, type);
    }

    private static Value component(Calls calls, Value row, String name, Class<?> type) {
        ColumnCasts casts = new ColumnCasts(calls.findings, calls.values);
        Value column = casts.column(row, name);
        Value converted = column == null ? null : casts.toClass(column, Primitives.box(type));
        if (converted != null && !(type.isPrimitive() && calls.findings.isNullable(converted))) {
            return calls.values.convert(converted, type);
        }
        calls.findings.read(row, PartsRead.of(PartsRead.column(name), PartsRead.ALL));
        calls.findings.mayThrow();
        return casts.unknown(type);
    }

    /** Returns the result of a function that stays impure, but of whose argument only the columns matter that the caller reads. */
    static Value toRow(Reflective function, Value argument, Findings findings, ValueOperations values) {
        String reason = "reads rows by reflection";
        if (!(argument instanceof Input input)) {
            return findings.unknown(reason, List.of(argument), Row.class);
        }
        List<Input> columns = new ArrayList<>();
        addColumns(input, function.columns(), columns, findings);
        Value row = findings.unknown(reason, List.of(), Row.class);
        for (int i = 0; i < columns.size(); i++) {
            row = values.bounded(
                    new Value.ChangedRow(row, function.schema().column(i).name(), null, null, columns.get(i)));
        }
        return row;
    }

    private static void addColumns(Input part, TableLayout layout, List<Input> columns, Findings findings) {
        if (layout instanceof TableLayout.Sides sides) {
            addColumns(part.part(PartsRead.KEY, Object.class), sides.key(), columns, findings);
            addColumns(part.part(PartsRead.VALUE, Object.class), sides.value(), columns, findings);
        } else if (layout instanceof TableLayout.Named named) {
            findings.read(
                    part,
                    PartsRead.of(PartsRead.exactClass(Row.class), PartsRead.ALL)); // any other object is read whole
            named.types().keySet().forEach(name -> columns.add(part.column(name)));
        } else {
            findings.consume(part);
            columns.add(part);
        }
    }
}
