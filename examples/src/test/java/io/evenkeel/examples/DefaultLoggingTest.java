package io.evenkeel.examples;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.ConsoleAppender;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DefaultLoggingTest {

    @Test
    void theReleasedFileIsRecognizedAndMeansTheDefault(@TempDir Path directory) throws Exception {
        Path released = Path.of("..", "conf", "logback.xml");
        Path changed = Files.writeString(
                directory.resolve("logback.xml"), Files.readString(released).replace("WARN", "INFO"));
        assertThat(DefaultLogging.isReleased(released.toString()))
                .as("DefaultLogging has the checksum of the file")
                .isTrue();
        assertThat(DefaultLogging.isReleased(changed.toString())).isFalse();

        LoggerContext fromFile = new LoggerContext();
        JoranConfigurator reader = new JoranConfigurator();
        reader.setContext(fromFile);
        reader.doConfigure(released.toFile());
        LoggerContext byDefault = new LoggerContext();
        new ContextInitializer(byDefault).autoConfig();
        assertThat(describe(byDefault)).isEqualTo(describe(fromFile));
    }

    private static List<String> describe(LoggerContext loggers) {
        ConsoleAppender<?> console =
                (ConsoleAppender<?>) loggers.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("stderr");
        return Stream.concat(
                        Stream.of(console.getTarget(), ((RedactingEncoder) console.getEncoder()).getPattern()),
                        loggers.getLoggerList().stream().map(logger -> logger.getName() + " " + logger.getLevel()))
                .toList();
    }

    @Test
    void withoutAConfigurationOnlyWarningsAreLoggedToStandardError() throws Exception {
        LoggerContext loggers = new LoggerContext();
        new ContextInitializer(loggers).autoConfig();

        Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
        assertThat(root.getLevel()).isEqualTo(Level.WARN);
        assertThat(root.iteratorForAppenders())
                .toIterable()
                .singleElement()
                .isInstanceOfSatisfying(
                        ConsoleAppender.class,
                        console -> assertThat(console.getTarget()).isEqualTo("System.err"));
    }
}
