package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.vector.BatchBuilder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records with about as many components as the JVM allows. */
final class WideRecordsTest {

    @TempDir
    private Path directory;

    private static String record(String name, String type, int components) {
        return IntStream.range(0, components)
                .mapToObj(i -> type + " c" + i)
                .collect(Collectors.joining(", ", "public record " + name + "(", ") {}"));
    }

    private URLClassLoader compile(String name, String source) throws IOException {
        Path file = Files.writeString(directory.resolve(name + ".java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file.toString()))
                .isZero();
        return new URLClassLoader(new URL[] {directory.toUri().toURL()});
    }

    @Test
    void aRecordAtTheLimitIsStored() throws Exception {
        try (URLClassLoader loader = compile("Widest", record("Widest", "int", 253))) {
            Object row = loader.loadClass("Widest")
                    .getConstructors()[0]
                    .newInstance(IntStream.range(0, 253).boxed().toArray());
            BatchBuilder builder = BatchBuilder.ofValues(new RecordedTask(0, 0).codecs());
            builder.add(row);
            assertThat(builder.build().value(0)).isEqualTo(row);
        }
    }

    @Test
    void aWiderOneIsRejectedByName() throws Exception {
        try (URLClassLoader loader = compile("TooWide", record("TooWide", "long", 127))) {
            Class<?> type = loader.loadClass("TooWide");
            assertThatThrownBy(() -> RecordShape.of(type))
                    .isInstanceOf(EngineException.class)
                    .hasMessageContainingAll("TooWide", "254", "the limit is 253");
        }
    }
}
