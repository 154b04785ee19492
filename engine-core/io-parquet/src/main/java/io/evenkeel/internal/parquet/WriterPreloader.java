package io.evenkeel.internal.parquet;

import io.evenkeel.internal.codec.compression.NativeCode;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.internal.preload.Preloader;
import io.evenkeel.parquet.ParquetCompression;
import java.io.OutputStream;

/**
 * Writes a file of one row to nowhere while a job is planned. The first file of a JVM loads the native compressor and hundreds
 * of classes, for which all tasks would otherwise wait. Stateless.
 */
public final class WriterPreloader {
    private WriterPreloader() {}

    record Sample(long number, String text) {}

    /** Runs an action that writes files of a format. */
    public static void during(ParquetFormat<?> format, Runnable action) {
        ParquetFormat<Sample> sample = new ParquetFormat<>(
                Sample.class,
                NativeCode.isWelcome() ? format.compression() : ParquetCompression.NONE,
                format.rowGroupBytes());
        Preloader preloader = Preloader.start(() -> {
            try (RowWriter<Sample> writer = sample.open(OutputStream.nullOutputStream())) {
                writer.write(new Sample(0, ""));
                writer.finish();
            }
        });
        try {
            action.run();
        } finally {
            preloader.await();
        }
    }
}
