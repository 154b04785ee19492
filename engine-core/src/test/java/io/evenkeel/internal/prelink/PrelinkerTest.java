package io.evenkeel.internal.prelink;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.Prelinked;
import io.evenkeel.internal.codec.RecordShape;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

class PrelinkerTest {

    @TempDir
    Path directory;

    @Test
    void prelinkedCodeGivesTheResultsOfTheJvm() throws Exception {
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {prelinkedJar("a.jar").toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            Class<?> prelinked = loader.loadClass(CallSites.class.getName());

            Object results = ((Supplier<?>) prelinked.getConstructor().newInstance()).get();

            assertThat(results).isEqualTo(new CallSites().get());
            assertThat(loader.loadClass(prelinked.getName() + Prelinked.LAMBDA_INFIX + 0)
                            .getNestHost())
                    .isEqualTo(prelinked);
            assertThat(RecordShape.of(loader.loadClass(prelinked.getName() + "$References"))
                            .hasGeneratedEquals())
                    .isTrue();
        }
    }

    @Test
    void onlySerializableLambdasAndToStringAreLeftToTheJvm() throws Exception {
        List<String> left = new ArrayList<>();
        for (byte[] file :
                Prelinker.changes(classFiles(CallSites.class, "CallSites")).values()) {
            ClassNode type = new ClassNode();
            new ClassReader(file).accept(type, 0);
            type.methods.forEach(method -> method.instructions.forEach(instruction -> {
                if (instruction instanceof InvokeDynamicInsnNode site) {
                    left.add(site.bsm.getName() + " " + site.name);
                }
            }));
        }

        assertThat(left).containsOnly("altMetafactory get", "bootstrap toString");
    }

    @Test
    void isReproducibleAndLeavesAPrelinkedJarUntouched() throws Exception {
        Path jar = prelinkedJar("a.jar");
        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));

        PrelinkJar.rewrite(jar);

        assertThat(Files.getLastModifiedTime(jar).toMillis()).isZero();
        assertThat(jar).hasSameBinaryContentAs(prelinkedJar("b.jar"));
    }

    @Test
    void everyPrelinkedClassOfTheEnginePassesVerification() throws Exception {
        Map<String, byte[]> files = classFiles(Prelinker.class, "");
        Map<String, byte[]> changes = Prelinker.changes(files);
        files.putAll(changes);
        ClassLoader loader = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                byte[] file = files.get(name.replace('.', '/') + ".class");
                if (file == null) {
                    return super.loadClass(name, resolve);
                }
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : defineClass(name, file, 0, file.length);
            }
        };

        assertThat(changes).hasSizeGreaterThan(1000);
        for (String path : changes.keySet()) {
            Class<?> type = loader.loadClass(path.replace(".class", "").replace('/', '.'));
            // Reflection links the class, which verifies it.
            assertThat(type.getDeclaredMethods()).isNotNull();
            assertThat(type.getNestHost().getNestMembers()).contains(type);
        }
    }

    private Path prelinkedJar(String name) throws IOException, URISyntaxException {
        Path jar = directory.resolve(name);
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, byte[]> file :
                    classFiles(CallSites.class, "CallSites").entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
                out.putNextEntry(entry);
                out.write(file.getValue());
            }
        }
        PrelinkJar.rewrite(jar);
        return jar;
    }

    /** Returns the class files whose names have a prefix, from the output directory that holds a class. */
    private static Map<String, byte[]> classFiles(Class<?> member, String prefix)
            throws IOException, URISyntaxException {
        Path root = Path.of(
                member.getProtectionDomain().getCodeSource().getLocation().toURI());
        Map<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.toList()) {
                String name = path.getFileName().toString();
                if (name.startsWith(prefix) && name.endsWith(".class")) {
                    files.put(root.relativize(path).toString().replace('\\', '/'), Files.readAllBytes(path));
                }
            }
        }
        return files;
    }
}
