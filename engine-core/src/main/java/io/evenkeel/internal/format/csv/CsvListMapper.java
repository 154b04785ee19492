package io.evenkeel.internal.format.csv;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Rows as lists of nullable strings. Immutable.
 *
 * @param wanted the columns, in the order of the lists
 * @param numbers of these, those whose numbers are converted to the notation of Java and JSON
 */
public record CsvListMapper(List<String> wanted, Set<String> numbers) implements CsvRowMapper<List<String>> {

    /** Copies the names. */
    public CsvListMapper {
        wanted = List.copyOf(wanted);
        numbers = Set.copyOf(numbers);
    }

    /** Leaves all strings unchanged. */
    CsvListMapper(List<String> wanted) {
        this(wanted, Set.of());
    }

    @Override
    public Bound<List<String>> bind(CsvFile file, String name) {
        return new BoundStrings<>(wanted, numbers, file, name) {
            @Override
            @SuppressWarnings("NullAway") // missing values are null, as documented
            List<String> make(CsvParser parser) throws BadFieldException {
                String[] texts = new String[wanted.size()];
                for (int i = 0; i < wanted.size(); i++) {
                    texts[i] = value(parser, i);
                }
                return Collections.unmodifiableList(Arrays.asList(texts));
            }
        };
    }
}
