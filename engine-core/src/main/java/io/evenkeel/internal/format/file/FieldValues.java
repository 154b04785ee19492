package io.evenkeel.internal.format.file;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.ValueType;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.record.Schema;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The values of one property in {@link SelectedRows}. A writer can always ask for a value's object. If the values have
 * a {@link #wordType}, it can read their words or bytes instead. Reused for all batches. Confined to the task's thread.
 */
public final class FieldValues {
    private final Property property;

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private int prefetched;

    private @Nullable SelectedRows rows;

    /** The rows for whose form the next two fields were computed. */
    private @Nullable RecordLoops records;

    private RowForm form = new RowForm.Unread();
    private @Nullable RecordLoops objects;

    /** The form, if it is one column of objects, which are read without generated code. */
    private RowForm.@Nullable Column objectColumn;

    private @Nullable ScalarType declaredType;

    private @Nullable ScalarType wordType;
    private @Nullable Dictionary strings;
    private boolean hasNullFlags;
    private boolean hasSecond;
    private long[] flags = {};
    private long[] first = {};
    private long[] second = {};

    /** Creates the values of a property of the class that the rows have. */
    public FieldValues(Property property) {
        this.property = property;
    }

    /** Replaces the values with those of other rows. */
    public void load(SelectedRows selected) {
        rows = selected;
        if (records != selected.records()) {
            bind(selected.records());
        }
        if (first.length < selected.size()) {
            flags = new long[Math.max(selected.size(), 2 * first.length)];
            first = new long[flags.length];
            second = new long[flags.length];
        }
        strings = null;
        wordType = declaredType != null && loadWords(selected) ? declaredType : null;
    }

    private void bind(RecordLoops others) {
        records = others;
        objects = null;
        int index;
        Class<?> declared;
        Schema schema = SelectedRows.schemaOf(others.form());
        if (schema == null) {
            index = others.shape().indexOf(property.fieldName());
            declared = Primitives.box(others.shape().components().get(index).type());
        } else {
            index = schema.indexOf(property.name());
            declared = schema.column(index).type().javaClass();
        }
        form = others.form().parts().get(index);
        objectColumn = form instanceof RowForm.Column column && !column.type().isPrimitive() ? column : null;
        declaredType = property.type() instanceof ValueType.Scalar scalar
                        && Primitives.box(scalar.javaClass()) == declared
                        && Primitives.box(form.valueType()) == declared
                ? scalar.kind()
                : null;
    }

    private boolean loadWords(SelectedRows selected) {
        RowForm present = form instanceof RowForm.OrNull nullable ? nullable.form() : form;
        hasNullFlags = form instanceof RowForm.OrNull;
        hasSecond = present instanceof RowForm.Logical words && words.second() >= 0;
        if (present instanceof RowForm.Logical logical) {
            if (logical.overflow() >= 0 && hasOverflow(selected, logical)) {
                return false;
            }
            selected.gather(logical.first(), first);
            if (hasSecond) {
                selected.gather(logical.second(), second);
            }
        } else if (present instanceof RowForm.Column column) {
            Dictionary dictionary = selected.gather(column.number(), first);
            strings = column.type() == String.class && dictionary.isUtf8() ? dictionary : null;
            if (strings == null && !column.type().isPrimitive()) {
                return false;
            } else if (strings != null && dictionary.exceedsCache()) {
                prefetched += dictionary.prefetch(first, 0, selected.size());
            }
        } else {
            return false;
        }
        if (form instanceof RowForm.OrNull nullable) {
            selected.gather(nullable.number(), flags);
        }
        return true;
    }

    private boolean hasOverflow(SelectedRows selected, RowForm.Logical logical) {
        selected.gather(logical.overflow(), first);
        long ids = 0;
        for (int i = 0; i < selected.size(); i++) {
            ids |= first[i];
        }
        return ids != 0;
    }

    /**
     * Returns the type of the values if they are words, as {@code Vector} and {@code LogicalType} define them, or ids of
     * {@link #strings}. Returns null if they are only available as objects.
     */
    public @Nullable ScalarType wordType() {
        return wordType;
    }

    /** Returns false if no value is null. The values must have a word type. */
    public boolean mayHaveNulls() {
        return hasNullFlags || strings != null;
    }

    /** Returns whether a value is null. The values must have a word type. */
    public boolean isNull(int index) {
        return (hasNullFlags && flags[index] == 0) || (strings != null && first[index] == 0);
    }

    /** Returns whether a value is known to equal the one before it. */
    boolean repeats(int index) {
        if (wordType == null) {
            Object value = value(index);
            return value instanceof String && value.equals(value(index - 1));
        } else if (isNull(index) || isNull(index - 1)) {
            return isNull(index) == isNull(index - 1);
        }
        return strings != null
                ? strings.isEqual((int) first[index], strings, (int) first[index - 1])
                : first[index] == first[index - 1] && (!hasSecond || second[index] == second[index - 1]);
    }

    public long first(int index) {
        return first[index];
    }

    public long second(int index) {
        return second[index];
    }

    /** Returns the UTF-8 dictionary of which the first words are ids, or null if the values are not such strings. */
    public @Nullable Dictionary strings() {
        return strings;
    }

    /** Creates a value, in the form in which formats store it. */
    public @Nullable Object value(int index) {
        RowForm.Column column = objectColumn;
        if (column != null) {
            return property.mapping().toStored(Objects.requireNonNull(rows).value(column, index));
        } else if (objects == null) {
            objects = Objects.requireNonNull(records).on(form);
        }
        return property.mapping().toStored(Objects.requireNonNull(rows).create(objects, index));
    }
}
