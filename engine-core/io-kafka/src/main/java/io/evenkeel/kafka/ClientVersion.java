package io.evenkeel.kafka;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.slf4j.LoggerFactory;

/** Checks the version of {@code kafka-clients}, which a cluster's class path may have replaced. Stateless. */
final class ClientVersion {

    private static final int MAJOR = 4;
    private static final int MINOR = 4;
    private static final Pattern MAJOR_MINOR = Pattern.compile("([1-9]\\d{0,3})\\.(\\d{1,4})");

    private ClientVersion() {}

    static void warnIfOld() {
        String version = current();
        if (isOld(version)) {
            LoggerFactory.getLogger(ClientVersion.class)
                    .warn(
                            "kafka-clients {} is on the class path, but the engine needs 4.4 to end transactions that a"
                                    + " broker or a dead program left open. On Spark, submit with bin/evenkeel, or set"
                                    + " spark.driver.userClassPathFirst and spark.executor.userClassPathFirst",
                            version);
        }
    }

    /** Returns empty if the jar does not record it. The class that reads it in Kafka has moved between versions. */
    static String current() {
        Properties properties = new Properties();
        try (InputStream in = Admin.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty("version", "");
    }

    static boolean isOld(String version) {
        Matcher matcher = MAJOR_MINOR.matcher(version);
        if (!matcher.lookingAt()) {
            return false;
        }
        int major = Integer.parseInt(matcher.group(1));
        return major < MAJOR || (major == MAJOR && Integer.parseInt(matcher.group(2)) < MINOR);
    }
}
