package io.evenkeel.internal.parquet;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.format.file.FileKind;
import io.evenkeel.internal.inspect.InputFormat;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.record.Row;

/** Lets {@code evenkeel show} read Parquet files. Public only for the service loader. Stateless. */
public final class ParquetInputFormat implements InputFormat {

    /** For the service loader. */
    public ParquetInputFormat() {}

    @Override
    public String name() {
        return "parquet";
    }

    @Override
    public boolean matches(String path) {
        return FileKind.PARQUET.isKindOfInput(path);
    }

    @Override
    public Dataset<Row> read(EngineSession session, String path) {
        return ParquetFiles.read(session, path).records();
    }
}
