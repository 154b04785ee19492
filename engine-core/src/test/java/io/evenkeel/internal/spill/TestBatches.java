package io.evenkeel.internal.spill;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Converts between objects and batches through their encodings. */
public final class TestBatches {

    public static final CodecRegistry CODECS =
            new CodecRegistry(TestBatches.class.getClassLoader(), CodecSettings.from(Configuration.empty()));

    private TestBatches() {}

    /** Returns the type of values like this one. */
    public static RowType typeOf(Object value) {
        return RowType.of(CODECS.forValue(value));
    }

    public static Batch batch(RowType type, List<? extends @Nullable Object> rows) {
        Batch batch = new Batch(type);
        ByteWriter scratch = new ByteWriter(0);
        for (Object row : rows) {
            batch.add(row, scratch);
        }
        return batch;
    }

    /** Returns the rows in batches of random sizes. */
    public static BatchSource source(RowType type, List<? extends @Nullable Object> rows, Random random) {
        int maxRows = 1 + random.nextInt(random.nextBoolean() ? 200 : Batch.MAX_ROWS);
        int[] next = {0};
        return () -> {
            int from = next[0];
            next[0] = Math.min(rows.size(), from + 1 + random.nextInt(maxRows));
            return from == rows.size() ? null : batch(type, rows.subList(from, next[0]));
        };
    }

    public static List<Object> rows(Batch batch) {
        List<Object> rows = new ArrayList<>();
        for (int row = 0; row < batch.size(); row++) {
            rows.add(batch.value(row));
        }
        return rows;
    }

    public static List<Object> drain(BatchSource source) throws IOException {
        List<Object> rows = new ArrayList<>();
        for (Batch batch = source.next(); batch != null; batch = source.next()) {
            rows.addAll(rows(batch));
        }
        return rows;
    }

    /** Returns distinct strings, of which one in a hundred is up to {@code longest} characters longer. */
    public static List<String> strings(Random random, int count, int longest) {
        List<String> strings = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            strings.add(i + "x".repeat(random.nextInt(random.nextInt(100) == 0 ? longest : 30)));
        }
        return strings;
    }
}
