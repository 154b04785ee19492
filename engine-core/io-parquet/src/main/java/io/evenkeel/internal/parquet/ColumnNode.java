package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.scan.CollectionWriter;
import io.evenkeel.internal.format.scan.ComponentWriter;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowCreationException;
import io.evenkeel.internal.record.ValueType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.parquet.crypto.ParquetCryptoRuntimeException;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * Reads one component from its column chunks: a single value, a constant of the file, a map of single values, or a
 * nested row or list of such. The elements of a list may have lists, but not be lists. Confined to one thread.
 */
final class ColumnNode {
    private final ColumnReading reading;
    private final Property property;
    /** The type of the property, or of the elements if it stands for those of a list. Entries have that of their map. */
    private final ValueType type;

    /** The number of lists around it. */
    private final int depth;

    private final @Nullable ColumnNode elements;
    private @Nullable ListSlots slots;
    private final List<ColumnNode> children = new ArrayList<>();
    private final List<String> path;

    /** The definition levels from which the enclosing row and the value itself are not null. */
    private final int parentLevel;

    private final int level;

    private @Nullable ColumnChunkMetaData chunk;
    private @Nullable ColumnFiller filler;
    private boolean isOpen;

    /** Whether a primitive may be null in the current row group, which rejects the row. */
    private boolean mayBeRejected;

    /** The null flag of a nested row, which is set from the definition levels of one of its columns. */
    record Flag(ComponentWriter row, int level) {}

    ColumnNode(ColumnReading reading, Property property) {
        this(reading, property, property.type(), List.of(), 0, 0);
    }

    private ColumnNode(
            ColumnReading reading,
            Property property,
            ValueType type,
            List<String> parentPath,
            int parentLevel,
            int depth) {
        this.reading = reading;
        this.property = property;
        this.type = type;
        this.parentLevel = parentLevel;
        this.depth = depth;
        boolean isStored = !(reading instanceof FixedReading);
        this.path = isStored ? below(parentPath, reading.projection()) : parentPath;
        this.level = parentLevel + (isStored && reading.projection().isRepetition(Type.Repetition.OPTIONAL) ? 1 : 0);
        if (reading instanceof GroupReading group && type instanceof ValueType.MapOf map) {
            for (ValueType part : List.of(map.key(), map.value())) {
                children.add(new ColumnNode(group.parts().get(children.size()), property, part, path, level, depth));
            }
        } else if (reading instanceof GroupReading group) {
            for (Property inner : propertiesOf(type)) {
                children.add(
                        new ColumnNode(group.parts().get(children.size()), inner, inner.type(), path, level, depth));
            }
        }
        this.elements = reading instanceof ListReading list
                ? new ColumnNode(
                        list.element(),
                        property,
                        elementOf(type),
                        list.isWrapped() ? below(path, list.projection().getType(0)) : path,
                        level + 1,
                        depth + 1)
                : reading instanceof MapReading map
                        ? new ColumnNode(map.entries(), property, type, path, level + 1, depth + 1)
                        : null;
    }

    private static List<String> below(List<String> path, Type column) {
        return Stream.concat(path.stream(), Stream.of(column.getName())).toList();
    }

    /** Elements are boxed, so that the conversion to a primitive array reports a null. */
    private static ValueType elementOf(ValueType list) {
        ValueType element = ((ValueType.ListOf) list).element();
        return element instanceof ValueType.Scalar scalar
                ? new ValueType.Scalar(Primitives.box(scalar.javaClass()), scalar.kind())
                : element;
    }

    private static List<Property> propertiesOf(ValueType nested) {
        return ((ValueType.Row) nested).rowClass().properties();
    }

    /** Returns whether a component can be read in this way. */
    static boolean supports(ColumnReading reading, Property property, ComponentWriter column) {
        return supports(reading, property.type(), property.mapping().isConvertedInVectors(), column, false);
    }

    private static boolean supports(
            ColumnReading reading, ValueType type, boolean isConverted, ComponentWriter column, boolean isInList) {
        CollectionWriter list = column.list();
        if (reading instanceof ListReading stored && list != null) {
            return !(isConverted && isInList)
                    && !(stored.element() instanceof FixedReading)
                    && supports(stored.element(), elementOf(type), false, list.elements(), true);
        } else if (reading instanceof MapReading map) {
            return column.entries() != null
                    && map.entry().size() == 2
                    && map.entry().stream().allMatch(ScalarReading.class::isInstance);
        } else if (reading instanceof GroupReading group && column.isNested()) {
            List<Property> inner = propertiesOf(type);
            return !group.columns().isEmpty()
                    && IntStream.range(0, inner.size())
                            .allMatch(i -> supports(
                                    group.parts().get(i),
                                    inner.get(i).type(),
                                    inner.get(i).mapping().isConvertedInVectors(),
                                    column.property(i),
                                    isInList));
        }
        return reading instanceof ScalarReading
                ? !(isConverted && isInList)
                : reading instanceof FixedReading && !isConverted;
    }

    /** Starts a row group. A chunk is opened when its first value is needed. */
    void begin(Map<List<String>, ColumnChunkMetaData> chunks, Footer footer) {
        children.forEach(child -> child.begin(chunks, footer));
        if (elements != null) {
            elements.begin(chunks, footer);
        }
        boolean isPrimitive = type.javaClass().isPrimitive();
        isOpen = false;
        if (reading instanceof ScalarReading scalar) {
            chunk = chunks.get(path);
            if (chunk == null) {
                throw new IllegalArgumentException("it has no rows of column " + scalar.place());
            }
            mayBeRejected =
                    isPrimitive && level > parentLevel && !footer.withoutNulls().contains(chunk);
        } else {
            mayBeRejected = reading instanceof FixedReading fixed
                    ? isPrimitive && fixed.value() == null
                    : children.stream().anyMatch(child -> child.mayBeRejected);
        }
    }

    /** Returns whether all rows must be read to detect a null that rejects one. */
    boolean mayBeRejected() {
        return mayBeRejected;
    }

    /** Returns whether it is used, or must be checked. */
    boolean isRead(ComponentWriter column) {
        return column.isWanted() || mayBeRejected;
    }

    /** Passes each single value or constant below it to a consumer, with its writer. */
    void forEachLeaf(ComponentWriter column, BiConsumer<ColumnNode, ComponentWriter> consumer) {
        if (children.isEmpty()) {
            consumer.accept(this, column);
        }
        for (int i = 0; i < children.size(); i++) {
            children.get(i).forEachLeaf(column.property(i), consumer);
        }
    }

    /**
     * Returns the most bytes that one value copies from the dictionaries of byte arrays, which rows must not share.
     *
     * @param isCautious whether the size of a chunk is the bound until its dictionary is read
     */
    long copiedBytes(boolean isCautious) {
        long bytes = elements == null ? 0 : elements.copiedBytes(isCautious);
        for (ColumnNode child : children) {
            bytes += child.copiedBytes(isCautious);
        }
        if (reading instanceof ScalarReading && type.javaClass() == byte[].class) {
            long unopened = isCautious ? Math.max(0, chunk().getTotalUncompressedSize()) : 0;
            return isOpen && filler != null ? filler.longestEntry() : unopened;
        }
        return bytes;
    }

    /** Returns whether it is a single value that is declared as another type than it is stored as, such as a {@code Date}. */
    boolean isConverted() {
        return depth == 0 && property.mapping().isConvertedInVectors();
    }

    ColumnReading reading() {
        return reading;
    }

    Property property() {
        return property;
    }

    /** Returns the chunk of a single value in the current row group. */
    ColumnChunkMetaData chunk() {
        return Objects.requireNonNull(chunk);
    }

    /**
     * Reads rows, and records a failure in their span.
     *
     * @param flags those of the enclosing rows that this component has to set
     * @param pages creates the reader of the pages of a column
     */
    void read(ComponentWriter into, RowSpan rows, List<Flag> flags, Supplier<ChunkPages> pages) {
        if (reading instanceof ScalarReading scalar) {
            filler = filler != null
                    ? filler
                    : new ColumnFiller(
                            scalar, property, type.javaClass(), isConverted(), newValues(pages), parentLevel, level);
            if (!isOpen) {
                filler.begin(plainChunk());
                isOpen = true;
            }
            filler.fill(into, rows, flags);
        } else if (elements != null) {
            readLists(elements, into, rows, flags, pages);
        } else if (!(reading instanceof FixedReading fixed)) {
            readChildren(into, rows, flags, pages);
        } else if (!mayBeRejected) {
            into.repeat(fixed.value(), rows.at(), rows.size());
        } else if (rows.size() > 0) {
            rows.fail(0, RecordReading.nullIn(property.name(), property));
        }
    }

    private PageValues newValues(Supplier<ChunkPages> pages) {
        return new PageValues(((ScalarReading) reading).projection(), level, depth, pages.get());
    }

    private ColumnChunkMetaData plainChunk() {
        if (chunk().isEncrypted()) {
            throw new ParquetCryptoRuntimeException("column " + ((ScalarReading) reading).place());
        }
        return chunk();
    }

    /** Returns the single values below it that are stored. */
    private Stream<ColumnNode> stored() {
        if (elements != null) {
            return elements.stored();
        }
        return reading instanceof ScalarReading
                ? Stream.of(this)
                : children.stream().flatMap(ColumnNode::stored);
    }

    private ListSlots openSlots(ColumnNode child, Supplier<ChunkPages> pages) {
        if (slots == null || !isOpen) {
            ColumnNode leaf = child.stored()
                    .min(Comparator.comparingLong(each -> each.plainChunk().getTotalUncompressedSize()))
                    .orElseThrow();
            slots = new ListSlots(leaf.newValues(pages), leaf.level, depth + 1, level + 1);
            slots.begin(leaf.chunk());
            isOpen = true;
        }
        return slots;
    }

    private void readLists(
            ColumnNode child, ComponentWriter into, RowSpan rows, List<Flag> flags, Supplier<ChunkPages> pages) {
        ListSlots found = openSlots(child, pages);
        CollectionWriter list = Objects.requireNonNull(reading instanceof MapReading ? into.entries() : into.list());
        RowSpan inLists = found.read(rows, list.size());
        if (into.isWanted()) {
            child.read(list.elements(), inLists, List.of(), pages);
        }
        for (int index = 0; index < rows.size(); index++) {
            int at = rows.at() + index;
            for (Flag flag : flags) {
                Objects.requireNonNull(flag.row().presence(at + 1))[at] = found.level(index) >= flag.level() ? 1 : 0;
            }
            try {
                if (found.end(index) > inLists.size()) {
                    rows.fail(index, Objects.requireNonNull(inLists.failure()));
                } else if (found.level(index) < level) {
                    into.set(at, found.level(index) < parentLevel ? null : property.fromStored(null));
                } else if (into.isWanted()) {
                    list.end(at, inLists.at() + found.end(index), property);
                }
            } catch (RowCreationException e) {
                rows.fail(index, new BadValueException(String.join(".", path.subList(0, path.size() - 1)), e.reason()));
            }
        }
    }

    private void readChildren(ComponentWriter into, RowSpan rows, List<Flag> outer, Supplier<ChunkPages> pages) {
        int leader = -1;
        for (int i = 0; i < children.size(); i++) {
            if (!(children.get(i).reading instanceof FixedReading)
                    && (leader < 0 || children.get(i).isRead(into.property(i)))) {
                leader = i;
            }
        }
        List<Flag> flags =
                Stream.concat(outer.stream(), Stream.of(new Flag(into, level))).toList();
        for (int i = 0; i < children.size(); i++) {
            if (i == leader || children.get(i).isRead(into.property(i))) {
                children.get(i).read(into.property(i), rows, i == leader ? flags : List.of(), pages);
            }
        }
    }
}
