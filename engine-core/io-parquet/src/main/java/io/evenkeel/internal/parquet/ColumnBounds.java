package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.text.Values;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.GeographyLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.GeometryLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntervalLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * Derives the value range of a column from its statistics. Truncated bounds may be wider than the actual values. The
 * library omits statistics that are known to be wrong for their writer and sort order. Stateless.
 */
final class ColumnBounds {

    private ColumnBounds() {}

    /**
     * Returns whether the bounds of a column are in the order of its values. Some types have no order, and Arrow before
     * version 4 compared binary decimals wrongly (PARQUET-1655).
     */
    static boolean areOrdered(PrimitiveType column, String createdBy) {
        LogicalTypeAnnotation type = column.getLogicalTypeAnnotation();
        return !(column.getPrimitiveTypeName() == PrimitiveTypeName.INT96
                || type instanceof IntervalLogicalTypeAnnotation
                || type instanceof GeometryLogicalTypeAnnotation
                || type instanceof GeographyLogicalTypeAnnotation
                || (type instanceof DecimalLogicalTypeAnnotation && createdBy.startsWith("parquet-cpp version")));
    }

    /** Returns the value range of a column chunk. */
    static Values of(ColumnChunkMetaData chunk, String createdBy) {
        PrimitiveType column = chunk.getPrimitiveType();
        boolean isOptional = !column.isRepetition(Type.Repetition.REQUIRED);
        Statistics<?> statistics = chunk.getStatistics();
        if (statistics == null || statistics.isEmpty()) {
            return new Values.Range(null, null, isOptional, true);
        }
        long nulls = statistics.isNumNullsSet() ? statistics.getNumNulls() : -1;
        boolean hasBounds = statistics.hasNonNullValue() && areOrdered(column, createdBy);
        return new Values.Range(
                hasBounds ? value(column, statistics.genericGetMin()) : null,
                hasBounds ? value(column, statistics.genericGetMax()) : null,
                isOptional && nulls != 0,
                nulls < 0 || nulls < chunk.getValueCount());
    }

    static Object physical(PrimitiveType column, ByteBuffer bytes) {
        ByteBuffer buffer = bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        return switch (column.getPrimitiveTypeName()) {
            case INT32 -> buffer.getInt();
            case INT64 -> buffer.getLong();
            case FLOAT -> buffer.getFloat();
            case DOUBLE -> buffer.getDouble();
            case BOOLEAN -> buffer.get() != 0;
            case BINARY, FIXED_LEN_BYTE_ARRAY, INT96 -> Binary.fromConstantByteBuffer(buffer);
        };
    }

    /** Decodes a bound. Returns null if it is unreadable, such as a string truncated mid-character. */
    private static @Nullable Object value(PrimitiveType column, Object physical) {
        Optional<Decoding> decoding = Decodings.natural(column).flatMap(type -> Decodings.of(type, column));
        try {
            return decoding.map(known -> Decoding.value(known, physical)).orElse(null);
        } catch (RuntimeException e) {
            return null;
        }
    }
}
