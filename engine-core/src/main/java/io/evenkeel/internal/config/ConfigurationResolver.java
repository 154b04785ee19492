package io.evenkeel.internal.config;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Merges raw settings from several origins into one configuration: replaces aliases by keys, rejects undeclared names,
 * validates every value, and gives the higher origin precedence. A Spark-only setting that does not affect results
 * causes a notice, not an error. Immutable.
 */
public final class ConfigurationResolver {

    private final SettingCatalog catalog;

    public ConfigurationResolver(SettingCatalog catalog) {
        this.catalog = catalog;
    }

    /**
     * Resolves layers, highest precedence first.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_CONFIGURATION} for an unknown key (naming the nearest known
     *     one), a value that its setting rejects, or two names of one setting with different values in one layer
     */
    public ResolvedConfiguration resolve(List<ConfigurationLayer> layers) {
        Map<String, String> values = new TreeMap<>();
        Map<String, String> origins = new TreeMap<>();
        Map<String, String> stores = new TreeMap<>();
        Notices notices = new Notices();
        for (ConfigurationLayer layer : layers) {
            layer.values().forEach((name, value) -> {
                if (isOfStores(name)) {
                    stores.putIfAbsent(name, value);
                }
            });
            canonical(layer, notices).forEach((key, value) -> {
                if (values.putIfAbsent(key, value) == null) {
                    origins.put(key, layer.origin());
                }
            });
        }
        return new ResolvedConfiguration(Configuration.of(values), origins, stores, notices.lines());
    }

    private boolean isOfStores(String name) {
        return catalog.find(name).isEmpty() && SparkOnly.isOfStores(name);
    }

    /** Returns the values of one layer, by key. */
    private Map<String, String> canonical(ConfigurationLayer layer, Notices notices) {
        Map<String, String> values = new TreeMap<>();
        Map<String, String> writtenAs = new HashMap<>();
        for (String name : inOrder(layer)) {
            String value = layer.values().getOrDefault(name, "");
            Setting<?> setting = catalog.find(name).orElse(null);
            if (setting == null && isOfStores(name)) {
                continue;
            }
            Optional<SparkResultSettings.Rule> rule = SparkResultSettings.find(name);
            if (setting == null && rule.isPresent()) {
                checkResultSetting(rule.get(), name, value, layer, notices);
                values.put(name, value);
                continue;
            }
            if (setting == null) {
                notices.add(name, withoutEqual(name, layer));
                continue;
            }
            Optional<Alias> alias = setting.alias(name);
            Optional<String> advice = alias.flatMap(known -> known.advice(value));
            if (advice.isPresent()) {
                notices.add(name + "=" + value, advice.get());
                continue;
            }
            String read = alias.map(known -> known.underTheKey(value)).orElse(value);
            check(setting, read, name + "=" + value, layer);
            String before = values.putIfAbsent(setting.key(), read);
            String otherName = writtenAs.putIfAbsent(setting.key(), name);
            if (before != null && !before.equals(read) && !setting.parse(before).equals(setting.parse(read))) {
                String other = otherName + "=" + layer.values().get(otherName);
                if (alias.filter(Alias::givesWay).isEmpty()) {
                    throw new EngineException(
                            ErrorCode.INVALID_CONFIGURATION,
                            other + " and " + name + "=" + value + " (" + layer.origin()
                                    + ") set the same thing to different values: keep one of them");
                }
                notices.add(name + "=" + value, other + " applies");
            }
        }
        return values;
    }

    /** Returns the names of a layer, with fallback aliases last. */
    private List<String> inOrder(ConfigurationLayer layer) {
        return layer.values().keySet().stream()
                .sorted(Comparator.comparing(name -> catalog.find(name)
                        .flatMap(setting -> setting.alias(name))
                        .filter(Alias::givesWay)
                        .isPresent()))
                .toList();
    }

    /** Most of these settings are rejected later, by the operation that they would change. */
    private static void checkResultSetting(
            SparkResultSettings.Rule rule, String name, String value, ConfigurationLayer layer, Notices notices) {
        if (rule.accepts(value)) {
            return;
        }
        if (rule.use() == SparkResultSettings.Use.START) {
            throw new EngineException(
                    ErrorCode.INVALID_CONFIGURATION,
                    name + "=" + value + " (" + layer.origin() + "): " + rule.remedy());
        }
        if (!layer.origin().equals(ConfigurationLayer.SPARK_PROPERTIES)) { // the launcher has printed these notices
            notices.addUnsupported(name + "=" + value, "an error " + rule.use().when() + ": " + rule.remedy());
        }
    }

    /** Returns why a Spark setting without an equivalent can be ignored. */
    private String withoutEqual(String name, ConfigurationLayer layer) {
        if (!name.startsWith(SettingCatalog.SPARK_FAMILY) || catalog.isNearlyKnown(name)) {
            throw unknown(name, layer);
        }
        return SparkOnly.advice(name).orElse(SparkOnly.UNHEARD_OF);
    }

    private EngineException unknown(String name, ConfigurationLayer layer) {
        return new EngineException(
                ErrorCode.INVALID_CONFIGURATION,
                "unknown setting '" + name + "' (" + layer.origin() + "); " + catalog.hint(name));
    }

    private static void check(Setting<?> setting, String value, String written, ConfigurationLayer layer) {
        try {
            setting.parse(value);
        } catch (EngineException e) {
            throw new EngineException(
                    ErrorCode.INVALID_CONFIGURATION,
                    written + " (" + layer.origin() + "): not a valid value; expected: " + setting.form(),
                    e);
        }
    }
}
