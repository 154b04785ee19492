package io.evenkeel.internal.lambda;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import org.objectweb.asm.Type;

/**
 * Searches the classes that can access a package-private field: those of its package and class loader. That needs a loader
 * whose class path is known, as that of a submitted program is. Confined to one thread.
 */
final class PackageClasses {
    /** Bounds the time of the search. */
    private static final int MAX_CLASSES = 2_000;

    private final String name;
    private final String directory;
    private final Set<String> nest;
    private int classes;

    private PackageClasses(Field field) {
        Class<?> owner = field.getDeclaringClass();
        this.name = field.getName();
        this.directory =
                owner.getPackageName().isEmpty() ? "" : owner.getPackageName().replace('.', '/') + '/';
        this.nest = Arrays.stream(owner.getNestMembers())
                .map(member -> Type.getInternalName(member) + ".class")
                .collect(Collectors.toSet());
    }

    /** Returns whether it is proven that no class of a field's package has its name, except those of its nest. */
    static boolean isNamedOnlyInNest(Field field) {
        // Other subclasses may define classes that are not on their class path.
        if (!(field.getDeclaringClass().getClassLoader() instanceof URLClassLoader loader)
                || !(loader.getClass() == URLClassLoader.class
                        || loader.getClass().getName().startsWith("io.evenkeel.internal."))
                || !StandardCharsets.US_ASCII.newEncoder().canEncode(field.getName())) {
            return false;
        }
        PackageClasses search = new PackageClasses(field);
        try {
            for (URL location : loader.getURLs()) {
                if (!location.getProtocol().equals("file") || search.mayBeIn(Path.of(location.toURI()))) {
                    return false;
                }
            }
            return true;
        } catch (IOException | URISyntaxException | IllegalArgumentException | SecurityException e) {
            return false;
        }
    }

    private boolean mayBeIn(Path location) throws IOException {
        if (!Files.isDirectory(location)) {
            return mayBeInJar(location);
        } else if (!Files.isDirectory(location.resolve(directory))) {
            return false;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(location.resolve(directory), "*.class")) {
            for (Path file : files) {
                if (!nest.contains(directory + file.getFileName()) && mayBeIn(Files.newInputStream(file))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean mayBeInJar(Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toString(), false)) {
            Manifest manifest = jar.getManifest();
            if (manifest != null && manifest.getMainAttributes().containsKey(Attributes.Name.CLASS_PATH)) {
                return true;
            }
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (isOtherClassOfPackage(entry.getName()) && mayBeIn(jar.getInputStream(entry))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isOtherClassOfPackage(String entry) {
        String path = entry.startsWith("META-INF/") ? entry.replaceFirst("^META-INF/versions/\\d+/", "") : entry;
        return path.startsWith(directory)
                && path.endsWith(".class")
                && path.indexOf('/', directory.length()) < 0
                && !nest.contains(path);
    }

    /** Closes a class file, and returns whether its constant pool may have the name, which follows its length. */
    private boolean mayBeIn(InputStream classFile) throws IOException {
        try (classFile) {
            return ++classes > MAX_CLASSES
                    || new String(classFile.readAllBytes(), StandardCharsets.ISO_8859_1)
                            .contains((char) (name.length() & 0xFF) + name);
        }
    }
}
