package io.evenkeel.internal.plan;

/**
 * A visitor with one method per kind of node, so that a forgotten kind is a compile error.
 *
 * @param <R> the result type
 */
public interface PlanVisitor<R> {

    R source(SourceNode node);

    R pipe(PipeNode node);

    R cache(CacheNode node);

    R union(UnionNode node);

    R merge(MergeNode node);

    R exchange(ExchangeNode node);

    R reduce(ReduceNode node);
}
