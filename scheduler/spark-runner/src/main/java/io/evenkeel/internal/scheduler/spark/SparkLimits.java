package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.EncryptedFiles;
import java.util.regex.Pattern;
import org.apache.spark.SparkConf;
import org.slf4j.LoggerFactory;

/** Checks, before the first job, for Spark versions and settings under which the engine cannot keep a guarantee. Stateless. */
final class SparkLimits {

    static final String ENCRYPTION = "spark.io.encryption.enabled";

    private static final Pattern TOO_OLD = Pattern.compile("([12]\\.|3\\.[0-3]\\.).*");

    /** These versions fail a stage when the attempt that may commit fails (SPARK-39195, reverted by SPARK-48292). */
    private static final Pattern WITHOUT_COMMIT_RETRY = Pattern.compile("3\\.(4\\.[0-3]|5\\.[01])(\\D.*)?");

    private SparkLimits() {}

    /**
     * Rejects what cannot work and warns about what is degraded.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_CONFIGURATION}
     */
    static void check(String version, SparkConf spark, Configuration configuration) {
        if (TOO_OLD.matcher(version).matches()) {
            throw new EngineException(
                    ErrorCode.INVALID_CONFIGURATION, "Spark " + version + " is too old: 3.4 or newer is required");
        }
        if (configuration.get(EncryptedFiles.ENABLED) && !spark.getBoolean(ENCRYPTION, false)) {
            throw new EngineException(
                    ErrorCode.INVALID_CONFIGURATION,
                    EncryptedFiles.ENABLED.key()
                            + " is set, but the program's SparkContext writes shuffle and cached data"
                            + " unencrypted. Set " + ENCRYPTION + "=true before creating it.");
        }
        if (!retriesFailedCommits(version)) {
            LoggerFactory.getLogger(SparkLimits.class)
                    .warn(
                            "Spark {} does not retry a task that fails while it commits its output; the job fails instead."
                                    + " Spark 3.4.4, 3.5.2 and later versions retry it.",
                            version);
        }
    }

    static boolean retriesFailedCommits(String version) {
        return !WITHOUT_COMMIT_RETRY.matcher(version).matches();
    }
}
