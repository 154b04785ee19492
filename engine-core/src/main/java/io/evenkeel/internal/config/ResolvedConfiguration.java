package io.evenkeel.internal.config;

import io.evenkeel.config.Configuration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A configuration, and where each of its values came from. Immutable.
 *
 * @param configuration the values, by key
 * @param origins the origin of the layer that won, by key
 * @param stores Hadoop's file system settings, as they were written; some are secret
 * @param notices the settings that are ignored or that fail a later operation, a line for each reason
 */
public record ResolvedConfiguration(
        Configuration configuration, Map<String, String> origins, Map<String, String> stores, List<String> notices) {

    /** The prefix of Hadoop settings. */
    public static final String STORES = "spark.hadoop.";

    /** Copies the origins and notices. */
    public ResolvedConfiguration {
        origins = Collections.unmodifiableMap(new TreeMap<>(origins));
        stores = Map.copyOf(stores);
        notices = List.copyOf(notices);
    }

    /** Returns the origin of a setting's value; empty if it has its default. */
    public Optional<String> originOf(Setting<?> setting) {
        return Optional.ofNullable(origins.get(setting.key()));
    }

    /**
     * Returns the file system settings that a session has stored in system properties, for passing to other processes.
     */
    public static Map<String, String> storesOfThisJvm() {
        Map<String, String> stores = new TreeMap<>();
        for (String name : System.getProperties().stringPropertyNames()) {
            if (name.startsWith(STORES)) {
                stores.put(name, System.getProperty(name));
            }
        }
        return stores;
    }
}
