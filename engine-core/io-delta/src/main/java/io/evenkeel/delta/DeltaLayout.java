package io.evenkeel.delta;

import io.delta.kernel.expressions.Literal;
import io.delta.kernel.internal.util.PartitionUtils;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.parquet.TableLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The partition columns and directories of a table. Immutable. */
record DeltaLayout(String table, List<TableField> columns) implements TableLayout {

    @Override
    public List<Integer> sourceIds() {
        return columns.stream().map(TableField::id).toList();
    }

    /** In the log, an empty string stands for null. */
    @Override
    public @Nullable Object partitionValue(int index, Object source) {
        TableField column = columns.get(index);
        if (DeltaTypes.isOutOfRange(column.type(), source)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "column '" + column.name() + "': a partition value must be in the years 1 to 9999");
        }
        if (source.equals("") && column.isRequired()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "column '" + column.name() + "': it is required, and an empty partition value is stored as null");
        }
        return source.equals("") ? null : source;
    }

    @Override
    public String location(List<@Nullable Object> partition, String fileName) {
        List<String> names = columns.stream().map(TableField::storedName).toList();
        return PartitionUtils.getTargetDirectory(table, names, literals(partition, TableField::storedName)) + "/"
                + fileName;
    }

    /** Returns the values of a partition by the logical names of their columns. */
    Map<String, Literal> literals(List<@Nullable Object> partition) {
        return literals(partition, TableField::name);
    }

    private Map<String, Literal> literals(List<@Nullable Object> partition, Function<TableField, String> name) {
        Map<String, Literal> literals = new HashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            literals.put(
                    name.apply(columns.get(i)),
                    DeltaTypes.literal(columns.get(i).type(), partition.get(i)));
        }
        return literals;
    }
}
