package io.evenkeel.perf.workload;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.hadoop.ParquetReader;
import org.apache.parquet.hadoop.api.ReadSupport;
import org.apache.parquet.hadoop.example.GroupReadSupport;
import org.apache.parquet.io.LocalInputFile;

/**
 * The tables of a run as parallel streams of records, read with the JDK and Parquet's own library. Immutable.
 *
 * @param separator the field delimiter
 * @param headers the number of header lines to skip
 */
record StreamTables(RunRequest request, String separator, int headers) {

    /** Reads a table into a list. */
    <R> List<R> list(String table, Function<Fields, R> row) throws IOException {
        return read(table, row, Stream::toList);
    }

    /** Passes the rows of a table to a function and returns its result. */
    <R, A> A read(String table, Function<Fields, R> row, Function<Stream<R>, A> use) throws IOException {
        Path path = request.table(table);
        if (Files.isDirectory(path)) {
            try (Stream<Path> files = Files.list(path)) {
                List<Path> parts = files.filter(file -> file.toString().endsWith(".parquet"))
                        .toList();
                return use.apply(parts.parallelStream()
                        .flatMap(part -> StreamSupport.stream(new Groups(part), false))
                        .map(row));
            }
        }
        try (Stream<String> lines = Files.lines(path)) {
            return use.apply(
                    lines.skip(headers).parallel().map(line -> row.apply(Fields.ofTexts(line.split(separator)))));
        }
    }

    /** Opens files with Parquet's model of untyped rows. */
    private static final class GroupReader extends ParquetReader.Builder<Group> {

        GroupReader(Path file) {
            super(new LocalInputFile(file), new PlainParquetConfiguration());
        }

        @Override
        protected ReadSupport<Group> getReadSupport() {
            return new GroupReadSupport();
        }
    }

    /** Iterates over the rows of a file. */
    private static final class Groups extends Spliterators.AbstractSpliterator<Fields> {

        private final ParquetReader<Group> reader;

        Groups(Path file) {
            super(Long.MAX_VALUE, ORDERED | NONNULL);
            try {
                reader = new GroupReader(file).build();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public boolean tryAdvance(Consumer<? super Fields> action) {
            try {
                Group group = reader.read();
                if (group == null) {
                    reader.close();
                    return false;
                }
                action.accept(new GroupFields(group));
                return true;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** A row of a Parquet file. */
    private record GroupFields(Group group) implements Fields {

        @Override
        public String text(int field) {
            return group.getString(field, 0);
        }

        @Override
        public int whole(int field) {
            return group.getInteger(field, 0);
        }

        @Override
        public double number(int field) {
            return group.getDouble(field, 0);
        }

        @Override
        public LocalDate date(int field) {
            return LocalDate.ofEpochDay(group.getInteger(field, 0));
        }
    }
}
