package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.RecordColumns;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The columns of several files together. Stateless. */
final class InputColumns {

    private InputColumns() {}

    /**
     * Returns all names, those of the first files first.
     *
     * @param same whether a file whose columns differ from the first file's is rejected
     * @throws EngineException also if a file has none of the others' columns: its first row is most likely no header
     */
    static List<String> of(List<CsvFile> files, boolean same) {
        Set<String> all = new LinkedHashSet<>();
        String first = "";
        for (CsvFile file : files) {
            List<String> names = file.header().names();
            if (names.isEmpty()) {
                continue;
            }
            if (all.isEmpty()) {
                first = file.file().name();
            } else if (names.subList(0, file.header().own()).stream().noneMatch(all::contains)) {
                Set<String> keys = all.stream().map(RecordColumns::key).collect(Collectors.toSet());
                String advice = names.subList(0, file.header().own()).stream()
                                .map(RecordColumns::key)
                                .anyMatch(keys::contains)
                        ? "the names differ in case or punctuation: read the files separately, and combine them with union"
                        : "if these are not column names, its header is missing: read it separately with withoutHeader()";
                throw refused(file, "has none of the columns of " + first + ", but " + shown(names) + "; " + advice);
            } else if (same && !Set.copyOf(names).equals(all)) {
                throw refused(
                        file,
                        "has different columns from " + first + ": " + shown(names) + " instead of "
                                + shown(List.copyOf(all)));
            }
            all.addAll(names);
        }
        return List.copyOf(all);
    }

    private static EngineException refused(CsvFile file, String problem) {
        return new EngineException(ErrorCode.MALFORMED_INPUT, file.file().name() + " " + problem);
    }

    private static String shown(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(50, names.size()))) + (names.size() > 50 ? ", …" : "");
    }

    /** Returns the file with the list of columns that it lacks. */
    static CsvFile completed(CsvFile file, List<String> all) {
        List<String> names = file.header().names();
        Set<String> present = new LinkedHashSet<>(names);
        return names.isEmpty() || names.size() == all.size()
                ? file
                : file.withMissing(
                        all.stream().filter(name -> !present.contains(name)).toList());
    }
}
