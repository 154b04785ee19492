package io.evenkeel.iceberg;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.parquet.TableLayout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import org.apache.iceberg.PartitionData;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.Table;
import org.apache.iceberg.io.LocationProvider;
import org.apache.iceberg.transforms.Transform;
import org.apache.iceberg.transforms.UnknownTransform;
import org.jspecify.annotations.Nullable;

/** The partition transforms and file locations of a table, computed by the library. Immutable. */
final class IcebergLayout implements TableLayout {

    private final PartitionSpec spec;
    private final LocationProvider locations;
    private final List<@Nullable Function<Object, Object>> transforms = new ArrayList<>();
    private final BitSet hours = new BitSet();

    @SuppressWarnings("unchecked") // a transform takes the values of its column
    IcebergLayout(Table table) {
        this.spec = table.spec();
        this.locations = table.locationProvider();
        for (PartitionField field : spec.fields()) {
            Transform<Object, Object> transform = (Transform<Object, Object>) field.transform();
            if (transform instanceof UnknownTransform) {
                throw new IllegalArgumentException("the partition transform " + transform + " is not supported");
            }
            hours.set(
                    transforms.size(),
                    TransformRanges.isHour(field, table.schema().findType(field.sourceId())));
            transforms.add(
                    transform.isVoid() ? null : transform.bind(table.schema().findType(field.sourceId())));
        }
    }

    @Override
    public List<Integer> sourceIds() {
        return spec.fields().stream().map(PartitionField::sourceId).toList();
    }

    @Override
    public @Nullable Object partitionValue(int index, Object source) {
        Function<Object, Object> transform = transforms.get(index);
        if (hours.get(index) && TransformRanges.isBeyondHours((Long) source)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "partition field '" + spec.fields().get(index).name()
                            + "': a time must be within 245,000 years of 1970");
        }
        return transform == null ? null : IcebergTypes.stored(transform.apply(IcebergTypes.internal(source)));
    }

    @Override
    public String location(List<@Nullable Object> partition, String fileName) {
        return spec.isUnpartitioned()
                ? locations.newDataLocation(fileName)
                : locations.newDataLocation(spec, struct(spec, partition), fileName);
    }

    static StructLike struct(PartitionSpec spec, List<@Nullable Object> partition) {
        PartitionData struct = new PartitionData(spec.partitionType());
        for (int i = 0; i < partition.size(); i++) {
            Object value = partition.get(i);
            struct.set(i, value == null ? null : IcebergTypes.internal(value));
        }
        return struct;
    }
}
