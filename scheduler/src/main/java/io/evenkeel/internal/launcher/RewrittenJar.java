package io.evenkeel.internal.launcher;

import io.evenkeel.internal.intrinsic.IntrinsicRewriter;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A jar of a program, into whose classes the {@link IntrinsicRewriter} inserts fast paths. Its class loader closes it.
 * Thread-safe.
 *
 * @param manifest null if it has none
 */
record RewrittenJar(URL location, JarFile file, @Nullable Manifest manifest) implements Closeable {

    /** Returns empty for a jar that is signed, seals a package or cannot be read. The JDK's loader deals with those. */
    static Optional<RewrittenJar> open(URL location) {
        try {
            JarFile file =
                    new JarFile(Path.of(location.toURI()).toFile(), false, JarFile.OPEN_READ, JarFile.runtimeVersion());
            boolean isPlain = false;
            try {
                Manifest manifest = file.getManifest();
                isPlain = manifest == null || !signsOrSeals(manifest);
                return isPlain ? Optional.of(new RewrittenJar(location, file, manifest)) : Optional.empty();
            } finally {
                if (!isPlain) {
                    file.close();
                }
            }
        } catch (IOException | URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** The manifest has a digest of each entry that is signed. */
    private static boolean signsOrSeals(Manifest manifest) {
        return Stream.concat(Stream.of(manifest.getMainAttributes()), manifest.getEntries().values().stream())
                .flatMap(section -> section.keySet().stream())
                .anyMatch(name -> name.equals(Attributes.Name.SEALED)
                        || name.toString().toUpperCase(Locale.ROOT).endsWith("-DIGEST"));
    }

    /** Returns the class file at a path; empty if it needs no change or cannot be read. */
    Optional<byte[]> rewrite(String path) {
        JarEntry entry = file.getJarEntry(path);
        if (entry == null) {
            return Optional.empty();
        }
        try (InputStream in = file.getInputStream(entry)) {
            byte[] header = in.readNBytes(IntrinsicRewriter.HEADER_BYTES);
            if (!IntrinsicRewriter.takes(header)) {
                return Optional.empty();
            }
            ByteArrayOutputStream whole = new ByteArrayOutputStream();
            whole.write(header);
            in.transferTo(whole);
            return IntrinsicRewriter.rewrite(whole.toByteArray());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
