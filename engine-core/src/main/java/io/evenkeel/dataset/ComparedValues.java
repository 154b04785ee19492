package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.SqlOrder;
import io.evenkeel.internal.exec.aggregate.GroupKeys;
import io.evenkeel.internal.lambda.FieldType;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.lambda.StateFunction;
import io.evenkeel.internal.optimizer.ColumnFields;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;

/**
 * Makes the values of a field equal that SQL treats as equal. A field whose class needs no conversion stays as it is.
 * Stateless.
 */
@SuppressWarnings("NullAway") // fields may be null
final class ComparedValues {

    private ComparedValues() {}

    /** Returns the function of the values by which a field is sorted or compared in a join condition. */
    static SerializableFunction<?, ?> of(SerializableFunction<?, ?> field) {
        FieldType result = FieldType.of(field);
        SerializableFunction<Object, Object> given = Projections.untyped(field);
        if (!result.has(SqlOrder::converts)) {
            return field;
        }
        return result.type() == Double.class
                ? row -> given.apply(row) instanceof Double number ? (Double) (number + 0.0) : null
                : Projections.inTurn(given, new StateFunction(SqlOrder::of));
    }

    /** Does the same for a field of the rows of a plan, whose schema may show that it needs no conversion. */
    static SerializableFunction<?, ?> of(SerializableFunction<?, ?> field, PlanNode rows) {
        return isPlainColumn(field, rows) ? field : of(field);
    }

    private static boolean isPlainColumn(SerializableFunction<?, ?> field, PlanNode rows) {
        return ColumnFields.typeOf(field, rows)
                .filter(ColumnFields::isComparedAsItIs)
                .isPresent();
    }

    /** Returns the function from the values of a field to the keys by which they are grouped. */
    static SerializableFunction<Object, Object> conversion(SerializableFunction<?, ?> field, PlanNode rows) {
        return isPlainColumn(field, rows) ? SameValue.function() : GroupKeys.conversion(field);
    }

    /** Returns the function of the keys by which a field is grouped. */
    static SerializableFunction<Object, Object> keys(SerializableFunction<?, ?> field, PlanNode rows) {
        return Projections.inTurn(Projections.untyped(field), conversion(field, rows));
    }
}
