package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the objects that calls return in vectors: boxed primitives, strings or the values of a logical type. Methods throw {@link
 * NotVectorizableException} for any other. Confined to the task's thread.
 */
final class CallResults {

    /** The limit of a dictionary that batches share, whose memory is not reserved. */
    private static final long MAX_SHARED_BYTES = 1 << 20;

    /** The limit of the strings of one batch, with those that it shares. */
    private static final long MAX_BYTES = MAX_SHARED_BYTES + StringCall.MAX_BYTES;

    private final Class<?> type;
    private final @Nullable LogicalType logical;
    private final List<Class<?>> stored;
    private final List<VectorWriter> writers;

    CallResults(Class<?> resultType, VectorWriter.Usage usage) {
        this.type = Primitives.unbox(resultType);
        this.logical = LogicalType.of(type).orElse(null);
        NotVectorizableException.unless(logical != null || type.isPrimitive() || type == String.class);
        this.stored = logical == null ? List.of(type) : logical.words();
        this.writers = stored.stream()
                .map(column -> new VectorWriter(column, usage, new ObjectSizes()))
                .toList();
    }

    /** Returns the types of the vectors. */
    List<Class<?>> types() {
        return stored;
    }

    void nextBatch(int rows) {
        for (VectorWriter writer : writers) {
            if (writer.bytes() > MAX_SHARED_BYTES) {
                writer.forget();
            }
            writer.nextBatch(rows);
        }
    }

    void store(Object result, int row) {
        VectorWriter first = writers.get(0);
        if (logical != null) {
            NotVectorizableException.unless(logical.fits(result));
            first.setWord(row, logical.first(result));
            if (writers.size() > 1) {
                writers.get(1).setWord(row, logical.second(result));
            }
        } else if (type.isPrimitive()) {
            first.setWord(row, PrimitiveKind.of(type).word(result));
        } else {
            first.set(row, result);
            NotVectorizableException.unless(first.dictionary().isUtf8() && first.bytes() <= MAX_BYTES);
        }
    }

    Vector[] vectors() {
        return writers.stream().map(VectorWriter::vector).toArray(Vector[]::new);
    }

    /** Computes such vectors from the registers. */
    @FunctionalInterface
    interface Step {
        Vector[] run(Vector[] registers, int count);
    }

    /** Adds a step to a program, with a register for each vector, and returns the form of the results. */
    RowForm addStep(ExpressionCompiler compiler, Step step) {
        Vector[] last = new Vector[1];
        int first = compiler.program.add((registers, count) -> {
            Vector[] results = step.run(registers, count);
            last[0] = results[results.length - 1];
            return results[0];
        });
        return logical == null
                ? new RowForm.Column(first, type)
                : compiler.logical(type, first, compiler.program.add((registers, count) -> last[0]));
    }
}
