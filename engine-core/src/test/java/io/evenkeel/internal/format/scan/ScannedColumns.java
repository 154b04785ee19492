package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.TypeMapping;
import io.evenkeel.record.Pair;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Puts records into the columns of a scan, with the elements of their lists and maps in child vectors. */
public final class ScannedColumns {
    private ScannedColumns() {}

    public static ColumnRows of(List<?> rows) throws Exception {
        Class<?> type = rows.get(0).getClass();
        ScanLayout layout = ScanLayout.of(type).orElseThrow();
        ScanVectors vectors = new ScanVectors(layout);
        List<Property> properties = RowClass.of(type).properties();
        for (int row = 0; row < rows.size(); row++) {
            for (int i = 0; i < properties.size(); i++) {
                Object value = Objects.requireNonNull(layout.properties().get(i).component())
                        .valueOf(rows.get(row));
                ComponentWriter column = vectors.root().property(i);
                CollectionWriter list = value instanceof Map ? column.entries() : column.list();
                Object stored = value instanceof Map<?, ?> map
                        ? map.entrySet().stream()
                                .map(entry -> new Pair<>(entry.getKey(), entry.getValue()))
                                .toList()
                        : TypeMapping.storedForm(value);
                if (list != null && stored instanceof List<?> elements) {
                    for (int element = 0; element < elements.size(); element++) {
                        list.elements().set(list.size() + element, elements.get(element));
                    }
                    list.end(row, list.size() + elements.size(), properties.get(i));
                } else {
                    column.set(row, value);
                }
            }
        }
        return vectors.rows(rows.size(), null);
    }
}
