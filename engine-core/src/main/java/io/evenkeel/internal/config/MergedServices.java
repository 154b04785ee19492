package io.evenkeel.internal.config;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Detects an uber jar that retained only one of several files of the same name under {@code META-INF/services}, which
 * would silently drop parts of the engine. Stateless.
 */
public final class MergedServices {

    private static final String SERVICES = "META-INF/services/";

    /** Each line has a service and a provider of it. */
    private static final String LIST = "META-INF/evenkeel/services";

    private MergedServices() {}

    /**
     * Checks the providers, but only if all modules are in one class path entry.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_CONFIGURATION} if a provider's class is present, but no
     *     file names it
     */
    public static void requireAll(ClassLoader loader) {
        try {
            if (Collections.list(loader.getResources(SERVICES + SettingGroup.class.getName()))
                            .size()
                    > 1) {
                return;
            }
            List<String> lost = new ArrayList<>();
            for (String line : ClassPathLines.of(loader, LIST)) {
                int blank = line.indexOf(' ');
                String service = line.substring(0, blank);
                String provider = line.substring(blank + 1);
                if (loader.getResource(provider.replace('.', '/') + ".class") != null
                        && !ClassPathLines.of(loader, SERVICES + service).contains(provider)) {
                    lost.add(provider);
                }
            }
            if (!lost.isEmpty()) {
                throw new EngineException(
                        ErrorCode.INVALID_CONFIGURATION,
                        "the program's jar was built without merging the files of META-INF/services, and lacks "
                                + lost.size() + " parts of the engine, such as " + lost.get(0)
                                + ": maven-shade-plugin merges them by its ServicesResourceTransformer, Gradle's shadow"
                                + " plugin by mergeServiceFiles()");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the class path can't be read", e);
        }
    }
}
