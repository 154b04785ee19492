package io.evenkeel.internal.format.csv;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rows as maps from column to nullable string. Immutable.
 *
 * @param wanted the columns, in the order of the maps
 * @param numbers of these, those whose numbers are converted to the notation of Java and JSON
 */
public record CsvMapMapper(List<String> wanted, Set<String> numbers) implements CsvRowMapper<Map<String, String>> {

    /** Copies the names. */
    public CsvMapMapper {
        wanted = List.copyOf(wanted);
        numbers = Set.copyOf(numbers);
    }

    @Override
    public Bound<Map<String, String>> bind(CsvFile file, String name) {
        return new BoundStrings<>(wanted, numbers, file, name) {
            @Override
            @SuppressWarnings("NullAway") // missing values are null, as documented
            Map<String, String> make(CsvParser parser) throws BadFieldException {
                Map<String, String> row = new LinkedHashMap<>(2 * wanted.size());
                for (int i = 0; i < wanted.size(); i++) {
                    row.put(wanted.get(i), value(parser, i));
                }
                return Collections.unmodifiableMap(row);
            }
        };
    }
}
