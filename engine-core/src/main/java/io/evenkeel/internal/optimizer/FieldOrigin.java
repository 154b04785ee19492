package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.record.Row;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where the results of a function come from, as far as its bytecode shows. Immutable.
 *
 * @param path the accessors of the only part of the row that it returns besides null; null if there is none
 * @param isConditional whether it has a branch that returns null, like SQL's {@code CASE} without {@code ELSE}
 */
public record FieldOrigin(@Nullable List<String> path, boolean isConditional) {

    /** Analyses a function of the rows of a plan. */
    public static FieldOrigin of(SerializableFunction<?, ?> field, PlanNode rows) {
        Analysis general = FunctionReads.of(field);
        Value result =
                general.rowType() == Row.class ? SchemaLineage.derived(rows).resultOf(field) : general.result();
        Set<Value> results = result instanceof Value.Choice choice ? choice.alternatives() : Set.of(result);
        List<Value> present =
                results.stream().filter(value -> value != Value.Special.NULL).toList();
        return new FieldOrigin(
                present.size() == 1 && present.get(0) instanceof Value.Input input ? input.path() : null,
                present.size() < results.size());
    }
}
