package io.evenkeel.internal.config;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Raw settings of one origin: keys and aliases as the user wrote them. Immutable.
 *
 * @param origin where they were written, for messages, such as {@code --conf} or the path of a file
 * @param values values by key or alias, sorted
 */
public record ConfigurationLayer(String origin, Map<String, String> values) {

    private static final String OWN_FAMILY = "evenkeel.";
    private static final String SPARK_FAMILY = "spark.";
    /** Properties that the build passes to its tests; they are not settings. */
    private static final String TEST_FAMILY = "evenkeel.test.";

    private static final String TEST_ROOT = "evenkeel.root";

    /** The origin of {@link #ofSparkProperties}. */
    static final String SPARK_PROPERTIES = "Spark's system properties";

    /** Copies the values. */
    public ConfigurationLayer {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /**
     * Returns the settings of a UTF-8 file in the format of {@link Properties}: {@code key=value}, {@code key: value}
     * or {@code key value}, a {@code #} before comments. White space at the end of values is dropped.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_CONFIGURATION} if it can't be read
     */
    public static ConfigurationLayer ofFile(Path file) {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        } catch (CharacterCodingException e) {
            throw new EngineException(ErrorCode.INVALID_CONFIGURATION, file + " is not UTF-8 text", e);
        } catch (IllegalArgumentException e) {
            throw new EngineException(
                    ErrorCode.INVALID_CONFIGURATION, file + " has an invalid escape sequence: " + e.getMessage(), e);
        } catch (IOException e) {
            String problem = Files.exists(file) ? "can't be read: " + e.getMessage() : "does not exist";
            throw new EngineException(ErrorCode.INVALID_CONFIGURATION, "the settings file " + file + " " + problem, e);
        }
        Map<String, String> values = new TreeMap<>();
        properties
                .stringPropertyNames()
                .forEach(key -> values.put(key, properties.getProperty(key).strip()));
        return new ConfigurationLayer(file.toString(), values);
    }

    /**
     * Returns the settings that {@code spark-submit} passes to a program that it starts, locally or on the cluster: the
     * engine's settings, prefixed with {@code spark.}, and the master. The layer is empty in other processes.
     *
     * @param runsOn whether jobs can run on a given master
     */
    public static ConfigurationLayer ofSparkSubmit(Properties properties, Predicate<String> runsOn) {
        Map<String, String> values = new TreeMap<>();
        boolean isStartedBySpark = "true".equals(properties.getProperty("SPARK_SUBMIT"))
                || "cluster".equals(properties.getProperty(SPARK_FAMILY + "submit.deployMode"));
        if (isStartedBySpark) {
            for (String key : properties.stringPropertyNames()) {
                if (key.startsWith(SPARK_FAMILY + OWN_FAMILY)) {
                    values.put(key.substring(SPARK_FAMILY.length()), properties.getProperty(key));
                }
            }
            String master = properties.getProperty(SPARK_FAMILY + "master", "");
            if (runsOn.test(master)) {
                values.putIfAbsent(ApplicationSettings.MASTER.key(), master);
            }
        }
        return new ConfigurationLayer("spark-submit", values);
    }

    /**
     * Returns the system properties that are Spark settings and change the result of an operation. {@code spark-submit} and the
     * launcher pass them this way, and Spark itself reads them from {@code -D} flags.
     */
    public static ConfigurationLayer ofSparkProperties(Properties properties) {
        Map<String, String> values = new TreeMap<>();
        for (String key : properties.stringPropertyNames()) {
            if (SparkResultSettings.changesOperation(key)) {
                values.put(key, properties.getProperty(key));
            }
        }
        return new ConfigurationLayer(SPARK_PROPERTIES, values);
    }

    /**
     * Returns the system properties that begin with {@code evenkeel.}: this is how the launcher passes settings to the
     * program it starts. The build's test properties, {@code evenkeel.root} and names under {@code evenkeel.test.}, are
     * omitted.
     */
    public static ConfigurationLayer ofSystemProperties(Properties properties) {
        Map<String, String> values = new TreeMap<>();
        for (String key : properties.stringPropertyNames()) {
            if (key.startsWith(OWN_FAMILY) && !key.startsWith(TEST_FAMILY) && !key.equals(TEST_ROOT)) {
                values.put(key, properties.getProperty(key));
            }
        }
        return new ConfigurationLayer("system properties", values);
    }
}
