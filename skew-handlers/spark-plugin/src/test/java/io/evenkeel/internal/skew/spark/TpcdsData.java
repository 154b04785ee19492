package io.evenkeel.internal.skew.spark;

import io.trino.tpcds.Results;
import io.trino.tpcds.Session;
import io.trino.tpcds.Table;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The standard data of TPC-DS at scale 0.01, as one file for each table. It stays for the next test. Stateless. */
final class TpcdsData {

    private static final double SCALE = 0.01;

    private TpcdsData() {}

    /** Returns the directory of the files, which have the names of their tables and fields separated by bars. */
    static Path directory() throws IOException {
        Path data = Path.of("target", "tpcds", "data").toAbsolutePath();
        if (Files.exists(data)) {
            return data;
        }
        Path partial = Files.createDirectories(data.resolveSibling("partial"));
        for (Table table : Table.getBaseTables()) {
            if (table != Table.DBGEN_VERSION) {
                write(table, partial.resolve(table.getName()));
            }
        }
        return Files.move(partial, data);
    }

    private static void write(Table table, Path file) throws IOException {
        Session session = Session.getDefaultSession().withScale(SCALE).withTable(table);
        try (Writer out = Files.newBufferedWriter(file)) {
            for (List<List<String>> rowAndChildren : Results.constructResults(table, session)) {
                if (!rowAndChildren.isEmpty()) {
                    out.write(rowAndChildren.get(0).stream()
                            .map(field -> Objects.requireNonNullElse(field, ""))
                            .collect(Collectors.joining("|", "", "\n")));
                }
            }
        }
    }
}
