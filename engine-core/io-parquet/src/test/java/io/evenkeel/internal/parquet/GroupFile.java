package io.evenkeel.internal.parquet;

import io.evenkeel.file.Condition;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.record.Records;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.SimpleGroup;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.example.ExampleParquetWriter;
import org.apache.parquet.io.LocalOutputFile;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;

/** Parquet files of any layout, written by the library's own model of rows, and read by this engine. */
final class GroupFile {

    private GroupFile() {}

    /** Writes rows of columns that are said as {@code required int64 id; …}. */
    @SafeVarargs
    @SuppressWarnings("varargs") // the rows are only read
    static Path write(Path file, String columns, Consumer<Group>... rows) throws IOException {
        return write(
                file,
                MessageTypeParser.parseMessageType("message row { " + columns + " }"),
                List.of(rows),
                options -> {});
    }

    static Path write(
            Path file,
            MessageType columns,
            List<? extends Consumer<Group>> rows,
            Consumer<ExampleParquetWriter.Builder> options)
            throws IOException {
        ExampleParquetWriter.Builder builder = ExampleParquetWriter.builder(new LocalOutputFile(file))
                .withConf(new PlainParquetConfiguration())
                .withType(columns)
                .withCodecFactory(new PageCodecs());
        options.accept(builder);
        try (ParquetWriter<Group> writer = builder.build()) {
            for (Consumer<Group> row : rows) {
                Group group = new SimpleGroup(columns);
                row.accept(group);
                writer.write(group);
            }
        }
        return file;
    }

    static <R> List<R> read(Path file, Class<R> type) throws Exception {
        return read(ParquetSource.of(file.toString(), type, 3, 1, 1 << 30), new RecordedTask(0, 0));
    }

    static List<Map<String, Object>> maps(Path file, String... columns) throws Exception {
        return maps(file, Optional.empty(), new RecordedTask(0, 0), columns);
    }

    /** The rows for which a condition holds, with a say in who counts what is read. */
    static List<Map<String, Object>> maps(Path file, Optional<Condition> where, RecordedTask task, String... columns)
            throws Exception {
        return read(
                ParquetSource.<Map<String, Object>>of(
                        file.toString(),
                        files -> ChosenColumns.of(files, List.of(columns), true),
                        where.map(ConditionNode::of),
                        3,
                        1,
                        1 << 30),
                task);
    }

    private static <R> List<R> read(ParquetSource<R> source, RecordedTask task) throws Exception {
        List<R> rows = new ArrayList<>();
        for (int partition = 0; partition < source.partitions(); partition++) {
            try (Records<R> records = source.open(source.split(partition), task)) {
                records.forEachRemaining(rows::add);
            }
        }
        return rows;
    }
}
