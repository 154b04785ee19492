package io.evenkeel.iceberg;

import io.evenkeel.internal.format.predicate.ConditionNode.Comparison;
import io.evenkeel.internal.format.table.TableField;
import io.evenkeel.internal.format.table.TableType;
import io.evenkeel.internal.parquet.PredicatePushdown;
import io.evenkeel.internal.parquet.TableSchema;
import java.util.Collection;
import java.util.List;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Type;

/** Translates a predicate to an Iceberg expression. Confined to one thread. */
final class IcebergPushdown extends PredicatePushdown<Expression> {

    private final List<Schema> schemas;
    private final TransformRanges transforms;

    /** Only a column that has one name and type in all the given schemas is tested. */
    IcebergPushdown(TableSchema schema, List<Schema> schemas, Collection<PartitionSpec> specs) {
        super(schema);
        this.schemas = schemas;
        this.transforms = TransformRanges.of(specs);
    }

    @Override
    protected boolean isPushable(TableField column) {
        Type type = schemas.get(0).findType(column.id());
        return schemas.stream()
                .map(schema -> schema.findField(column.name()))
                .allMatch(field -> field != null
                        && field.fieldId() == column.id()
                        && field.type().equals(type));
    }

    @Override
    protected Expression constant(boolean value) {
        return value ? Expressions.alwaysTrue() : Expressions.alwaysFalse();
    }

    @Override
    protected Expression and(Expression left, Expression right) {
        return Expressions.and(left, right);
    }

    @Override
    protected Expression or(Expression left, Expression right) {
        return Expressions.or(left, right);
    }

    @Override
    protected Expression nullTest(TableField column, boolean isNull) {
        return isNull ? Expressions.isNull(column.name()) : Expressions.notNull(column.name());
    }

    /** The library orders null before all values, and takes a bare number for microseconds. */
    @Override
    protected Expression compare(TableField column, Comparison comparison, Object value) {
        Type type = schemas.get(0).findType(column.id());
        if (transforms.mayOverflow(column.id(), type, value)) {
            return unknown();
        }
        Expression.Operation operation = switch (comparison) {
            case EQUAL -> Expression.Operation.EQ;
            case LESS -> Expression.Operation.LT;
            case AT_MOST -> Expression.Operation.LT_EQ;
            case GREATER -> Expression.Operation.GT;
            case AT_LEAST -> Expression.Operation.GT_EQ;
        };
        TableType.Kind kind = ((TableType.Scalar) column.type()).kind();
        Expression compared = kind == TableType.Kind.TIMESTAMP_NANOS || kind == TableType.Kind.TIMESTAMP_TZ_NANOS
                ? Expressions.predicate(operation, column.name(), Expressions.nanos((Long) value))
                : Expressions.predicate(operation, column.name(), List.of(value));
        if (transforms.isTruncated(column.id(), type)) {
            // This selects the same rows, and names the partition that is out of order.
            Number smallest = TransformRanges.smallest(type);
            compared = comparison == Comparison.LESS || comparison == Comparison.AT_MOST
                    ? or(compared, Expressions.equal(column.name(), smallest))
                    : and(compared, Expressions.notEqual(column.name(), smallest));
        }
        return and(Expressions.notNull(column.name()), compared);
    }
}
