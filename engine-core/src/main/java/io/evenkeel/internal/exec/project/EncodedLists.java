package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.ListEncoding;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lists of a shuffled column into child vectors, as a scan has them, without creating lists or elements. It
 * takes a batch of elements at a time. Confined to the task's thread.
 */
public final class EncodedLists implements ListElements {
    private final ByteReader in = new ByteReader();
    private final VectorWriter lists = new VectorWriter(List.class, VectorWriter.Usage.FLAT, new ObjectSizes());
    private Vector encoded = new Vector();

    /** These are null until a list has shown the type of the elements, and are replaced together. */
    private @Nullable Batch elements;

    private @Nullable BatchView view;
    private @Nullable ColumnRows rows;

    /** Returns the encoded lists from which a vector is yet to be decoded; null if it is no such vector. */
    static @Nullable Vector sourceOf(Vector column) {
        return column.loader() instanceof MutableColumn pending
                        && pending.encoded().dictionary().listEncoding() != null
                ? pending.encoded()
                : null;
    }

    /** Starts on a batch. Returns false if the type of the elements is still unknown after the rows at some positions. */
    boolean open(Vector source, int[] positions, int from, int to) {
        encoded = source;
        for (int i = from; elements == null && i < to; i++) {
            if (encoded.get(positions[i]) != 0 && readSize(positions[i]) > 0) {
                expect(encoding().readElementCodec(in));
            }
        }
        return elements != null;
    }

    private void expect(Codec<Object> codec) {
        RowType type = RowType.of(codec);
        elements = new Batch(type);
        view = new BatchView(type);
        rows = view.none();
    }

    private ListEncoding encoding() {
        return Objects.requireNonNull(encoded.dictionary().listEncoding());
    }

    private int readSize(int position) {
        Dictionary all = encoded.dictionary();
        int id = (int) encoded.get(position);
        in.reset(all.array(), all.start(id), all.length(id));
        return encoding().readSize(in);
    }

    /**
     * Reads the lists at {@code positions[from..to)} as far as they fit into a batch and have the type of the first. An empty
     * one counts as an element. Returns the index after the last.
     */
    int read(int[] positions, int from, int to) {
        return read(
                positions,
                from,
                to,
                Batch.maxRows(Objects.requireNonNull(elements).columns()));
    }

    /** Returns the lists of an encoded vector at {@code positions[from..to)} in child vectors; null unless it can read all. */
    public @Nullable Vector decode(Vector source, int[] positions, int from, int to) {
        boolean isRead = open(source, positions, from, to)
                && read(
                                positions,
                                from,
                                to,
                                Batch.MAX_BYTES
                                        / Objects.requireNonNull(elements).columns()
                                        / Long.BYTES)
                        == to;
        return isRead ? lists() : null;
    }

    private int read(int[] positions, int from, int to, int maxElements) {
        Batch into = Objects.requireNonNull(elements);
        into.size(0);
        lists.nextBatch(0);
        int room = maxElements;
        long bytes = 0;
        int index = from;
        for (; index < to && bytes < Batch.MAX_BYTES; index++) {
            int position = positions[index];
            boolean isNull = encoded.get(position) == 0;
            int size = isNull ? 0 : readSize(position);
            room -= Math.max(1, size);
            if (size < 0 || room < 0 || (size > 0 && !isOfType(into))) {
                break;
            }
            bytes += size == 0 ? 0 : in.remaining();
            into.readAll(in, size);
            if (isNull) {
                lists.set(position, null);
            } else {
                lists.setList(position, into.size(), this);
            }
        }
        if (into.size() > 0) {
            rows = Objects.requireNonNull(view).of(into);
        }
        return index;
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut for comparing descriptors
    private boolean isOfType(Batch batch) {
        Codec<Object> codec = encoding().readElementCodec(in);
        return codec == batch.codec() || codec.descriptor().equals(batch.codec().descriptor());
    }

    /** Returns the lists that were read last, at the positions of their rows. */
    Vector lists() {
        return lists.vector();
    }

    @Override
    public ColumnRows rows() {
        return Objects.requireNonNull(rows);
    }

    @Override
    public Object element(int position) {
        return rows().row(position);
    }
}
