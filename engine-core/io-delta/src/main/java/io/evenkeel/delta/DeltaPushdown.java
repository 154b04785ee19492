package io.evenkeel.delta;

import io.delta.kernel.expressions.AlwaysFalse;
import io.delta.kernel.expressions.AlwaysTrue;
import io.delta.kernel.expressions.And;
import io.delta.kernel.expressions.Column;
import io.delta.kernel.expressions.Or;
import io.delta.kernel.expressions.Predicate;
import io.delta.kernel.internal.util.ColumnMapping;
import io.delta.kernel.types.StructField;
import io.delta.kernel.types.StructType;
import io.evenkeel.internal.format.predicate.ConditionNode.Comparison;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.parquet.PredicatePushdown;
import io.evenkeel.internal.parquet.TableSchema;
import java.time.LocalDate;
import java.util.List;

/** Translates a predicate to one of Delta Kernel. Confined to one thread. */
final class DeltaPushdown extends PredicatePushdown<Predicate> {

    /** Kernel reads the days that the Julian calendar skipped as up to ten days later, also in statistics. */
    private static final long FIRST_SAFE_DAY = LocalDate.of(1582, 10, 25).toEpochDay();

    private final StructType columns;
    private final List<TableField> partitionColumns;

    DeltaPushdown(TableSchema schema, StructType columns, List<TableField> partitionColumns) {
        super(schema);
        this.columns = columns;
        this.partitionColumns = partitionColumns;
    }

    /**
     * The statistics of a column with a collation have another order, and those of a widened one another type. Kernel
     * would parse times in partitions differently from {@link PartitionValues}, and uses a physical name that was
     * copied to a table without column mapping.
     */
    @Override
    protected boolean isPushable(TableField column) {
        StructField field = columns.get(column.name());
        return !(partitionColumns.contains(column) && PartitionValues.isTime(column.type()))
                && ColumnMapping.getPhysicalName(field).equals(column.storedName())
                && field.getTypeChanges().isEmpty()
                && field.getDataType().equals(DeltaTypes.toDelta(column.type()));
    }

    @Override
    protected Predicate constant(boolean value) {
        return value ? AlwaysTrue.ALWAYS_TRUE : AlwaysFalse.ALWAYS_FALSE;
    }

    @Override
    protected Predicate and(Predicate left, Predicate right) {
        if (left instanceof AlwaysTrue || right instanceof AlwaysFalse) {
            return right;
        }
        return right instanceof AlwaysTrue || left instanceof AlwaysFalse ? left : new And(left, right);
    }

    @Override
    protected Predicate or(Predicate left, Predicate right) {
        if (left instanceof AlwaysFalse || right instanceof AlwaysTrue) {
            return right;
        }
        return right instanceof AlwaysFalse || left instanceof AlwaysTrue ? left : new Or(left, right);
    }

    @Override
    protected Predicate nullTest(TableField column, boolean isNull) {
        return new Predicate(isNull ? "IS_NULL" : "IS_NOT_NULL", new Column(column.name()));
    }

    @Override
    protected Predicate compare(TableField column, Comparison comparison, Object value) {
        if (PartitionValues.isTime(column.type()) && value instanceof Integer day && day < FIRST_SAFE_DAY) {
            return unknown();
        }
        return new Predicate(
                comparison.toString(), new Column(column.name()), DeltaTypes.literal(column.type(), value));
    }
}
