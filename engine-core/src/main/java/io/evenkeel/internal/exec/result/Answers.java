package io.evenkeel.internal.exec.result;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.format.file.WrittenPart;
import io.evenkeel.internal.format.file.WrittenPartSerde;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an action's result for transfer to the driver. A list is encoded row by row, so that its rows share one
 * codec; anything else as a single row. Stateless.
 */
public final class Answers {

    private static final String ONE = "one:";
    private static final String CHUNKS = "chunks";
    private static final String PART = "part";
    private static final String DROPPED = "dropped";

    private Answers() {}

    public static EncodedRows encode(@Nullable Object answer, CodecRegistry codecs) {
        if (answer instanceof ResultRows<?> rows) {
            return new EncodedRows(CHUNKS, rows.size(), rows.bytes());
        }
        if (answer instanceof WrittenPart part) {
            return new EncodedRows(PART, 1, WrittenPartSerde.serialize(part));
        }
        if (answer instanceof List<?> rows) {
            return EncodedRows.encode(rows, codecs);
        }
        EncodedRows one = EncodedRows.encode(Arrays.asList(answer), codecs);
        return new EncodedRows(ONE + one.codec(), 1, one.bytes());
    }

    /** Stands for an answer that the driver had no room to receive. Decoding it fails. */
    public static EncodedRows dropped() {
        return new EncodedRows(DROPPED, 0, new byte[0]);
    }

    /** Returns the result as the action produced it. */
    public static @Nullable Object decode(EncodedRows answer, CodecRegistry codecs) {
        if (answer.codec().equals(DROPPED)) {
            throw ResultBudget.ofAction("the action").heapIsFull();
        }
        if (answer.codec().equals(CHUNKS)) {
            return new ResultRows<>(answer.rows(), answer.bytes(), codecs);
        }
        if (answer.codec().equals(PART)) {
            return WrittenPartSerde.deserialize(answer.bytes());
        }
        if (!answer.codec().startsWith(ONE)) {
            return answer.decode(codecs);
        }
        String codec = answer.codec().substring(ONE.length());
        return new EncodedRows(codec, 1, answer.bytes()).decode(codecs).get(0);
    }
}
