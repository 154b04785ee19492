package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.internal.config.ResolvedConfiguration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The system properties {@code spark.hadoop.*} that sessions on Spark have set; the engine's file systems are configured by
 * them. There is one instance, because all sessions of a JVM share its system properties. Thread-safe: one lock.
 */
final class StoreProperties {

    static final StoreProperties OF_THIS_JVM = new StoreProperties();

    private final Map<Long, Map<String, String>> bySession = new LinkedHashMap<>();

    /** The values that the properties had before a session set them. */
    private final Map<String, Optional<String>> replaced = new HashMap<>();

    private StoreProperties() {}

    /** Replaces the properties of a session. Among sessions, the latest call wins. */
    synchronized void set(long session, Map<String, String> properties) {
        bySession.remove(session);
        bySession.put(session, properties);
        apply();
    }

    /** Restores the properties that no other session needs. */
    synchronized void remove(long session) {
        bySession.remove(session);
        apply();
    }

    /** Returns the names of the properties that were set by other means, such as the settings of a session builder. */
    synchronized Set<String> namesSetElsewhere() {
        Set<String> names =
                new HashSet<>(ResolvedConfiguration.storesOfThisJvm().keySet());
        names.removeIf(name -> replaced.containsKey(name) && replaced.get(name).isEmpty());
        return names;
    }

    private void apply() {
        Map<String, String> wanted = new HashMap<>();
        bySession.values().forEach(wanted::putAll);
        replaced.forEach((name, before) -> {
            if (!wanted.containsKey(name)) {
                before.ifPresentOrElse(value -> System.setProperty(name, value), () -> System.clearProperty(name));
            }
        });
        replaced.keySet().retainAll(wanted.keySet());
        wanted.forEach(
                (name, value) -> replaced.putIfAbsent(name, Optional.ofNullable(System.setProperty(name, value))));
    }
}
