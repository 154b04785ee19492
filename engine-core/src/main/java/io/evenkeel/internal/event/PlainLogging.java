package io.evenkeel.internal.event;

import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.Reporter;

/** Decides whether {@link PlainLoggers} are used. It runs with any SLF4J: versions before 2 have no providers. Stateless. */
public final class PlainLogging {

    private static final String PROVIDER = "org.slf4j.spi.SLF4JServiceProvider";
    private static final String SERVICE = "META-INF/services/" + PROVIDER;

    private PlainLogging() {}

    /** Installs them as SLF4J's provider, if there is no other and SLF4J is not initialized yet. */
    @SuppressWarnings("ReferenceEquality") // class loaders have no other equality
    public static synchronized void useIfNothingIsChosen() {
        ClassLoader loader = LoggerFactory.class.getClassLoader();
        if (loader == null
                || loader != PlainLogging.class.getClassLoader()
                || loader.getResource(PROVIDER.replace('.', '/') + ".class") == null
                || loader.getResource(SERVICE) != null
                || System.getProperty(LoggerFactory.PROVIDER_PROPERTY_KEY) != null) {
            return;
        }
        String verbosity = System.getProperty(Reporter.SLF4J_INTERNAL_VERBOSITY_KEY);
        System.setProperty(LoggerFactory.PROVIDER_PROPERTY_KEY, PlainLoggers.class.getName());
        System.setProperty(Reporter.SLF4J_INTERNAL_VERBOSITY_KEY, "WARN"); // silences its notice of the provider
        try {
            ILoggerFactory unused = LoggerFactory.getILoggerFactory();
        } finally {
            System.clearProperty(LoggerFactory.PROVIDER_PROPERTY_KEY);
            if (verbosity == null) {
                System.clearProperty(Reporter.SLF4J_INTERNAL_VERBOSITY_KEY);
            } else {
                System.setProperty(Reporter.SLF4J_INTERNAL_VERBOSITY_KEY, verbosity);
            }
        }
    }
}
