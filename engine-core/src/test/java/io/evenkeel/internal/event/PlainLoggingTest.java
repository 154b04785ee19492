package io.evenkeel.internal.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a program sees that has chosen no logging. */
class PlainLoggingTest {

    /** The classes of the engine beside an SLF4J that has no providers. */
    private static final class OlderLogging extends URLClassLoader {

        OlderLogging() {
            super(
                    Stream.of(PlainLogging.class, LoggerFactory.class)
                            .map(type ->
                                    type.getProtectionDomain().getCodeSource().getLocation())
                            .toArray(URL[]::new),
                    ClassLoader.getPlatformClassLoader());
        }

        @Override
        public @Nullable URL getResource(String name) {
            return name.startsWith("org/slf4j/spi/") ? null : super.getResource(name);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith("org.slf4j.spi.")) {
                throw new ClassNotFoundException(name);
            }
            return super.findClass(name);
        }
    }

    @Test
    void loggingOfAnOlderKindIsLeftAlone() throws Exception {
        try (OlderLogging loader = new OlderLogging()) {
            Class<?> logging = loader.loadClass(PlainLogging.class.getName());
            assertThat(logging).isNotEqualTo(PlainLogging.class);
            logging.getMethod("useIfNothingIsChosen").invoke(null);
        }
    }

    @Test
    void aDeltaTableWithoutACheckpointIsNoWarning() {
        Logger log =
                new PlainLoggers().getLoggerFactory().getLogger("io.delta.kernel.internal.snapshot.SnapshotManager");
        assertThat(log.isWarnEnabled()).isFalse();
        assertThat(log.isErrorEnabled()).isTrue();
    }

    @Test
    void warningsAndErrorsAreWritten() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Logger log = new PlainLoggers(new PrintStream(bytes, true, StandardCharsets.UTF_8))
                .getLoggerFactory()
                .getLogger("io.evenkeel.Example");
        log.info("{} rows", 1);
        log.warn("{} rows of {} are left out", 2, "a.csv");
        log.error("no disk", new IllegalStateException("full"));
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
                .satisfies(lines -> assertThat(lines.get(0)).endsWith(" WARN Example: 2 rows of a.csv are left out"))
                .satisfies(lines -> assertThat(lines.get(1)).endsWith(" ERROR Example: no disk"))
                .satisfies(lines -> assertThat(lines.get(2)).contains("IllegalStateException: full"));
    }
}
