package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.Batch;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Makes the objects of flat rows with generated code, without encoding them. Confined to the task's thread. */
public final class FlatObjects {

    private final BatchView view;

    private FlatObjects(RowType rowType) {
        this.view = new BatchView(rowType, false);
    }

    /** For so many rows of a form; none where they are too few to pay, or have parts that change, which objects would share. */
    public static Optional<FlatObjects> of(RowType rowType, int rows) {
        return rows >= ColumnRows.FEWEST_ROWS && sharesNothing(rowType)
                ? Optional.of(new FlatObjects(rowType))
                : Optional.empty();
    }

    private static boolean sharesNothing(RowType part) {
        return part.kind() == RowType.Kind.ENCODED
                ? part.isImmutable()
                : !part.isBean() && part.parts().stream().allMatch(FlatObjects::sharesNothing);
    }

    /** Makes those of some rows by their places, as often as wanted, also when the rows have gone. */
    public IntFunction<@Nullable Object> of(Batch rows) {
        Batch copy = new Batch(rows.rowType());
        copy.append(rows);
        return view.of(copy)::row;
    }
}
