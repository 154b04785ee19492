package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.CompleteKey;
import io.evenkeel.internal.lambda.FieldType;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.optimizer.ColumnFields;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.List;
import java.util.Optional;

/**
 * Finds the {@link JoinKeyCasts} of keys that are columns of {@link Row}s with a known schema. They give both sides one
 * type, so that the keys are compared in their columns. Stateless.
 */
@SuppressWarnings("NullAway") // keys may be null
final class ColumnKeyCasts {
    private static final List<ColumnType> COMMON_TYPES =
            List.of(ColumnType.INT, ColumnType.LONG, ColumnType.STRING, ColumnType.DATE, ColumnType.INSTANT);

    private ColumnKeyCasts() {}

    /** Returns empty if neither key is such a column, or the keys need more than the widening of integers. */
    static Optional<JoinKeyCasts> of(
            SerializableFunction<?, ?> leftKey, PlanNode left, SerializableFunction<?, ?> rightKey, PlanNode right) {
        Optional<ColumnType> ofLeft = ColumnFields.typeOf(leftKey, left);
        Optional<ColumnType> ofRight = ColumnFields.typeOf(rightKey, right);
        if (ofLeft.isEmpty() && ofRight.isEmpty()) {
            return Optional.empty();
        }
        return plain(ofLeft, leftKey).flatMap(one -> plain(ofRight, rightKey).flatMap(other -> of(one, other)));
    }

    private static Optional<ColumnType> plain(Optional<ColumnType> column, SerializableFunction<?, ?> key) {
        return column.or(() -> {
                    Class<?> declared = FieldType.of(key).type();
                    return COMMON_TYPES.stream()
                            .filter(type -> type.javaClass() == declared)
                            .findAny();
                })
                .filter(ColumnFields::isComparedAsItIs);
    }

    private static Optional<JoinKeyCasts> of(ColumnType left, ColumnType right) {
        if (left.fields().isPresent() && right.fields().isPresent()) {
            return common(left.fields().get(), right.fields().get())
                    .map(common -> new JoinKeyCasts(
                            cast(left.fields().get(), common),
                            cast(right.fields().get(), common)));
        }
        return common(left, right)
                .map(common -> left.equals(right)
                        ? new JoinKeyCasts(SameValue.function(), SameValue.function())
                        : new JoinKeyCasts(
                                JoinKeyCasts.toLong(left.javaClass()), JoinKeyCasts.toLong(right.javaClass())));
    }

    private static Optional<ColumnType> common(ColumnType left, ColumnType right) {
        if (left.equals(right)) {
            return Optional.of(left);
        }
        boolean areIntegers = TypeEquality.isInteger(left.javaClass()) && TypeEquality.isInteger(right.javaClass());
        return areIntegers ? Optional.of(ColumnType.LONG) : Optional.empty();
    }

    /** Columns match by position. Where their names differ, they get one that neither side has. */
    private static Optional<Schema> common(Schema left, Schema right) {
        if (left.size() != right.size()) {
            return Optional.empty();
        }
        Schema common = Schema.of();
        for (int i = 0; i < left.size(); i++) {
            Optional<ColumnType> type =
                    common(left.column(i).type(), right.column(i).type());
            if (type.isEmpty()) {
                return Optional.empty();
            }
            String name = left.column(i).name();
            if (!name.equals(right.column(i).name())) {
                while (left.has(name) || right.has(name) || common.has(name)) {
                    name += "=" + right.column(i).name();
                }
            }
            common = common.with(name, type.get());
        }
        return Optional.of(common);
    }

    private static SerializableFunction<Object, Object> cast(Schema key, Schema common) {
        SerializableFunction<Object, Object> cast = SameValue.function();
        for (int i = 0; i < key.size(); i++) {
            String former = key.column(i).name();
            String name = common.column(i).name();
            if (!former.equals(name)) {
                cast = Projections.inTurn(cast, row -> row == null ? null : ((Row) row).rename(former, name));
            }
            if (!key.column(i).type().equals(common.column(i).type())) {
                cast = Projections.inTurn(
                        cast,
                        row -> row == null ? null : ((Row) row).with(name, ColumnType.LONG, ((Row) row).get(name)));
            }
        }
        return Projections.inTurn(cast, new CompleteKey());
    }
}
