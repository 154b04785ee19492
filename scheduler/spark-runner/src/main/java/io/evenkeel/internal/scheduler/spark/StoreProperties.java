package io.evenkeel.internal.scheduler.spark;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The system properties {@code spark.hadoop.*} that the runner has set in this JVM; the engine's file systems are configured by
 * them. Thread-safe: one lock.
 */
final class StoreProperties {

    private Map<String, String> applied = Map.of();

    /** The values that the properties had before; empty if they had none. */
    private final Map<String, Optional<String>> replaced = new HashMap<>();

    /** Sets the properties that have changed since the last call, and restores those that are gone. */
    synchronized void apply(Map<String, String> properties) {
        for (String name : applied.keySet()) {
            Optional<String> before = properties.containsKey(name) ? null : replaced.remove(name);
            if (before != null) {
                before.ifPresentOrElse(value -> System.setProperty(name, value), () -> System.clearProperty(name));
            }
        }
        properties.forEach((name, value) -> {
            if (!value.equals(applied.get(name))) {
                replaced.putIfAbsent(name, Optional.ofNullable(System.setProperty(name, value)));
            }
        });
        applied = Map.copyOf(properties);
    }
}
