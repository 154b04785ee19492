package io.evenkeel.dataset;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.ApplicationSettings;
import io.evenkeel.internal.config.SettingCatalog;
import io.evenkeel.internal.event.ConsoleSettings;
import io.evenkeel.internal.event.log.ApplicationFacts;
import io.evenkeel.internal.event.log.EventLog;
import io.evenkeel.internal.event.log.EventLogSettings;
import io.evenkeel.internal.event.log.LivePage;
import io.evenkeel.internal.event.log.LivePageFactory;
import io.evenkeel.internal.event.log.LivePageSettings;
import io.evenkeel.internal.event.log.ShownLog;
import io.evenkeel.internal.storage.LocalBlockFiles;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the event log and the web UI of a session. Confined to one thread. */
final class LoggedSession {

    private final Configuration configuration;
    private final SettingCatalog catalog;
    private final EventLogSettings settings;
    private final String version;

    /** Collected lazily, because most sessions have neither an event log nor a web UI. */
    private @Nullable ApplicationFacts facts;

    LoggedSession(Configuration configuration, SettingCatalog catalog) {
        this.configuration = configuration;
        this.catalog = catalog;
        this.settings = EventLogSettings.from(configuration);
        String found = EngineSession.class.getPackage().getImplementationVersion();
        this.version = found == null ? "unknown" : found;
    }

    private ApplicationFacts facts() {
        ApplicationFacts known = facts;
        if (known == null) {
            Map<String, String> shown = new TreeMap<>(configuration.values());
            configuration
                    .values()
                    .forEach((key, value) -> catalog.find(key)
                            .ifPresent(setting -> setting.aliases().stream()
                                    .limit(1)
                                    .forEach(alias -> shown.put(alias.name(), setting.withUnit(value)))));
            known = ApplicationFacts.of(
                    configuration.get(ApplicationSettings.NAME),
                    configuration.get(ApplicationSettings.MASTER).toString(),
                    System.currentTimeMillis(),
                    shown,
                    System.getProperties());
            facts = known;
        }
        return known;
    }

    /** Opens the event log, or returns null if it is disabled. */
    @Nullable
    EventLog log() {
        return settings.enabled()
                ? EventLog.open(settings, facts(), version, new LocalBlockFiles(), System::currentTimeMillis)
                : null;
    }

    /**
     * Starts the web UI, or returns null if it is disabled or unavailable.
     *
     * @param log the event log, whose id the web UI shares; null if there is none
     */
    @Nullable
    ShownLog shown(@Nullable EventLog log) {
        if (!configuration.get(LivePageSettings.ENABLED)) {
            return null;
        }
        try {
            Optional<LivePageFactory> factory = ServiceLoader.load(
                            LivePageFactory.class, EngineSession.class.getClassLoader())
                    .findFirst();
            if (factory.isEmpty()) {
                logger().warn("The web UI is not available: add evenkeel-skew-handlers to the class path");
                return null;
            }
            LivePage page = factory.get()
                    .open(configuration.get(LivePageSettings.PORT), configuration.get(LivePageSettings.TOKEN));
            String id = log == null ? "local-" + facts().startMillis() : log.id();
            if (configuration.get(ConsoleSettings.CONSOLE) == ConsoleSettings.Level.NONE) {
                logger().info("Web UI available at {}", page.address());
            } else {
                System.err.println("evenkeel: web UI available at " + page.address());
            }
            return new ShownLog(page, EventLog.show(page, id, settings, facts(), version, System::currentTimeMillis));
        } catch (RuntimeException | LinkageError e) { // a JVM may lack the module jdk.httpserver
            logger().warn("The web UI failed to start; jobs run without it", e);
            return null;
        }
    }

    private static Logger logger() {
        return LoggerFactory.getLogger(LoggedSession.class);
    }
}
