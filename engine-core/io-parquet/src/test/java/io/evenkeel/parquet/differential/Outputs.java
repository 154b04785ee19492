package io.evenkeel.parquet.differential;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.SaveMode;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.parquet.differential.Tables.Line;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Writes the rows of programs to files, and reads them back in a session of its own, whose jobs no {@link Trace} sees.
 * Confined to one thread.
 */
final class Outputs implements AutoCloseable {
    private final String path;
    private final EngineSession reader = Setup.OPTIMIZER_OFF.builder().build();

    Outputs(Path directory) {
        this.path = directory.resolve("rows").toString();
    }

    /** Returns the digest of the files that a write leaves. */
    @SuppressWarnings("unchecked") // all rows are of this class
    String written(Dataset<Object> rows, Class<?> rowClass, Program.Result write) {
        Class<Object> row = (Class<Object>) rowClass;
        if (write == Program.Result.WRITE_JSON) {
            rows.writeJson(path).mode(SaveMode.OVERWRITE).saveRecords(row);
            return digest(reader.json(path).records(Line.class).collect());
        }
        var output = ParquetFiles.write(rows, path).mode(SaveMode.OVERWRITE);
        (write == Program.Result.WRITE_PARTITIONED ? output.partitionBy("n") : output).saveRecords(row);
        return digest(ParquetFiles.read(reader, path).records(Line.class).collect());
    }

    /** Returns the digest of files that have the values of the rows' accessors. */
    static String expected(List<Object> rows) throws ReflectiveOperationException {
        List<Line> lines = new ArrayList<>();
        for (Object row : rows) {
            RecordComponent[] components = row.getClass().getRecordComponents();
            Object[] values = new Object[components.length];
            for (int i = 0; i < values.length; i++) {
                values[i] = components[i].getAccessor().invoke(row);
            }
            lines.add((Line) Line.class.getConstructors()[0].newInstance(values));
        }
        return digest(lines);
    }

    private static String digest(List<Line> lines) {
        return Evaluation.digest(lines.stream()
                .<Object>map(line -> (LongSupplier) line::hashCode)
                .toList());
    }

    @Override
    public void close() {
        reader.close();
    }
}
