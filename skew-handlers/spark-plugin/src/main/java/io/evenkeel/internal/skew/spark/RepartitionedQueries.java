package io.evenkeel.internal.skew.spark;

import java.util.List;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.catalyst.rules.Rule;
import org.slf4j.LoggerFactory;

/**
 * Changes nothing, but sees whether a query ends with a repartition by the program. Spark may leave that out where a join has
 * divided the rows in the same way; such a join has to stay as it is. Each thread plans one query at a time: it sees the
 * query here first, then in {@link LevelledJoins}.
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

    /** Whether the query that this thread plans divides its rows as the program says; also if that is not known. */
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
