package io.evenkeel.internal.launcher;

import io.evenkeel.internal.intrinsic.IntrinsicRewriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A class of a program into which the {@link IntrinsicRewriter} has inserted fast paths. Immutable by convention.
 *
 * @param source the jar or directory that has the class
 * @param manifest that of the jar; null if there is none
 */
@SuppressWarnings("ArrayRecordComponent") // never modified or compared
record RewrittenClass(byte[] bytes, URL source, @Nullable Manifest manifest) {

    /**
     * Returns empty if the loader should define the class as it is: if it needs no change, is signed or cannot be read, or
     * comes from a jar that only a manifest lists.
     */
    static Optional<RewrittenClass> find(String name, URLClassLoader loader) {
        String path = name.replace('.', '/') + ".class";
        URL file = loader.findResource(path);
        Optional<URL> source = Arrays.stream(loader.getURLs())
                .filter(place -> file != null && isAt(file.toString(), place, path))
                .findFirst();
        if (file == null || source.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream in = loader.getResourceAsStream(path)) {
            Optional<byte[]> bytes = in == null ? Optional.empty() : rewrite(in);
            if (bytes.isPresent() && file.openConnection() instanceof JarURLConnection jar) {
                return jar.getJarEntry().getCodeSigners() != null
                        ? Optional.empty()
                        : Optional.of(new RewrittenClass(bytes.get(), source.get(), jar.getManifest()));
            }
            return bytes.map(code -> new RewrittenClass(code, source.get(), null));
        } catch (IOException e) {
            return Optional.empty(); // the loader reports it
        }
    }

    /** Returns whether its jar has an attribute that seals packages. */
    boolean maySeal() {
        return manifest != null
                && Stream.concat(Stream.of(manifest.getMainAttributes()), manifest.getEntries().values().stream())
                        .anyMatch(section -> section.containsKey(Attributes.Name.SEALED));
    }

    private static boolean isAt(String file, URL place, String path) {
        return file.equals(place + path) || file.startsWith("jar:" + place + "!/");
    }

    private static Optional<byte[]> rewrite(InputStream in) throws IOException {
        byte[] header = in.readNBytes(IntrinsicRewriter.HEADER_BYTES);
        if (!IntrinsicRewriter.takes(header)) {
            return Optional.empty();
        }
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        whole.write(header);
        in.transferTo(whole);
        return IntrinsicRewriter.rewrite(whole.toByteArray());
    }
}
