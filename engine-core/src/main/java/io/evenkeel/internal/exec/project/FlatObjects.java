package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Makes the objects of flat rows by way of typed columns, without encoding them. Confined to the task's thread. */
public final class FlatObjects {

    private final TypedColumns typed;

    private FlatObjects(RowType rowType) {
        this.typed = new TypedColumns(rowType);
    }

    /** For so many rows of a form; none where they are too few to pay, or have parts that change, which objects would share. */
    public static Optional<FlatObjects> of(RowType rowType, int rows) {
        return rows >= ColumnBatch.FEWEST_ROWS && sharesNothing(rowType)
                ? Optional.of(new FlatObjects(rowType))
                : Optional.empty();
    }

    private static boolean sharesNothing(RowType part) {
        return part.kind() == RowType.Kind.ENCODED
                ? part.isImmutable()
                : part.parts().stream().allMatch(FlatObjects::sharesNothing);
    }

    /** Makes those of some rows by their places, as often as wanted, also when the rows have gone. */
    public IntFunction<@Nullable Object> of(Batch rows) {
        return typed.of(rows, null)::row;
    }
}
