package io.evenkeel.internal.codegen;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.OrNull;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.record.Primitives;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Infers a {@link RowForm} from sample rows, because the declared types reveal little about the content of a pair:
 * nested records, unboxed numbers, logical types, and the parts that may be null. Stateless.
 */
public final class FormInference {

    private static final int MAX_DEPTH = 8;

    /** Beyond this only the top-level record is split, because a wide form is inferred anew for the first null of each part. */
    private static final int MAX_COLUMNS = 128;

    /** The form of a part that was null in all rows so far. */
    private static final Column NOTHING = new Column(0, Void.class);

    private FormInference() {}

    /** Returns the form of some rows, or null if they are not records that can be split. */
    public static @Nullable Struct of(List<? extends @Nullable Object> rows) {
        RowForm form = NOTHING;
        // Two passes: a part that was null before its first value is found to be nullable only in the second.
        for (int i = 0; i < 2 * rows.size(); i++) {
            Object row = rows.get(i % rows.size());
            form = row == null ? null : with(form, row, Object.class, 0);
            if (!(form instanceof Struct)) {
                return null;
            }
        }
        return numbered(form);
    }

    /** Returns a form that is widened to take another row, or null if there is none. */
    public static @Nullable Struct with(Struct form, @Nullable Object row) {
        return row != null && with(form, row, Object.class, 0) instanceof Struct both ? numbered(both) : null;
    }

    @SuppressWarnings("ReferenceEquality") // compared with a singleton
    private static RowForm with(RowForm form, @Nullable Object value, Class<?> declared, int depth) {
        if (declared.isPrimitive()) {
            return new Column(0, declared);
        } else if (form == NOTHING) {
            return value == null ? NOTHING : of(value, declared, depth);
        } else if (form instanceof OrNull orNull) {
            return value == null ? form : orNull(with(orNull.form(), value, declared, depth));
        } else if (value == null) {
            return orNull(form);
        } else if (form instanceof Struct record) {
            return value.getClass() == record.shape().type()
                    ? parts(record.shape(), record.parts(), value, depth)
                    : new Column(0, declared);
        }
        if (form instanceof RowForm.Logical logical) {
            return logical.type().accepts(value) ? form : new Column(0, declared);
        }
        Class<?> type = ((Column) form).type();
        return type == declared || Primitives.box(type) == value.getClass() ? form : new Column(0, declared);
    }

    /** Returns a form that also takes null, as a column of objects already does. */
    private static RowForm orNull(RowForm form) {
        return form instanceof Column column && !column.type().isPrimitive() ? form : new OrNull(0, form);
    }

    private static RowForm of(Object value, Class<?> declared, int depth) {
        Class<?> type = value.getClass();
        if (type.isRecord() && depth < MAX_DEPTH && RecordLoops.of(type).isPresent()) {
            RecordShape shape = RecordShape.of(type);
            List<RowForm> unknown =
                    shape.components().stream().<RowForm>map(any -> NOTHING).toList();
            return parts(shape, unknown, value, depth);
        }
        Optional<LogicalType> logical = LogicalType.ofValue(value);
        if (logical.isPresent()) {
            return RowForm.Logical.of(logical.get(), () -> 0);
        }
        Class<?> number = Primitives.unbox(type);
        return new Column(
                0,
                number.isPrimitive() ? number : CodecRegistry.forImmutable(type).isPresent() ? type : declared);
    }

    private static Struct parts(RecordShape shape, List<RowForm> forms, Object record, int depth) {
        List<RowForm> parts = new ArrayList<>();
        for (int i = 0; i < forms.size(); i++) {
            RecordShape.Component component = shape.components().get(i);
            Object value = component.type().isPrimitive() ? null : component.valueOf(record);
            parts.add(with(forms.get(i), value, component.type(), depth + 1));
        }
        return new Struct(shape, parts);
    }

    private static Struct numbered(RowForm record) {
        Struct made = (Struct) numbered(record, new int[1], Object.class);
        return made.columns().cardinality() > MAX_COLUMNS ? Struct.of(made.shape()) : made;
    }

    private static RowForm numbered(RowForm form, int[] next, Class<?> declared) {
        if (form instanceof Struct made) {
            List<RowForm> parts = new ArrayList<>();
            for (int i = 0; i < made.parts().size(); i++) {
                parts.add(numbered(
                        made.parts().get(i),
                        next,
                        made.shape().components().get(i).type()));
            }
            return new Struct(made.shape(), parts);
        } else if (form instanceof OrNull orNull) {
            return new OrNull(next[0]++, numbered(orNull.form(), next, declared));
        } else if (form instanceof RowForm.Logical logical) {
            return RowForm.Logical.of(logical.type(), () -> next[0]++);
        }
        Class<?> type = ((Column) form).type();
        return type == Void.class ? RowForm.ofDeclared(declared, () -> next[0]++) : new Column(next[0]++, type);
    }
}
