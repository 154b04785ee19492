package io.evenkeel.internal.codegen;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.codegen.RowForm.Unread;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.RowExpressions;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.TypeMapping;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lays out the result of a pure function in columns. Parts that it copies from its input keep their columns, and each
 * value that it computes gets a new one. Confined to one thread.
 */
final class Projection {

    /** The number of a column that is yet to be computed. */
    static final int COMPUTED = -1;

    private static final int MAX_NESTED_COMPONENTS = 16;

    private final RowForm rows;

    /** The parts of the input that computed columns are chosen from. */
    private PartsRead computedFrom = PartsRead.NOTHING;

    private boolean computes;

    /** Whether a computed bean may be one of the input, which other parts of the result could refer to as well. */
    private boolean choosesBean;

    private Projection(RowForm rows) {
        this.rows = rows;
    }

    /** Returns the layout of the result if the call can be skipped because it only rearranges columns. */
    static Optional<RowForm> of(Analysis function, RowForm rows) {
        if (!function.isRemovable()) {
            return Optional.empty();
        }
        Projection projection = new Projection(rows);
        RowForm form = projection.layout(function.result(), Object.class);
        return projection.computes || projection.repeatsBean(form) ? Optional.empty() : Optional.of(form);
    }

    /** Returns the layout of the key if a pure function returns pairs whose keys only rearrange immutable columns. */
    static Optional<RowForm> ofKeys(Analysis function, RowForm rows) {
        if (!function.isPure() || !(function.result() instanceof Value.Struct pair) || pair.type() != Pair.class) {
            return Optional.empty();
        }
        Projection projection = new Projection(rows);
        RowForm form = projection.layout(pair.parts().get(0), Object.class);
        return projection.computes || form.beans().findAny().isPresent() ? Optional.empty() : Optional.of(form);
    }

    /**
     * Returns the layout of a pure function's result, with {@link #COMPUTED} columns.
     *
     * @param used receives the columns that the function needs to compute them
     * @param passedOn receives the columns of strings among these that it only returns, or compares with null
     */
    static Optional<RowForm> computing(Object function, RowForm rows, BitSet used, BitSet passedOn) {
        Analysis analysis = LambdaAnalyzer.analyze(function, rows);
        if (!analysis.isPureInTask()) {
            return Optional.empty();
        }
        Projection projection = new Projection(rows);
        RowForm form = projection.layout(analysis.result(), Object.class);
        rows.addColumns(analysis.consumed().and(projection.computedFrom), used);
        BitSet read = new BitSet();
        rows.addColumns(analysis.consumed().withoutInspected(), read);
        findStrings(rows, passedOn, read);
        passedOn.and(used);
        passedOn.andNot(read);
        return projection.repeatsBean(form) ? Optional.empty() : Optional.of(form);
    }

    /** Finds the columns of strings, and those whose values the rows read themselves, as a {@code Row} converts them. */
    private static void findStrings(RowForm form, BitSet strings, BitSet read) {
        if (form instanceof Column column && column.type() == String.class) {
            strings.set(column.number());
        } else if (form instanceof RowForm.Elements row) {
            Schema schema = row.schema();
            for (int i = 0; i < row.parts().size(); i++) {
                if (schema != null && row.hasTypedColumn(schema.column(i).name())) {
                    findStrings(row.parts().get(i), strings, read);
                } else {
                    read.or(row.parts().get(i).columns());
                }
            }
        } else {
            form.parts().forEach(part -> findStrings(part, strings, read));
        }
    }

    /** Returns whether a result may refer to one bean twice, of which the form would create two. */
    private boolean repeatsBean(RowForm form) {
        return (choosesBean ? 1 : form.beans().distinct().count())
                < form.beans().count();
    }

    private RowForm layout(Value value, Class<?> declared) {
        if (value == Value.Special.UNREAD) {
            return new Unread();
        } else if (value instanceof Value.Struct struct) {
            RecordShape shape = RecordShape.of(struct.type());
            List<RowForm> parts = new ArrayList<>();
            for (Value part : struct.parts()) {
                parts.add(layout(part, shape.components().get(parts.size())));
            }
            return new Struct(shape, parts);
        } else if (value instanceof Value.ListOf list && declared.isAssignableFrom(List.class)) {
            computes = true;
            return new RowForm.Elements(
                    List.class,
                    list.elements().stream()
                            .<RowForm>map(element -> new Column(COMPUTED, Primitives.unbox(element.type())))
                            .toList());
        }
        RowForm present = value instanceof Value.Choice choice ? layoutOrNull(choice, declared) : null;
        if (value == Value.Special.NULL
                && declared != Object.class
                && !declared.isEnum()
                && !ConstantClasses.isValue(declared)) {
            present = new Unread(); // a field that is not set, and whose values no column could hold
        }
        if (present != null) {
            computes = true;
            return new RowForm.OrNull(COMPUTED, present);
        }
        if (value instanceof Value.Selected some) {
            return layout(some.value(), declared).only(some.read());
        }
        RowForm changed = value instanceof Value.Input ? null : rowLayout(value);
        if (changed != null && fits(changed, declared)) {

            return changed;
        }
        RowForm copied = value instanceof Value.Input input ? rows.find(input) : null;
        if (copied != null && fits(copied, declared)) {
            return copied;
        }
        computes = true;
        computedFrom = computedFrom.and(value.reads(PartsRead.ALL));
        boolean isKnown = !declared.isPrimitive() && declared.isAssignableFrom(value.type());
        if (isKnown && (isNewBean(value) || (value instanceof Value.Choice choice && isRecord(choice)))) {
            return computedParts(value.type());
        }
        // A null in a column without a flag ends the computation for the whole task.
        boolean mayBeNull =
                value instanceof Value.Choice || (value instanceof Value.Computed && value.type() == declared);
        Class<?> known = mayBeNull ? value.type() : Primitives.unbox(value.type());
        return new Column(COMPUTED, isKnown ? known : declared);
    }

    private RowForm layout(Value value, RecordShape.Component component) {
        RowForm form = layout(value, component.type());
        return form.equals(new Column(COMPUTED, component.type())) ? computed(component) : form;
    }

    /** Returns the layout of a computed component. An {@code Optional} has the columns of the content that it declares. */
    private static RowForm computed(RecordShape.Component component) {
        return TypeMapping.contentOf(component.field())
                .<RowForm>map(content -> new RowForm.OrNull(COMPUTED, new RowForm.OptionalOf(computed(content))))
                .orElseGet(() -> computed(component.type()));
    }

    /** A small record of immutable values is split. */
    private static RowForm computed(Class<?> type) {
        List<RecordShape.Component> components =
                type.isRecord() && RecordLoops.of(type).isPresent()
                        ? RecordShape.of(type).components()
                        : List.of();
        return components.isEmpty()
                        || components.size() > MAX_NESTED_COMPONENTS
                        || !components.stream()
                                .allMatch(component -> ComputedColumns.canHold(
                                        TypeMapping.contentOf(component.field()).orElse(component.type())))
                ? new Column(COMPUTED, type)
                : new RowForm.OrNull(COMPUTED, computedParts(type));
    }

    private static Struct computedParts(Class<?> type) {
        RecordShape shape = RecordShape.of(type);
        return new Struct(
                shape, shape.components().stream().map(Projection::computed).toList());
    }

    /**
     * Returns the layout of the records of one class, or the {@code Row}, that a value is unless it is null; null for
     * any other choice.
     */
    private @Nullable RowForm layoutOrNull(Value.Choice choice, Class<?> declared) {
        List<Value> others = choice.alternatives().stream()
                .filter(value -> value != Value.Special.NULL)
                .toList();
        Value present = others.size() == 1 ? others.get(0) : new Value.Choice(new LinkedHashSet<>(others));
        if (others.size() == choice.alternatives().size() || !declared.isAssignableFrom(present.type())) {
            return null;
        }
        return present instanceof Value.Struct
                        || isNewBean(present)
                        || (present instanceof Value.Choice some && isRecord(some))
                ? layout(present, declared)
                : present instanceof Value.Input ? null : rowLayout(present);
    }

    /** Returns the layout of a {@code Row} that is not null; null if its schema is unknown, or a change fails. */
    private RowForm.@Nullable Elements rowLayout(Value value) {
        if (value instanceof Value.NarrowedRow some) {
            return narrowed(rowLayout(some.row()), some);
        } else if (value instanceof Value.Choice choice) {
            return chosen(choice);
        } else if (value instanceof Value.Input input) {
            RowForm form = rows.find(input);
            form = form instanceof RowForm.OrNull nullable ? nullable.form() : form;
            return form instanceof RowForm.Elements row ? row : null;
        }
        if (!(value instanceof Value.ChangedRow change)) {
            return value.equals(RowExpressions.EMPTY) ? new RowForm.Elements(Row.class, List.of(), Schema.of()) : null;
        }
        RowForm.Elements before = rowLayout(change.row());
        Schema schema = before == null || before.schema() == null
                ? null
                : RowExpressions.schemaAfter(change, before.schema()).orElse(null);
        if (before == null || schema == null) {
            return null;
        }
        List<RowForm> parts = new ArrayList<>(before.parts());
        if (change.former() == null) {
            Class<?> type = schema.typeOf(change.column()).javaClass();
            computes |= change.copied() == null;
            parts.add(new Unread());
            parts.set(
                    schema.indexOf(change.column()),
                    change.copied() == null ? new Column(COMPUTED, type) : layout(change.copied(), type));
        }
        return new RowForm.Elements(before.type(), parts.subList(0, schema.size()), schema);
    }

    /**
     * Returns the layout of one of several rows with the same schema. The columns in which they differ are computed. There must be one,
     * so that the computation fails if the row turns out to be null.
     */
    private RowForm.@Nullable Elements chosen(Value.Choice choice) {
        List<RowForm.Elements> layouts = new ArrayList<>();
        Schema schema = null;
        for (Value alternative : choice.alternatives()) {
            RowForm.Elements row = rowLayout(alternative);
            if (row == null || row.schema() == null || (schema != null && !schema.equals(row.schema()))) {
                return null;
            }
            schema = row.schema();
            layouts.add(row);
        }
        List<RowForm> parts = new ArrayList<>();
        for (Schema.Column column : Objects.requireNonNull(schema).columns()) {
            int index = parts.size();
            RowForm first = layouts.get(0).parts().get(index);
            boolean isShared = !isComputed(first)
                    && layouts.stream().allMatch(row -> row.parts().get(index).equals(first));
            parts.add(isShared ? first : new Column(COMPUTED, column.type().javaClass()));
            if (!isShared) {
                computes = true;
                computedFrom =
                        computedFrom.and(choice.reads(PartsRead.of(PartsRead.column(column.name()), PartsRead.ALL)));
            }
        }
        return parts.stream().anyMatch(Projection::isComputed) ? new RowForm.Elements(Row.class, parts, schema) : null;
    }

    private static boolean isComputed(RowForm form) {
        return form instanceof Column column && column.number() == COMPUTED;
    }

    private static RowForm.@Nullable Elements narrowed(RowForm.@Nullable Elements row, Value.NarrowedRow some) {
        Schema before = row == null ? null : row.schema();
        Schema after =
                before == null ? null : RowExpressions.schemaAfter(some, before).orElse(null);
        if (row == null || before == null || after == null || after.size() == 0) {
            return null;
        }
        return new RowForm.Elements(
                row.type(),
                after.names().stream()
                        .map(name -> row.parts().get(before.indexOf(name)))
                        .toList(),
                after);
    }

    private static boolean isNewBean(Value value) {
        return value instanceof Value.Instance created && created.isLocal() && RecordShape.isPlainBean(created.type());
    }

    /** Returns whether all alternatives are records or beans of one class. One that turns out to be null fails the computation, whose rows are then processed one at a time. */
    private boolean isRecord(Value.Choice choice) {
        if (choice.alternatives().contains(Value.Special.NULL)) {
            return false;
        }
        boolean areBeans = RecordShape.isPlainBean(choice.type())
                && choice.alternatives().stream().allMatch(this::isOfExactClass);
        choosesBean |= areBeans;
        return areBeans || RecordLoops.of(choice.type()).isPresent();
    }

    private boolean isOfExactClass(Value bean) {
        RowForm form = bean instanceof Value.Input input ? rows.find(input) : null;
        form = form instanceof RowForm.OrNull nullable ? nullable.form() : form;
        return bean instanceof Value.Struct || (form instanceof Struct && form.valueType() == bean.type());
    }

    private static boolean fits(RowForm form, Class<?> declared) {
        return declared.isPrimitive()
                ? form instanceof Column && form.valueType() == declared
                : declared.isAssignableFrom(Primitives.box(form.valueType()));
    }
}
