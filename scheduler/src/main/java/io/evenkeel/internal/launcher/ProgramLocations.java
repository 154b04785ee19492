package io.evenkeel.internal.launcher;

import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The locations of a program's classes, for other processes of this machine. Immutable by convention.
 *
 * @param jars and directories, as URIs
 * @param files those that are resources, by their names
 * @param nativeDirectories the directories of its native libraries
 * @param addsIntrinsics whether its classes get fast paths for methods of the JDK
 */
public record ProgramLocations(
        List<String> jars, Map<String, String> files, List<String> nativeDirectories, boolean addsIntrinsics)
        implements Serializable {

    /** Loads the program's classes as the launcher does. */
    public ClassLoader loader(ClassLoader engine) {
        List<URL> urls = new ArrayList<>();
        for (String jar : jars) {
            try {
                urls.add(URI.create(jar).toURL());
            } catch (MalformedURLException e) {
                throw new UncheckedIOException(new IOException("no address: " + jar, e));
            }
        }
        Map<String, Path> paths = new LinkedHashMap<>();
        files.forEach((name, path) -> paths.put(name, Path.of(path)));
        return new ApplicationClassLoader(
                urls.toArray(URL[]::new),
                paths,
                nativeDirectories.stream().map(Path::of).toList(),
                addsIntrinsics,
                engine);
    }
}
