package io.evenkeel.internal.exec.sort;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.RelatedRows;
import io.evenkeel.internal.exec.project.RelatedRows.Outcome;
import io.evenkeel.internal.exec.project.RelatedRows.Relation;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.SerializedLambdas;
import io.evenkeel.internal.lambda.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Proves that a comparator orders rows by some of their fields in turn, like SQL's {@code ORDER BY}. The proof is an
 * induction over the fields: where the first field that the comparator looks at differs, that alone must decide, and
 * where it is equal, the comparator must order by further fields or return 0. Confined to one thread.
 */
final class ComparatorProof {
    /** Bounds the paths that are followed, whose number doubles with each field that has nulls. */
    private static final int MAX_PATHS = 128;

    /** A field and its direction. That of nulls is proven only if its form is nullable. */
    record Field(RowForm form, KeyOrder.Direction direction) {}

    /** Returns the row that comes first, or null for a tie. */
    private record Earlier(Comparator<Object> order) implements SerializableBiFunction<Object, Object, Object> {
        @Override
        @SuppressWarnings("NullAway") // it is only analysed
        public Object apply(Object first, Object second) {
            int sign = order.compare(first, second);
            return sign < 0 ? first : sign > 0 ? second : null;
        }
    }

    private final Earlier function;
    private final Predicate<Class<?>> isInitialized;
    private int paths;

    private ComparatorProof(Comparator<Object> order, RowForm rows) {
        this.function = new Earlier(order);
        this.isInitialized = type -> type == order.getClass()
                || SerializedLambdas.isCreatedBy(order, type)
                || rows.shapes().stream().anyMatch(shape -> shape.type() == type);
    }

    /** Returns the fields by which a comparator orders rows of a form, at least one; empty if that is not proven. */
    static Optional<List<Field>> of(Comparator<Object> order, RowForm rows) {
        return Optional.ofNullable(new ComparatorProof(order, rows).remainingFields(new RelatedRows(rows)))
                .filter(fields -> !fields.isEmpty());
    }

    /** Returns the fields that order rows which tie in the earlier ones; null if that is not proven. */
    private @Nullable List<Field> remainingFields(RelatedRows tied) {
        Outcome outcome = follow(tied);
        if (!(outcome instanceof RelatedRows.Needs next)) {
            return outcome.equals(new RelatedRows.Returns(Value.Special.NULL)) ? List.of() : null;
        }
        RowForm field = next.field();
        boolean hasNulls = field instanceof RowForm.OrNull;
        int ofValues = sign(tied.with(field, Relation.BELOW), tied.with(field, Relation.ABOVE));
        int ofNull = hasNulls
                ? sign(tied.with(field, Relation.FIRST_NULL), tied.with(field, Relation.SECOND_NULL))
                : ofValues;
        List<Field> rest = ofValues == 0 || ofNull == 0 ? null : remainingFields(tied.with(field, Relation.EQUAL));
        if (rest == null || (hasNulls && !rest.equals(remainingFields(tied.with(field, Relation.BOTH_NULL))))) {
            return null;
        }
        List<Field> all = new ArrayList<>(rest);
        all.add(0, new Field(field, new KeyOrder.Direction(ofValues > 0, ofNull < 0)));
        return all;
    }

    /** Returns the comparator's sign for some rows if it has the opposite one for the swapped rows; otherwise 0. */
    private int sign(RelatedRows rows, RelatedRows swapped) {
        int sign = sign(rows);
        return sign != 0 && sign(swapped) == -sign ? sign : 0;
    }

    /** Returns 0 also if the sign is not proven. */
    private int sign(RelatedRows rows) {
        if (follow(rows) instanceof RelatedRows.Returns result && result.value() instanceof Value.Input earlier) {
            return earlier.path().equals(List.of(PartsRead.VALUE)) ? 1 : -1;
        }
        return 0;
    }

    private Outcome follow(RelatedRows rows) {
        return ++paths > MAX_PATHS ? new RelatedRows.Unknown() : rows.apply(function, isInitialized);
    }
}
