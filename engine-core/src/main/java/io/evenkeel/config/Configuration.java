package io.evenkeel.config;

import io.evenkeel.internal.config.Setting;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The values of settings, by canonical key ({@link Setting#key()}). Aliases and unknown keys are handled earlier, when
 * the configuration is resolved. Immutable.
 */
public final class Configuration {

    private final Map<String, String> values;

    private Configuration(Map<String, String> values) {
        this.values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    public static Configuration of(Map<String, String> values) {
        return new Configuration(values);
    }

    public static Configuration empty() {
        return new Configuration(Map.of());
    }

    /** Returns the configured value of a setting, or its default. */
    public <T> T get(Setting<T> setting) {
        String text = values.get(setting.key());
        return text == null ? setting.defaultValue() : setting.parse(text);
    }

    public boolean isSet(Setting<?> setting) {
        return values.containsKey(setting.key());
    }

    /** Returns a copy with one value changed. */
    public Configuration with(String key, String value) {
        Map<String, String> changed = new TreeMap<>(values);
        changed.put(key, value);
        return new Configuration(changed);
    }

    /** Returns the explicitly configured values, sorted by key. */
    public Map<String, String> values() {
        return values;
    }
}
