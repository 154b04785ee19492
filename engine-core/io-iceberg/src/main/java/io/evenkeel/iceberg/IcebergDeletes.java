package io.evenkeel.iceberg;

import io.evenkeel.internal.parquet.TableFile;
import io.evenkeel.internal.parquet.TableSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.TypeUtil;
import org.jspecify.annotations.Nullable;

/**
 * The delete files that apply to one data file. All of them become deleted positions before the file is read, so that
 * it is still read in batches. Immutable.
 */
record IcebergDeletes(List<PositionDeletes> positions, List<EqualityDeletes> equalities) implements TableFile.Deletes {

    @Override
    public void mark(TableFile file, BitSet deleted, Map<Object, Object> cache) throws IOException {
        for (PositionDeletes deletes : positions) {
            deletes.mark(file.location(), deleted);
        }
        for (EqualityDeletes deletes : equalities) {
            deletes.mark(file, deleted, cache);
        }
    }

    /** Describes the deletes of a scan's files, and shares what several files have in common. Confined to one thread. */
    static final class Planner {
        private final Table table;
        private final Map<List<Integer>, TableSchema> keys = new HashMap<>();
        private final Map<EqualityDeletes, EqualityDeletes> known = new HashMap<>();

        Planner(Table table) {
            this.table = table;
        }

        @Nullable
        IcebergDeletes of(List<DeleteFile> files) {
            if (files.isEmpty()) {
                return null;
            }
            List<PositionDeletes> positions = new ArrayList<>();
            Map<List<Integer>, List<String>> byKey = new LinkedHashMap<>();
            for (DeleteFile file : files) {
                IcebergSnapshot.requireReadable(file);
                if (file.content() == FileContent.POSITION_DELETES) {
                    positions.add(PositionDeletes.of(file));
                } else {
                    byKey.computeIfAbsent(file.equalityFieldIds(), unused -> new ArrayList<>())
                            .add(file.location());
                }
            }
            List<EqualityDeletes> equalities = new ArrayList<>();
            byKey.forEach((ids, locations) -> equalities.add(known.computeIfAbsent(
                    new EqualityDeletes(
                            keys.computeIfAbsent(ids, this::keySchema), locations, EqualityDeletes.MAX_BYTES),
                    same -> same)));
            return new IcebergDeletes(positions, equalities);
        }

        /** A key column may have been dropped since; the latest schema that has it has its widest type. */
        private TableSchema keySchema(List<Integer> ids) {
            Schema schema = table.schemas().values().stream()
                    .filter(each -> ids.stream().allMatch(id -> each.findField(id) != null))
                    .max(Comparator.comparingInt(Schema::schemaId))
                    .orElseThrow(() -> new IllegalArgumentException("equality deletes name the unknown fields " + ids));
            return IcebergTypes.schema(TypeUtil.select(schema, Set.copyOf(ids)), table);
        }
    }
}
