package io.evenkeel.internal.format.file;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.EncodedLists;
import io.evenkeel.internal.exec.project.ListElements;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.record.ValueType;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The values of one property in {@link SelectedRows}. A writer can always ask for a value's object. If the values have
 * a {@link #wordType}, it can read their words or bytes instead. Reused for all batches. Confined to the task's thread.
 */
public final class FieldValues {
    /** Null if the values are the rows themselves. */
    private final @Nullable Property property;

    private final ValueType type;

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private int prefetched;

    private @Nullable SelectedRows rows;

    /** The rows for whose form the next fields were computed. */
    private @Nullable RecordLoops records;

    private RowForm form = new RowForm.Unread();
    private @Nullable RecordLoops objects;

    /** The form of the stored values that are not null, and the columns that are 0 for the others. */
    private RowForm present = form;

    private final List<Integer> flagColumns = new ArrayList<>();
    private @Nullable RecordLoops nested;

    /** Created for the first lists. */
    private @Nullable EncodedLists decoder;

    /** The form, if it is one column of objects, which are read without generated code. */
    private RowForm.@Nullable Column objectColumn;

    private @Nullable ScalarType declaredType;

    private @Nullable ScalarType wordType;
    private @Nullable Dictionary strings;
    private boolean hasNullFlags;
    private boolean hasIds;
    private boolean hasSecond;
    private long[] flags = {};
    private long[] first = {};
    private long[] second = {};

    /** Creates the values of a property of the class that the rows have. */
    public FieldValues(Property property) {
        this.property = property;
        this.type = property.type();
    }

    /** Creates the values that are the rows themselves, such as the {@linkplain #elements elements} of lists. */
    public FieldValues(ValueType type) {
        this.property = null;
        this.type = type;
    }

    /** Replaces the values with those of other rows. */
    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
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
        hasIds = false;
        loadFlags(selected);
        wordType = declaredType != null && loadWords(selected) ? declaredType : null;
    }

    private void bind(RecordLoops others) {
        records = others;
        objects = null;
        nested = null;
        form = formIn(others);
        objectColumn = form instanceof RowForm.Column column && !column.type().isPrimitive() ? column : null;
        flagColumns.clear();
        present = withoutFlags(form);
        if (property != null && !property.mapping().isIdentity()) {
            present = property.mapping().isPlainOptional() && present instanceof RowForm.OptionalOf optional
                    ? withoutFlags(optional.content())
                    : new RowForm.Unread();
        }
        declaredType = type instanceof ValueType.Scalar scalar
                        && Primitives.box(scalar.javaClass()) == Primitives.box(present.valueType())
                ? scalar.kind()
                : null;
        if (type instanceof ValueType.Row
                && present instanceof RowForm.Struct struct
                && struct.valueType() == type.javaClass()
                && struct.hasPlainProperties()) {
            nested = others.on(struct);
        }
    }

    private RowForm formIn(RecordLoops others) {
        if (property == null) {
            return others.form();
        }
        Schema schema = SelectedRows.schemaOf(others.form());
        return others.form()
                .parts()
                .get(schema == null ? others.shape().indexOf(property.fieldName()) : schema.indexOf(property.name()));
    }

    private RowForm withoutFlags(RowForm value) {
        if (value instanceof RowForm.OrNull nullable) {
            flagColumns.add(nullable.number());
            return withoutFlags(nullable.form());
        }
        return value;
    }

    private void loadFlags(SelectedRows selected) {
        hasNullFlags = !flagColumns.isEmpty();
        if (hasNullFlags) {
            selected.gather(flagColumns.get(0), flags);
        }
        for (int column = 1; column < flagColumns.size(); column++) {
            selected.gather(flagColumns.get(column), first);
            for (int i = 0; i < selected.size(); i++) {
                flags[i] = first[i] == 0 ? 0 : flags[i];
            }
        }
    }

    private boolean loadWords(SelectedRows selected) {
        hasSecond = present instanceof RowForm.Logical words && words.second() >= 0;
        if (present instanceof RowForm.Logical logical) {
            if (logical.overflow() >= 0 && hasOverflow(selected, logical)) {
                return false;
            }
            selected.gather(logical.first(), first);
            if (hasSecond) {
                selected.gather(logical.second(), second);
            }
            return true;
        } else if (present instanceof RowForm.Column column) {
            Dictionary dictionary = selected.gather(column.number(), first);
            hasIds = column.type() == String.class && dictionary.isUtf8();
            strings = hasIds ? dictionary : null;
            if (hasIds && dictionary.exceedsCache()) {
                prefetched += dictionary.prefetch(first, 0, selected.size());
            }
            return hasIds || column.type().isPrimitive();
        }
        return false;
    }

    /** Returns the records that are not null, if they are split into columns; otherwise null. */
    public @Nullable SelectedRows nestedRows() {
        return nested == null ? null : Objects.requireNonNull(rows).nested(nested, index -> !isNull(index));
    }

    /**
     * Returns the elements of all lists if they are in child vectors; otherwise null. Each list then has a {@link #listSize}.
     */
    public @Nullable SelectedRows elements() {
        SelectedRows selected = Objects.requireNonNull(rows);
        if (!(present instanceof RowForm.Column column && column.type() == List.class)) {
            return null;
        }
        decoder = decoder == null ? new EncodedLists() : decoder;
        Dictionary lists = selected.gatherLists(column.number(), decoder, first);
        if (!(lists.listElements() instanceof ListElements children)) {
            return null;
        }
        hasIds = true;
        for (int i = 0; i < selected.size(); i++) {
            first[i] = isNull(i) ? 0 : first[i];
            second[i] = lists.length((int) first[i]);
        }
        int[] positions = lists.elementPositions(first, selected.size());
        return positions == null ? null : new SelectedRows(children.rows().readOnly(), positions, 0, positions.length);
    }

    /** Returns the size of a list whose {@link #elements} were returned, or 0 for null. */
    public int listSize(int index) {
        return (int) second[index];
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
        return hasNullFlags || hasIds;
    }

    /** Returns whether a value is null. The values must have a word type, {@link #nestedRows} or {@link #elements}. */
    public boolean isNull(int index) {
        return (hasNullFlags && flags[index] == 0) || (hasIds && first[index] == 0);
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

    /** Returns the number of values. */
    public int size() {
        return Objects.requireNonNull(rows).size();
    }

    /** Creates a value, in the form in which formats store it. */
    public @Nullable Object value(int index) {
        Object value = declaredValue(Objects.requireNonNull(rows), index);
        return property == null ? value : property.mapping().toStored(value);
    }

    private @Nullable Object declaredValue(SelectedRows selected, int index) {
        if (objectColumn != null) {
            return selected.value(objectColumn, index);
        } else if (objects == null) {
            objects = Objects.requireNonNull(records).on(form);
        }
        return selected.create(objects, index);
    }
}
