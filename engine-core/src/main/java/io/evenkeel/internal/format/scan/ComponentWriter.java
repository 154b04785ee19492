package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowShredder;
import io.evenkeel.internal.vector.ChildValues;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import io.evenkeel.record.Row;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes one component of a reader's records into its vectors. A primitive has one vector of numbers. A boxed
 * primitive or a logical type has its words and a flag that is 1 where it is not null. A nested row has such a flag and a writer
 * for each property. Any other type has dictionary ids.
 * Confined to one thread.
 */
public final class ComponentWriter {

    private final ScanLayout layout;
    private final BitSet columns;
    private final VectorWriter[] writers;
    private final List<ComponentWriter> properties;
    private final @Nullable CollectionWriter list;
    private final RowForm.@Nullable Logical logical;

    /** The writer of the only column of values, of the last one of a logical type, or of the flag of a nested row. */
    private final VectorWriter value;

    private final @Nullable VectorWriter isPresent;

    /** The type of the numbers; null for dictionary ids and logical types. */
    private final @Nullable PrimitiveKind kind;

    private final boolean isString;
    private final Vector[] vectors;
    private boolean isWanted = true;

    ComponentWriter(ScanLayout layout, VectorWriter[] writers) {
        RowForm form = layout.form();
        RowForm present = form instanceof RowForm.OrNull nullable ? nullable.form() : form;
        this.layout = layout;
        this.columns = layout.form().columns();
        this.writers = writers;
        this.properties = layout.properties().stream()
                .map(part -> new ComponentWriter(part, writers))
                .toList();
        this.logical = present instanceof RowForm.Logical words ? words : null;
        this.isPresent = form instanceof RowForm.OrNull nullable ? writers[nullable.number()] : null;
        this.value = writers[(isNested() ? form : present).columns().length() - 1];
        Class<?> type = present.valueType();
        this.kind = type.isPrimitive() ? PrimitiveKind.of(type) : null;
        this.isString = type == String.class;
        this.list = layout.elements() == null ? null : new CollectionWriter(this, layout.elements(), isMap());
        this.vectors = form.columns().stream()
                .mapToObj(number -> writers[number].vector())
                .toArray(Vector[]::new);
    }

    /** Returns whether it is a nested row that is split into its {@linkplain #property properties}. */
    public boolean isNested() {
        return !properties.isEmpty();
    }

    /** Returns the writer of a property of a nested row. */
    public ComponentWriter property(int index) {
        return properties.get(index);
    }

    /** Returns the writer of a list's child vectors, or null if it has none. Lists may also be {@linkplain #set set} as objects. */
    public @Nullable CollectionWriter list() {
        return isMap() ? null : list;
    }

    /** Does the same for the entries of a map. */
    public @Nullable CollectionWriter entries() {
        return isMap() ? list : null;
    }

    private boolean isMap() {
        return layout.form().mapValueType() != null;
    }

    void setList(int row, int end, ChildValues elements) {
        value.setList(row, end, elements);
    }

    /** Starts the next batch in the child vectors of all lists. */
    void nextBatch(List<VectorWriter> shared) {
        for (int i = 0; i < properties.size(); i++) {
            properties.get(i).nextBatch(shared);
        }
        if (list != null) {
            list.nextBatch(shared);
        }
    }

    /** Returns the size of the child vectors of all lists in the current batch. */
    long listBytes() {
        long bytes = list == null ? 0 : list.batchBytes();
        for (int i = 0; i < properties.size(); i++) {
            bytes += properties.get(i).listBytes();
        }
        return bytes;
    }

    /** Returns whether it is read, or a part of it. Otherwise it need not be written. */
    public boolean isWanted() {
        return isWanted;
    }

    /** Marks the components that have one of the columns that are read, or all for null, and adds their columns to a set. */
    void readFor(@Nullable BitSet read, BitSet written) {
        isWanted = read == null || read.intersects(columns);
        properties.forEach(property -> property.readFor(read, written));
        if (list != null) {
            // A conversion needs the elements even if its result is not used.
            list.elements().readFor(isWanted || layout.isConverted() ? null : new BitSet(), new BitSet());
        }
        if (isWanted && isNested()) {
            written.set(columns.length() - 1);
        } else if (isWanted) {
            written.or(columns);
        }
    }

    /** Returns whether the values are stored as numbers, which a reader may write with {@link #numbers}. */
    public boolean isNumber() {
        return kind != null;
    }

    /** Marks some rows as not null, and returns the array into which the caller writes their words. */
    public long[] numbers(int from, int count) {
        if (isPresent != null) {
            Arrays.fill(isPresent.vector().open(from + count), from, from + count, 1);
        }
        return value.vector().open(from + count);
    }

    /** Returns the null flags of a boxed primitive or a nested row, 1 for a value, into which the caller may write. */
    public long @Nullable [] presence(int rows) {
        return isPresent == null ? null : isPresent.vector().open(rows);
    }

    /** Sets the value of a row. The content of a plain {@code Optional} may be given with or without it. */
    public void set(int row, @Nullable Object given) {
        Object object = given instanceof Optional<?> optional && !layout.isConverted() ? optional.orElse(null) : given;
        if (isNested()) {
            for (int i = 0; i < properties.size(); i++) {
                properties.get(i).set(row, object == null ? null : propertyOf(object, i));
            }
        } else if (kind != null) {
            value.setWord(row, object == null ? 0 : kind.word(object));
        } else if (logical == null) {
            value.set(row, object);
        } else if (object != null) {
            RowShredder.store(
                    logical.type(), object, writers, logical.first(), logical.second(), logical.overflow(), row);
        } else {
            for (Vector vector : vectors) {
                vector.open(row + 1)[row] = 0;
            }
        }
        if (isPresent != null) {
            isPresent.setWord(row, object == null ? 0 : 1);
        }
    }

    private @Nullable Object propertyOf(Object nested, int index) {
        RecordShape.Component component = properties.get(index).layout.component();
        return component == null ? ((Row) nested).get(index) : component.valueOf(nested);
    }

    /** Sets a string from its bytes in some slices. Returns false if the caller has to create it and call {@link #set}. */
    public boolean setUtf8(int row, Slices slices, int index) {
        int length = slices.lengths()[index];
        return isString && length >= 0 && value.setUtf8(row, slices.bytes(), slices.starts()[index], length);
    }

    /** Does the same for the first of some slices, whose bytes the caller has not seen before. */
    boolean setNewUtf8(int row, Slices slices) {
        int length = slices.lengths()[0];
        return length >= 0 && value.setNewUtf8(row, slices.bytes(), slices.starts()[0], length);
    }

    /** Sets consecutive rows from the first slices, except those without bytes. Returns false if they have to be set one by one. */
    boolean setAllUtf8(int row, Slices slices, int count) {
        return takesBytes()
                && value.setUtf8(
                        row, count, slices.bytes(), slices.starts(), slices.lengths(), slices.length(0, count));
    }

    /** Returns the ids of the strings in the first slices, until the next call; null if they have to be set one by one. */
    long @Nullable [] internUtf8(Slices slices, int count) {
        return value.internUtf8(count, slices.bytes(), slices.starts(), slices.lengths(), slices.length(0, count));
    }

    /** Returns whether the values are stored as the words of a logical type. */
    boolean isLogical() {
        return logical != null;
    }

    /**
     * Parses the slices {@code from..to} into the words of a logical type, at their indexes plus {@code at}.
     *
     * @return the first index that the parser left to the caller
     */
    public int parse(WordParser parser, Slices slices, int from, int to, int at) {
        if (logical == null) {
            return from;
        }
        long[] first = writers[logical.first()].vector().open(at + to);
        long[] second = logical.second() < 0
                ? first
                : writers[logical.second()].vector().open(at + to);
        int row = parser.parseAll(slices, from, to, first, second, at);
        if (logical.overflow() >= 0) {
            Arrays.fill(value.vector().open(at + to), at + from, at + row, 0);
        }
        if (isPresent != null) {
            Arrays.fill(isPresent.vector().open(at + to), at + from, at + row, 1);
        }
        return row;
    }

    boolean isString() {
        return isString;
    }

    void expectDistinct() {
        value.expectDistinct();
    }

    /** Sets a range of rows to the same value. */
    public void repeat(@Nullable Object object, int from, int count) {
        if (count > 0) {
            set(from, object);
            for (Vector vector : vectors) {
                long[] words = vector.open(from + count);
                Arrays.fill(words, from + 1, from + count, words[from]);
            }
        }
    }

    /** Copies the wanted parts of some rows of the same component in another batch, to the rows from {@code at} on. */
    void copy(ComponentWriter source, int[] positions, int count, int at, Vector buffer) {
        if (!isWanted || count == 0) {
            return;
        } else if (list != null && source.list != null && !layout.isConverted()) {
            buffer.pick(source.value.vector(), positions, 0, count);
            if (list.copy(source.list, buffer, count, at)) {
                return;
            }
        }
        for (int i = 0; i < properties.size(); i++) {
            properties.get(i).copy(source.properties.get(i), positions, count, at, buffer);
        }
        for (int column = isNested() ? columns.length() - 1 : columns.nextSetBit(0);
                column >= 0;
                column = columns.nextSetBit(column + 1)) {
            buffer.pick(source.writers[column].vector(), positions, 0, count);
            writers[column].copy(buffer, 0, count, at);
            if (source.writers[column].isFlat()) {
                writers[column].expectDistinct();
            }
        }
    }

    RowForm form() {
        return layout.form();
    }

    /** Returns whether the values are mostly distinct objects, so that remembering them does not pay. */
    public boolean isFlat() {
        return value.isFlat();
    }

    /** Returns whether the values are mostly distinct strings, which are best copied as bytes. */
    boolean takesBytes() {
        return isString && isFlat();
    }

    /** Returns whether the values are stored in a dictionary, and not as words. */
    boolean hasIds() {
        return kind == null && logical == null;
    }

    /** Returns the dictionary in which the words that are written now are valid. */
    Dictionary dictionary() {
        return value.dictionary();
    }

    Vector[] vectors() {
        return vectors;
    }
}
