package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.Values;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.parquet.filter2.columnindex.RowRanges;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.internal.column.columnindex.ColumnIndex;
import org.apache.parquet.internal.column.columnindex.OffsetIndex;
import org.apache.parquet.schema.GroupType;

/** Prunes row groups and pages by their statistics. Stateless. */
final class StatisticsPruning {

    private StatisticsPruning() {}

    /** Returns whether a row group may contain matching rows. */
    static boolean hasAny(FileCondition condition, BlockMetaData group) {
        Map<String, ColumnChunkMetaData> chunks = chunks(condition.columns(), group);
        return Outcomes.canBeTrue(condition.condition(), name -> {
            ColumnChunkMetaData chunk = chunks.get(name);
            return chunk == null ? condition.known(name) : ColumnBounds.of(chunk);
        });
    }

    private static Map<String, ColumnChunkMetaData> chunks(List<String> names, BlockMetaData group) {
        Map<String, ColumnChunkMetaData> chunks = new HashMap<>();
        for (ColumnChunkMetaData chunk : group.getColumns()) {
            String[] path = chunk.getPath().toArray();
            if (path.length == 1 && names.contains(path[0])) {
                chunks.put(path[0], chunk);
            }
        }
        return chunks;
    }

    /**
     * Returns the row ranges of the pages that may contain matching rows.
     *
     * @param read the columns that are read
     * @return empty if the whole row group must be read because the file has no offset index
     */
    static Optional<RowRanges> of(OpenFile file, int group, FileCondition condition, GroupType read) {
        BlockMetaData block = file.rowGroups().get(group);
        boolean hasPlaces = block.getColumns().stream()
                .filter(chunk -> read.containsField(chunk.getPath().toArray()[0]))
                .allMatch(chunk -> chunk.getOffsetIndexReference() != null);
        if (condition.columns().isEmpty() || !hasPlaces) {
            return Optional.empty();
        }
        Map<String, NavigableMap<Long, Values>> pages = new HashMap<>();
        TreeSet<Long> starts = new TreeSet<>();
        chunks(condition.columns(), block).forEach((name, chunk) -> {
            NavigableMap<Long, Values> known = pagesOf(file, chunk);
            pages.put(name, known);
            starts.addAll(known.keySet());
        });
        RowRanges.Builder rows = RowRanges.builder();
        for (long start : starts) {
            Long next = starts.higher(start);
            boolean isWanted = Outcomes.canBeTrue(condition.condition(), name -> {
                NavigableMap<Long, Values> known = pages.get(name);
                return known == null
                        ? condition.known(name)
                        : known.floorEntry(start).getValue();
            });
            if (isWanted) {
                rows.addSelectedRange(start, (next == null ? block.getRowCount() : next) - 1);
            }
        }
        return Optional.of(rows.build());
    }

    /** Returns the value range of each page, keyed by its first row index, starting at 0. */
    private static NavigableMap<Long, Values> pagesOf(OpenFile file, ColumnChunkMetaData chunk) {
        NavigableMap<Long, Values> pages = new TreeMap<>();
        ColumnIndex index = file.columnIndex(chunk);
        OffsetIndex places = file.offsetIndex(chunk);
        if (index == null || places == null) {
            pages.put(0L, ColumnBounds.of(chunk));
            return pages;
        }
        for (int page = 0; page < places.getPageCount(); page++) {
            pages.put(places.getFirstRowIndex(page), ColumnBounds.of(chunk.getPrimitiveType(), index, page));
        }
        return pages;
    }
}
