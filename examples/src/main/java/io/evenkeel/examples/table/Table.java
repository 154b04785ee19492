package io.evenkeel.examples.table;

import io.evenkeel.dataset.CsvReader;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.examples.Arguments;
import io.evenkeel.examples.InputFlags;
import io.evenkeel.internal.format.json.JsonText;
import io.evenkeel.internal.format.text.TextDetector;
import io.evenkeel.internal.launcher.UsageException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rows of files with the names of their columns. Immutable.
 *
 * @param path of the files, for messages
 * @param columns the names, in column order
 * @param reader returns the rows as nullable strings, with the numbers of the given columns in Java's format
 */
record Table(String path, List<String> columns, Function<List<String>, Dataset<List<String>>> reader) {

    /**
     * Returns the table of some files, which are read when a job runs.
     *
     * @throws UsageException if they have no header
     */
    static Table read(EngineSession session, String path, Arguments arguments) {
        boolean isJson =
                InputFlags.format(arguments).map("json"::equals).orElseGet(() -> TextDetector.areJsonLines(path));
        if (isJson) {
            return ofJson(path, InputFlags.json(session, path, arguments).maps());
        }
        CsvReader csv = InputFlags.csv(session, path, arguments);
        List<String> columns = csv.columns();
        if (columns.isEmpty()) {
            throw new UsageException(path + " is empty; it must begin with the names of its columns");
        }
        String[] all = columns.toArray(String[]::new);
        return new Table(
                path,
                columns,
                numbers -> csv.plainNumbers(numbers.toArray(String[]::new)).rows(all));
    }

    /** Returns a table whose columns are the fields of all objects, so the objects are read twice. */
    private static Table ofJson(String path, Dataset<Map<String, Object>> objects) {
        List<String> columns =
                objects.flatMap(Map::keySet).distinct().sortBy(name -> name).collect();
        if (columns.isEmpty()) {
            throw new UsageException(path + " has no objects with fields");
        }
        Dataset<List<String>> rows = objects.map(object -> texts(object, columns));
        return new Table(path, columns, numbers -> rows);
    }

    @SuppressWarnings("NullAway") // rows hold null for missing values
    private static List<String> texts(Map<String, Object> object, List<String> columns) {
        List<String> texts = new ArrayList<>(columns.size());
        for (String column : columns) {
            Object value = object.get(column);
            texts.add(value == null ? null : JsonText.of(value));
        }
        return Collections.unmodifiableList(texts);
    }

    /** Returns the rows as strings. */
    Dataset<List<String>> rows() {
        return reader.apply(List.of());
    }

    /** Returns the rows with the numbers of some columns in Java's format. */
    Dataset<List<String>> rows(List<String> numbers) {
        return reader.apply(numbers);
    }

    /** Returns the index of a column. */
    int place(String column) {
        int place = columns.indexOf(column);
        if (place < 0) {
            place = columns.stream().map(String::strip).toList().indexOf(column.strip());
        }
        if (place < 0) {
            throw new UsageException(
                    path + " has no column '" + column + "'; its columns are " + String.join(", ", columns));
        }
        return place;
    }

    /** Returns the indexes of the columns in a comma-separated list. A name may itself contain commas. */
    List<Integer> places(String names) {
        String[] parts = names.split(",", -1);
        List<Integer> places = new ArrayList<>();
        for (int from = 0; from < parts.length; ) {
            int to = parts.length;
            while (to > from + 1 && !columns.contains(joined(parts, from, to))) {
                to--;
            }
            places.add(place(joined(parts, from, to)));
            from = to;
        }
        return places;
    }

    static String joined(String[] parts, int from, int to) {
        return String.join(",", Arrays.asList(parts).subList(from, to));
    }

    /** Returns the values of a row at the given indexes. */
    static List<@Nullable String> select(List<String> row, List<Integer> places) {
        List<@Nullable String> selected = new ArrayList<>(places.size());
        for (int place : places) {
            selected.add(row.get(place));
        }
        return Collections.unmodifiableList(selected);
    }
}
