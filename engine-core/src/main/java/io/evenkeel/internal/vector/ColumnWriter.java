package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.TupleCodec;
import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies Java objects into the columns of a batch. Writers form a tree that mirrors the batch's {@link RowType}.
 * Confined to the task's thread.
 */
public abstract class ColumnWriter {

    /** Returned for a value that the row type does not accept. A sum of sizes stays negative if it includes this. */
    static final long REJECTED = -(1L << 48);

    ColumnWriter() {}

    /** Returns a writer for all columns of a batch. It must be {@link #reset} before the first row. */
    public static ColumnWriter of(Batch target) {
        RowType type = target.rowType();
        return switch (type.kind()) {
            case NUMBER -> type.type() == long.class ? new OfLongs(target) : new OfNumbers(target);
            case ENCODED -> Utf8Strings.isOf(target.codec()) ? new OfStrings(target) : new OfEncoded(target);
            case LOGICAL -> new OfLogical(target.logical());
            case NULLABLE -> new OfNullable(target);
            case PARTS ->
                type.type().isArray()
                        ? new ViaCodec(target)
                        : type.schema().isPresent()
                                ? new OfRows(target)
                                : type.isList() ? new OfLists(target) : new OfRecords(target);
        };
    }

    /**
     * Writes a value as the last row, replacing what a rejected value left at that position.
     *
     * @return the number of variable-width bytes written, or a negative number if the value is rejected
     */
    public abstract long write(@Nullable Object value, int position);

    /** Writes a primitive record component, as the word that {@link Vector} stores. */
    public void writeWord(long word, int position) {
        throw new IllegalStateException("not a primitive column");
    }

    /** Writes a row that has no value because an enclosing one is null. */
    abstract void writeAbsent(int position);

    /** Prepares for a new batch. */
    public void reset() {}

    private abstract static class OfColumn extends ColumnWriter {

        final Vector column;

        OfColumn(Batch target) {
            this.column = target.column(0);
        }

        @Override
        public final void writeWord(long word, int position) {
            column.setLast(position, word);
        }

        @Override
        void writeAbsent(int position) {
            writeWord(0, position);
        }
    }

    private static final class OfLongs extends OfColumn {

        OfLongs(Batch target) {
            super(target);
        }

        @Override
        public long write(@Nullable Object value, int position) {
            if (value instanceof Long number) {
                writeWord(number, position);
                return 0;
            }
            return REJECTED;
        }
    }

    private static final class OfNumbers extends OfColumn {

        private final PrimitiveKind kind;
        private final Class<?> box;

        OfNumbers(Batch target) {
            super(target);
            this.kind = PrimitiveKind.of(target.rowType().type());
            this.box = kind.boxed(0).getClass();
        }

        @Override
        public long write(@Nullable Object value, int position) {
            if (value == null || value.getClass() != box) {
                return REJECTED;
            }
            writeWord(word(value), position);
            return 0;
        }

        private long word(Object value) {
            return switch (kind) {
                case BOOLEAN -> (Boolean) value ? 1 : 0;
                case BYTE -> (Byte) value;
                case SHORT -> (Short) value;
                case CHAR -> (Character) value;
                case INT -> (Integer) value;
                case LONG -> (Long) value;
                case FLOAT -> Float.floatToIntBits((Float) value);
                case DOUBLE -> Double.doubleToLongBits((Double) value);
            };
        }
    }

    private static class OfEncoded extends OfColumn {

        private final Codec<Object> codec;
        Dictionary dictionary = Dictionary.EMPTY;

        OfEncoded(Batch target) {
            super(target);
            this.codec = target.codec();
        }

        @Override
        @SuppressWarnings("NullAway") // a codec that accepts null writes null
        public long write(@Nullable Object value, int position) {
            if (!codec.accepts(value)) {
                return REJECTED;
            }
            int entry = dictionary.add(value);
            writeWord(entry, position);
            return dictionary.length(entry);
        }

        @Override
        public void reset() {
            column.ownEmptyFlatDictionary(codec);
            dictionary = column.dictionary();
        }
    }

    /** The rows of a batch share the entries of a few frequent strings, which operators then hash and copy only once. */
    private static final class OfStrings extends OfEncoded {

        private static final int RECENT_SLOTS = 1 << 8;
        private static final double MAX_MISS_RATE = 0.125;

        /** Null until a batch has had more rows than it has slots. */
        private @Nullable RecentStrings recent;

        OfStrings(Batch target) {
            super(target);
        }

        @Override
        public long write(@Nullable Object value, int position) {
            if (!(value instanceof String text)) {
                return REJECTED;
            }
            RecentStrings known = recent;
            writeWord(known != null && known.takes(text) ? idOf(text, known) : dictionary.addString(text), position);
            return text.length();
        }

        private int idOf(String text, RecentStrings known) {
            int id = known.get(text);
            if (id == RecentStrings.MISSING) {
                id = dictionary.addString(text);
                known.put(text, id);
            }
            return id;
        }

        @Override
        public void reset() {
            if (recent != null) {
                recent.clear();
            } else if (dictionary.size() > RECENT_SLOTS) {
                recent = new RecentStrings(RECENT_SLOTS, MAX_MISS_RATE);
            }
            super.reset();
        }
    }

    private static final class OfLogical extends ColumnWriter {

        private final LogicalVectors columns;

        OfLogical(LogicalVectors columns) {
            this.columns = columns;
        }

        @Override
        public long write(@Nullable Object value, int position) {
            return columns.type().accepts(value) ? columns.set(position, value) : REJECTED;
        }

        @Override
        void writeAbsent(int position) {
            columns.set(position, null);
        }
    }

    private static final class OfNullable extends OfColumn {

        private final ColumnWriter present;

        OfNullable(Batch target) {
            super(target);
            this.present = of(target.part(0));
        }

        @Override
        public long write(@Nullable Object value, int position) {
            if (value == null) {
                writeAbsent(position);
                return 0;
            }
            writeWord(1, position);
            return present.write(value, position);
        }

        @Override
        void writeAbsent(int position) {
            writeWord(0, position);
            present.writeAbsent(position);
        }

        @Override
        public void reset() {
            present.reset();
        }
    }

    private abstract static class OfParts extends ColumnWriter {
        final ColumnWriter[] parts;

        OfParts(Batch target) {
            this.parts = new ColumnWriter[target.rowType().parts().size()];
            Arrays.setAll(parts, part -> of(target.part(part)));
        }

        @Override
        final void writeAbsent(int position) {
            for (ColumnWriter part : parts) {
                part.writeAbsent(position);
            }
        }

        @Override
        public final void reset() {
            for (ColumnWriter part : parts) {
                part.reset();
            }
        }
    }

    private static final class OfRecords extends OfParts {
        private final Class<?> type;
        private final @Nullable Codec<Object> check;
        private final RecordSplitter splitter;

        OfRecords(Batch target) {
            super(target);
            this.type = target.rowType().type();
            this.check = target.rowType().checksWholeValues() ? target.codec() : null;
            this.splitter = RecordSplitter.of(type);
        }

        @Override
        public long write(@Nullable Object value, int position) {
            return value == null || value.getClass() != type || (check != null && !check.accepts(value))
                    ? REJECTED
                    : splitter.split(value, parts, position);
        }
    }

    private static final class OfRows extends OfParts {
        /** The instance that the last row had, so that most rows need no comparison of schemas. */
        private Schema schema;

        OfRows(Batch target) {
            super(target);
            this.schema = target.rowType().schema().orElseThrow();
        }

        @Override
        public long write(@Nullable Object value, int position) {
            if (!(value instanceof Row row) || !row.schema().equals(schema)) {
                return REJECTED;
            }
            schema = row.schema();
            long bytes = 0;
            for (int i = 0; i < parts.length; i++) {
                bytes += parts[i].write(row.get(i), position);
            }
            return bytes;
        }
    }

    private static final class OfLists extends OfParts {
        OfLists(Batch target) {
            super(target);
        }

        @Override
        public long write(@Nullable Object value, int position) {
            if (!(value instanceof List<?> list) || !TupleCodec.isListOf(list, parts.length)) {
                return REJECTED;
            }
            long bytes = 0;
            for (int i = 0; i < parts.length; i++) {
                bytes += parts[i].write(list.get(i), position);
            }
            return bytes;
        }
    }

    /** Handles any row type, by encoding the value and reading the encoding into the columns. */
    private static final class ViaCodec extends ColumnWriter {

        private final Batch target;
        private final ByteWriter encoded = new ByteWriter(0);

        ViaCodec(Batch target) {
            this.target = target;
        }

        @Override
        public long write(@Nullable Object value, int position) {
            if (!target.codec().accepts(value)) {
                return REJECTED;
            }
            target.size(position);
            target.add(value, encoded);
            return encoded.position();
        }

        @Override
        void writeAbsent(int position) {
            target.size(position);
            target.addBlank();
        }
    }
}
