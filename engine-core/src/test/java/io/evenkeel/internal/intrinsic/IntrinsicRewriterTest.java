package io.evenkeel.internal.intrinsic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.CodeSizeEvaluator;
import org.objectweb.asm.tree.ClassNode;

/** A rewritten class behaves like the original one. */
final class IntrinsicRewriterTest {

    private static final List<String> TEXTS = Arrays.asList(
            " a 1\tb ",
            "",
            "é 😀",
            "2024-02-29",
            "2023-02-29",
            "29.02.2024",
            "2024-02-29T23:59:58.12",
            "2024-02-29T23:59:58-03:30",
            "29/Feb/2024:23:59:58 +0100",
            "Europe/Zurich",
            null);

    /** Loads the classes with a prefix itself, rewritten where possible. */
    private static final class Rewriting extends ClassLoader {
        final Set<String> rewritten = new HashSet<>();
        private final String prefix;

        Rewriting(String prefix) {
            super(IntrinsicRewriterTest.class.getClassLoader());
            this.prefix = prefix;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null || !name.startsWith(prefix)) {
                return loaded != null ? loaded : super.loadClass(name, resolve);
            }
            byte[] original = classFile(name);
            byte[] bytes = IntrinsicRewriter.rewrite(original).orElse(original);
            if (bytes.length > original.length) {
                rewritten.add(name);
            }
            return defineClass(name, bytes, 0, bytes.length);
        }
    }

    private static byte[] classFile(String name) {
        try (InputStream in = JdkCallers.class.getResourceAsStream('/' + name.replace('.', '/') + ".class")) {
            return Objects.requireNonNull(in).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @SuppressWarnings("unchecked") // it is the same source
    private static BiFunction<Integer, String, Object> rewrittenCallers() throws ReflectiveOperationException {
        String name = JdkCallers.class.getName();
        return (BiFunction<Integer, String, Object>)
                new Rewriting(name).loadClass(name).getConstructor().newInstance();
    }

    /** Returns the result, or the message and the frames of the exception down to this class. */
    private static Object outcome(BiFunction<Integer, String, Object> callers, int call, String text) {
        try {
            return callers.apply(call, text);
        } catch (RuntimeException e) {
            return e
                    + Arrays.stream(e.getStackTrace())
                            .takeWhile(frame -> !frame.getMethodName().equals("outcome"))
                            .map(frame -> frame.getClassName() + frame.getMethodName() + frame.getLineNumber())
                            .toList()
                            .toString();
        }
    }

    @Test
    void resultsMessagesAndStackTracesStayTheSame() throws ReflectiveOperationException {
        BiFunction<Integer, String, Object> rewritten = rewrittenCallers();
        for (int call = 0; call < JdkCallers.CALLS; call++) {
            for (String text : TEXTS) {
                Object expected = outcome(new JdkCallers(), call, text);
                for (int i = 0; i <= IntrinsicCallSite.CALLS_BEFORE_SPECIALIZING; i++) {
                    assertThat(outcome(rewritten, call, text))
                            .as("call %d of %s", call, text)
                            .isEqualTo(expected);
                }
            }
        }
    }

    @Test
    void aCallTakesItsFastPathOnlyOnceItIsWarm() throws ReflectiveOperationException {
        BiFunction<Integer, String, Object> rewritten = rewrittenCallers();
        assertThat(rewritten.apply(15, "Asia/Tokyo")).isNotSameAs(rewritten.apply(15, "Asia/Tokyo"));

        for (int i = 0; i < 2 * IntrinsicCallSite.CALLS_BEFORE_SPECIALIZING; i++) {
            assertThat(rewritten.apply(15, "Asia/Tokyo")).hasToString("Asia/Tokyo");
            assertThat(rewritten.apply(13, "2024-02-29")).isEqualTo("2024/02");
        }

        assertThat(rewritten.apply(15, "Asia/Tokyo")).isSameAs(rewritten.apply(15, "Asia/Tokyo"));
        assertThat(rewritten.apply(13, "2024-02-29")).isSameAs(rewritten.apply(13, "2024-02-29"));
    }

    @Test
    void theEnginesOwnFormatsPassTheVerifierWhenTheyAreRewritten() throws Exception {
        String prefix = "io.evenkeel.internal.format.";
        Rewriting loader = new Rewriting(prefix);
        Path root = Path.of(Intrinsic.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (Stream<Path> files = Files.walk(root.resolve(prefix.replace('.', '/')))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = root.relativize(file)
                        .toString()
                        .replace(file.getFileSystem().getSeparator(), ".");
                assertThat(loader.loadClass(name.replaceFirst("\\.class$", "")).getDeclaredMethods()) // links it
                        .isNotNull();
            }
        }

        assertThat(loader.rewritten).hasSizeGreaterThan(20);
    }

    @Test
    void noMethodBecomesTooLongToCompile() {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, 0, "Long", null, "java/lang/Object", null);
        MethodVisitor code = writer.visitMethod(Opcodes.ACC_STATIC, "run", "()V", null, null);
        for (int i = 0; i < 1_000; i++) {
            code.visitLdcInsn("UTC");
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC, "java/time/ZoneId", "of", "(Ljava/lang/String;)Ljava/time/ZoneId;", false);
            code.visitInsn(Opcodes.POP);
        }
        code.visitInsn(Opcodes.RETURN);
        code.visitMaxs(0, 0);

        ClassNode rewritten = new ClassNode();
        new ClassReader(IntrinsicRewriter.rewrite(writer.toByteArray()).orElseThrow()).accept(rewritten, 0);

        CodeSizeEvaluator size = new CodeSizeEvaluator(null);
        rewritten.methods.get(0).accept(size);
        assertThat(size.getMinSize()).isBetween(6_100, IntrinsicRewriter.MAX_COMPILED_BYTES);
    }

    @Test
    void oldDamagedAndUnrelatedClassesAreLeftAlone() {
        byte[] old = classFile(JdkCallers.class.getName());
        byte[] cut = Arrays.copyOf(old, old.length / 2);
        old[IntrinsicRewriter.HEADER_BYTES - 1] = 55;

        assertThat(IntrinsicRewriter.rewrite(old)).isEmpty();
        assertThat(IntrinsicRewriter.rewrite(cut)).isEmpty();
        assertThat(IntrinsicRewriter.rewrite(classFile(FastPath.class.getName())))
                .isEmpty();
    }
}
