package io.evenkeel.examples;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.regex.Pattern;

/**
 * Loads the classes of the jars that most jobs use, and then runs the {@link Rehearsal}. The JVM's list of the loaded
 * classes then also covers the operators that the rehearsal does not reach. Stateless.
 */
public final class ArchivedClasses {
    private static final String MANIFEST = "META-INF/MANIFEST.MF";
    private static final String SUFFIX = ".class";

    private static final Pattern JARS = Pattern.compile(
            ".*/(evenkeel-(engine-core|scheduler|shuffle|skew-handlers|io-parquet)-|asm-|jackson-core-3)[^/]*!/"
                    + MANIFEST);

    private ArchivedClasses() {}

    /** Accepts the arguments of the rehearsal. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        for (URL manifest : Collections.list(ClassLoader.getSystemResources(MANIFEST))) {
            if (JARS.matcher(manifest.toString()).matches()
                    && manifest.openConnection() instanceof JarURLConnection jar) {
                jar.getJarFile().stream()
                        .map(JarEntry::getName)
                        .filter(name -> name.endsWith(SUFFIX))
                        .forEach(ArchivedClasses::load);
            }
        }
        Rehearsal.main(arguments);
    }

    private static void load(String file) {
        String name = file.substring(0, file.length() - SUFFIX.length()).replace('/', '.');
        try {
            Class.forName(name, false, ClassLoader.getSystemClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            // It is a module descriptor, or needs an optional library.
        }
    }
}
