package io.evenkeel.spark;

import java.util.function.Consumer;
import org.apache.spark.sql.SparkSessionExtensions;
import org.slf4j.LoggerFactory;
import scala.runtime.AbstractFunction1;
import scala.runtime.BoxedUnit;

/**
 * Splits the hot keys of Spark SQL and PySpark queries over many tasks. The job needs no change:
 * {@code --jars evenkeel-spark-VERSION.jar --conf spark.sql.extensions=io.evenkeel.spark.SkewExtension}.
 *
 * <p>This class is compiled for Java 8, so that a job on a Java older than 17 runs without the extension.
 */
public final class SkewExtension extends AbstractFunction1<SparkSessionExtensions, BoxedUnit> {

    /** Called by Spark. */
    public SkewExtension() {}

    @Override
    @SuppressWarnings("unchecked") // loaded by name, since an old Java cannot read the class
    public BoxedUnit apply(SparkSessionExtensions extensions) {
        try {
            Object rules = Class.forName("io.evenkeel.internal.skew.spark.sql.ExtensionRules")
                    .getConstructor()
                    .newInstance();
            ((Consumer<SparkSessionExtensions>) rules).accept(extensions);
        } catch (UnsupportedClassVersionError e) {
            disabled("it needs Java 17, and this is Java " + System.getProperty("java.version"));
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            disabled(e.toString());
        }
        return BoxedUnit.UNIT;
    }

    private static void disabled(String reason) {
        LoggerFactory.getLogger(SkewExtension.class)
                .warn("Evenkeel's skew extension is disabled, and Spark's own plans run: {}", reason);
    }
}
