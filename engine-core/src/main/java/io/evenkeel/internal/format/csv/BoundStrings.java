package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.format.text.UnclearValueException;
import io.evenkeel.internal.format.text.ValueSpelling;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Makes rows of the strings in some columns of a file. Confined to one thread. */
abstract class BoundStrings<R> extends CsvRowMapper.Bound<R> {

    private final List<String> wanted;
    private final int[] places;
    private final IntFunction<ValueSpelling> spellings;

    /** For each wanted column, how its numbers are written; null if its strings stay as they are. */
    private final @Nullable ValueSpelling[] numbers;

    /** @param plainNumbers the columns whose numbers are converted to Java's notation */
    BoundStrings(List<String> wanted, Set<String> plainNumbers, CsvFile file, String name) {
        this.wanted = wanted;
        this.places = Columns.find(wanted, file, name);
        int[] converted = IntStream.range(0, places.length)
                .filter(i -> plainNumbers.contains(wanted.get(i)))
                .toArray();
        Map<Integer, Class<?>> types = new HashMap<>();
        Arrays.stream(converted).forEach(i -> types.put(places[i], BigDecimal.class));
        this.spellings = file.spellings(types);
        this.numbers = new ValueSpelling[places.length];
        for (int i : converted) {
            numbers[i] = spellings.apply(places[i]);
        }
    }

    @Override
    final ValueSpelling spelling(int column) {
        return spellings.apply(column);
    }

    @Override
    final void checkSkipped(CsvParser parser) {
        for (int i = 0; i < places.length; i++) {
            ValueSpelling spelling = numbers[i];
            if (spelling != null) {
                Columns.checkDecimalMark(parser, places[i], wanted.get(i), spelling);
            }
        }
    }

    /** Returns the value of a wanted column in the current row. */
    final @Nullable String value(CsvParser parser, int index) throws BadFieldException {
        String text = Columns.text(parser, places[index], wanted.get(index));
        ValueSpelling spelling = numbers[index];
        if (text == null || spelling == null) {
            return text;
        }
        parser.checkDecimalMark(places[index], spelling, text);
        try {
            return spelling.plainNumber(text);
        } catch (UnclearValueException e) {
            throw parser.unclear(wanted.get(index), text, e);
        }
    }
}
