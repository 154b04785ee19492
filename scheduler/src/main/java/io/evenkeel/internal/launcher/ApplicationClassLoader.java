package io.evenkeel.internal.launcher;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.config.ClassPathLines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads a user's program. The program shares with the engine only the engine's own classes, the logging interface, the
 * JDK, and packages that the engine's methods accept or return, which its jars list in
 * {@code META-INF/evenkeel/shared-packages}. Everything else comes from the program's own jars, so it can bring another
 * version of any library the engine uses, and misses one it forgot to bring. Thread-safe, like every class loader.
 */
public final class ApplicationClassLoader extends URLClassLoader {

    static {
        registerAsParallelCapable();
    }

    /** Packages that the program and the engine must agree on, as prefixes of class names. */
    private static final List<String> ALWAYS_SHARED = List.of("io.evenkeel.", "org.slf4j.");

    private static final String ALSO_SHARED = "META-INF/evenkeel/shared-packages";

    private static final String SHARED_SERVICES = "META-INF/services/io.evenkeel.";

    private final ClassLoader engine;
    private final List<String> shared;
    private final Map<String, Path> files;
    private final List<Path> nativeDirectories;
    private final boolean addsIntrinsics;
    private final Map<String, Optional<RewrittenJar>> jars = new ConcurrentHashMap<>();

    /**
     * @param places the program's jars and directories
     * @param files files that are resources with these names
     * @param nativeDirectories the directories of the program's native libraries
     * @param addsIntrinsics whether its classes are {@linkplain RewrittenJar rewritten}
     * @param engine loads the shared classes
     */
    ApplicationClassLoader(
            URL[] places,
            Map<String, Path> files,
            List<Path> nativeDirectories,
            boolean addsIntrinsics,
            ClassLoader engine) {
        super(places, ClassLoader.getPlatformClassLoader());
        this.engine = engine;
        this.addsIntrinsics = addsIntrinsics;
        this.files = Map.copyOf(files);
        this.nativeDirectories = List.copyOf(nativeDirectories);
        this.shared = Stream.concat(ALWAYS_SHARED.stream(), listed(engine)).toList();
    }

    /** Returns its class path, for other processes. */
    public ProgramLocations places() {
        Map<String, String> paths = new LinkedHashMap<>();
        files.forEach((name, path) -> paths.put(name, path.toAbsolutePath().toString()));
        return new ProgramLocations(
                Arrays.stream(getURLs()).map(URL::toExternalForm).toList(),
                paths,
                nativeDirectories.stream()
                        .map(directory -> directory.toAbsolutePath().toString())
                        .toList(),
                addsIntrinsics);
    }

    /** Returns the prefixes that the engine's jars list, one per line. */
    private static Stream<String> listed(ClassLoader engine) {
        try {
            return ClassPathLines.of(engine, ALSO_SHARED).stream();
        } catch (IOException e) {
            throw new UncheckedIOException("the engine's own jars can't be read", e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded == null && isShared(name)) {
                loaded = ofEngine(name);
            }
            if (loaded == null && !name.startsWith("java.")) {
                loaded = ofJars(name);
            }
            if (loaded == null) {
                return super.loadClass(name, resolve);
            }
            if (resolve) {
                resolveClass(loaded);
            }
            return loaded;
        }
    }

    private @Nullable Class<?> ofEngine(String name) {
        try {
            return engine.loadClass(name);
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    private @Nullable Class<?> ofJars(String name) {
        try {
            return findClass(name);
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/') + ".class";
        RewrittenJar jar = addsIntrinsics ? jarOf(path).orElse(null) : null;
        byte[] bytes = jar == null ? null : jar.rewrite(path).orElse(null);
        if (jar == null || bytes == null || !joinsPackage(name, jar)) {
            return super.findClass(name);
        }
        return defineClass(name, bytes, 0, bytes.length, new CodeSource(jar.location(), (CodeSigner[]) null));
    }

    /** Returns the first jar with an entry, unless that is not rewritten or only a manifest lists it. */
    private Optional<RewrittenJar> jarOf(String path) {
        String entry = String.valueOf(super.findResource(path));
        for (URL place : getURLs()) {
            if (entry.startsWith("jar:" + place + "!/")) {
                return jars.computeIfAbsent(place.toString(), unopened -> RewrittenJar.open(place));
            }
        }
        return Optional.empty();
    }

    /** Defines the package of a class if it is new. Returns false if another jar has sealed it. */
    private boolean joinsPackage(String className, RewrittenJar jar) {
        String name = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        Package known = getDefinedPackage(name);
        Manifest manifest = jar.manifest();
        if (known != null || manifest == null || name.isEmpty()) {
            return known == null || !known.isSealed();
        }
        try {
            return !definePackage(name, manifest, jar.location()).isSealed();
        } catch (IllegalArgumentException e) {
            return joinsPackage(className, jar); // another thread has just defined it
        }
    }

    @Override
    public void close() throws IOException {
        Cleanup cleanup = new Cleanup();
        cleanup.run(super::close);
        jars.values().forEach(opened -> opened.ifPresent(jar -> cleanup.run(jar::close)));
        cleanup.throwFailure();
    }

    private boolean isShared(String className) {
        return shared.stream().anyMatch(className::startsWith);
    }

    @Override
    protected @Nullable String findLibrary(String name) {
        String file = System.mapLibraryName(name);
        return nativeDirectories.stream()
                .map(directory -> directory.resolve(file).toAbsolutePath())
                .filter(Files::isRegularFile)
                .map(Path::toString)
                .findFirst()
                .orElse(null);
    }

    @Override
    public @Nullable URL findResource(String name) {
        Path file = files.get(name);
        return file == null ? super.findResource(name) : url(file);
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        Path file = files.get(name);
        if (file == null) {
            return super.findResources(name);
        }
        List<URL> found = new ArrayList<>(List.of(url(file)));
        found.addAll(Collections.list(super.findResources(name)));
        return Collections.enumeration(found);
    }

    private static URL url(Path file) {
        try {
            return file.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException("no address for " + file, e);
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        URL own = findResource(name);
        if (own != null) {
            return own;
        }
        URL shared = isSharedResource(name) ? engine.getResource(name) : null;
        return shared != null ? shared : super.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> found = Collections.list(super.getResources(name));
        if (isSharedResource(name)) {
            found.addAll(Collections.list(engine.getResources(name)));
        }
        return Collections.enumeration(found);
    }

    private boolean isSharedResource(String name) {
        return name.startsWith(SHARED_SERVICES)
                || shared.stream().anyMatch(prefix -> name.startsWith(prefix.replace('.', '/')));
    }
}
