package io.evenkeel.iceberg;

import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.format.table.TableValues;
import io.evenkeel.internal.parquet.PositionedRows;
import io.evenkeel.internal.parquet.TableFile;
import io.evenkeel.internal.parquet.TableFiles;
import io.evenkeel.internal.parquet.TableRows;
import io.evenkeel.internal.parquet.TableSchema;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Equality delete files with the same key columns. Their keys are loaded in blocks of bounded size, and the key columns
 * of the data file are scanned once for each block. Immutable.
 *
 * @param maxBytes the size of a block, unless the heap is small
 */
record EqualityDeletes(TableSchema keys, List<String> locations, long maxBytes) implements Serializable {

    static final long MAX_BYTES = 1 << 28;

    private static final int HEAP_SHARE = 32;
    private static final int ENTRY_BYTES = 96;

    /** Keys that fit in one block are cached for the task's next file, which often has the same deletes. */
    @SuppressWarnings("unchecked") // only this class puts sets under such keys
    void mark(TableFile file, BitSet deleted, Map<Object, Object> cache) throws IOException {
        Set<String> cached = (Set<String>) cache.get(this);
        if (cached != null) {
            probe(file, cached, deleted);
            return;
        }
        cache.clear();
        long limit = Math.min(maxBytes, Runtime.getRuntime().maxMemory() / HEAP_SHARE);
        Set<String> block = new HashSet<>();
        long bytes = 0;
        boolean isWhole = true;
        for (String location : locations) {
            try (PositionedRows rows = scan(TableFile.of(location))) {
                for (List<@Nullable Object> row = rows.next(); row != null; row = rows.next()) {
                    String key = key(row);
                    bytes += block.add(key) ? ENTRY_BYTES + 2L * key.length() : 0;
                    if (bytes > limit) {
                        probe(file, block, deleted);
                        block.clear();
                        bytes = 0;
                        isWhole = false;
                    }
                }
            }
        }
        probe(file, block, deleted);
        if (isWhole) {
            cache.put(this, block);
        }
    }

    private void probe(TableFile file, Set<String> block, BitSet deleted) throws IOException {
        try (PositionedRows rows = scan(file.withoutDeletes())) {
            for (List<@Nullable Object> row = rows.next(); row != null; row = rows.next()) {
                if (block.contains(key(row))) {
                    deleted.set(Math.toIntExact(rows.position()));
                }
            }
        }
    }

    private PositionedRows scan(TableFile file) {
        return TableFiles.scan(TableRows.lists(keys, List.copyOf(keys.row().names())), file);
    }

    private String key(List<@Nullable Object> row) {
        List<@Nullable Object> leaves = new ArrayList<>(row.size());
        for (int i = 0; i < row.size(); i++) {
            flatten(keys.row().fields().get(i), row.get(i), leaves);
        }
        return TableValues.key(leaves);
    }

    /** The fields of a null struct are null. */
    private static void flatten(TableField field, @Nullable Object value, List<@Nullable Object> leaves) {
        if (field.type() instanceof TableType.Struct struct) {
            for (TableField nested : struct.fields()) {
                flatten(nested, value == null ? null : ((Map<?, ?>) value).get(nested.name()), leaves);
            }
        } else {
            leaves.add(value);
        }
    }
}
