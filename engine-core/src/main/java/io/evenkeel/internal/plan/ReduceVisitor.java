package io.evenkeel.internal.plan;

/**
 * A visitor with one method per kind of {@link ReduceOperator}.
 *
 * @param <R> the result type
 */
public interface ReduceVisitor<R> {

    R rows(ReduceOperator.Rows operator) throws Exception;

    R pairs(ReduceOperator.Pairs operator) throws Exception;

    R aggregate(ReduceOperator.Aggregate operator) throws Exception;

    R group(ReduceOperator.Group operator) throws Exception;

    R sort(ReduceOperator.Sort operator) throws Exception;

    R join(ReduceOperator.Join operator) throws Exception;

    R conditionalJoin(ReduceOperator.ConditionalJoin operator) throws Exception;

    R cogroup(ReduceOperator.Cogroup operator) throws Exception;

    R keyHashes(ReduceOperator.KeyHashes operator) throws Exception;

    R window(ReduceOperator.Window operator) throws Exception;
}
