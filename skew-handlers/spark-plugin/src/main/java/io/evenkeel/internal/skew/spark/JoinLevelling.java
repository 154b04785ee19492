package io.evenkeel.internal.skew.spark;

import org.apache.spark.SparkConf;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.SparkSessionExtensions;
import scala.runtime.AbstractFunction1;
import scala.runtime.BoxedUnit;

/** Adds {@link LevelledJoins} to each Spark session through Spark's extension mechanism. */
public final class JoinLevelling extends AbstractFunction1<SparkSessionExtensions, BoxedUnit> {

    private static final String EXTENSIONS = "spark.sql.extensions";

    /** Called by Spark. */
    public JoinLevelling() {}

    /** Registers the extension for sessions that start later. */
    static void configure(SparkConf conf) {
        String others = conf.get(EXTENSIONS, "");
        conf.set(EXTENSIONS, (others.isBlank() ? "" : others + ",") + JoinLevelling.class.getName());
    }

    @Override
    public BoxedUnit apply(SparkSessionExtensions extensions) {
        RepartitionedQueries repartitioned = new RepartitionedQueries();
        extensions.injectRuntimeOptimizerRule(new AbstractFunction1<>() {
            @Override
            public RepartitionedQueries apply(SparkSession session) {
                return repartitioned;
            }
        });
        extensions.injectQueryStagePrepRule(new AbstractFunction1<>() {
            @Override
            public LevelledJoins apply(SparkSession session) {
                return new LevelledJoins(session.sparkContext(), repartitioned);
            }
        });
        return BoxedUnit.UNIT;
    }
}
