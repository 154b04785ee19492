package io.evenkeel.internal.skew.spark;

import java.util.List;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.catalyst.rules.Rule;
import org.slf4j.LoggerFactory;

/**
 * Detects whether a query ends with an explicit repartition, without changing the plan. Spark may remove that
 * repartition if a join already partitions the rows that way, so such a join must not be split. Each thread plans one
 * query at a time, which passes through this rule first and then through {@link LevelledJoins}.
 */
final class RepartitionedQueries extends Rule<LogicalPlan> {

    private final ThreadLocal<Boolean> isRepartitioned = ThreadLocal.withInitial(() -> true);

    @Override
    public LogicalPlan apply(LogicalPlan query) {
        boolean found = true;
        try {
            found = endsWithRepartition(query);
        } catch (Throwable e) {
            LoggerFactory.getLogger(RepartitionedQueries.class)
                    .info("The joins of a query are not split: {}", Surprise.of(e));
        }
        isRepartitioned.set(found);
        return query;
    }

    /** Returns whether the query that this thread is planning has an explicit partitioning; true if unknown. */
    boolean ofThisThread() {
        return isRepartitioned.get();
    }

    private static boolean endsWithRepartition(Object query) throws ReflectiveOperationException {
        Object node = query;
        while (true) {
            String name = node.getClass().getSimpleName();
            if (name.startsWith("Repartition") || name.startsWith("Rebalance")) {
                return true;
            }
            List<Object> children =
                    ScalaSeq.toList(node.getClass().getMethod("children").invoke(node));
            if (children.size() != 1) {
                return false;
            }
            node = children.get(0);
        }
    }
}
