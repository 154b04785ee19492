package io.evenkeel.internal.prelink;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Applies the {@link Prelinker} to a jar in place. The build runs it after packaging a module. Stateless. */
public final class PrelinkJar {

    private PrelinkJar() {}

    /** Takes the path of the jar. */
    public static void main(String[] args) throws IOException {
        rewrite(Path.of(args[0]));
    }

    /** Leaves a prelinked jar untouched. All entries get the time of the first, so that the build stays reproducible. */
    static void rewrite(Path jar) throws IOException {
        Map<String, byte[]> files = new LinkedHashMap<>();
        LocalDateTime time = null;
        try (ZipInputStream in = new ZipInputStream(new BufferedInputStream(Files.newInputStream(jar)))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                files.put(entry.getName(), in.readAllBytes());
                time = time == null ? entry.getTimeLocal() : time;
            }
        }
        Map<String, byte[]> changes = Prelinker.changes(files);
        if (changes.isEmpty()) {
            return;
        }
        files.putAll(changes);
        Path draft = jar.resolveSibling(jar.getFileName() + ".tmp");
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(draft)))) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(time);
                out.putNextEntry(entry);
                out.write(file.getValue());
            }
        }
        Files.move(draft, jar, StandardCopyOption.ATOMIC_MOVE);
    }
}
