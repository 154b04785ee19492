package io.evenkeel.examples;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Logs warnings and errors to standard error unless the user has configured Logback, whose own default is to log
 * everything to standard output. Logback finds this class as a service. Used by one thread.
 */
@ConfiguratorRank(ConfiguratorRank.FALLBACK)
public final class DefaultLogging extends ContextAwareBase implements Configurator {

    /** The CRC-32 of {@code conf/logback.xml} as it is released. */
    private static final long RELEASED_CHECKSUM = 0xED8626D9L;

    @Override
    public ExecutionStatus configure(LoggerContext loggers) {
        DefaultJoranConfigurator userFiles = new DefaultJoranConfigurator();
        userFiles.setContext(loggers);
        if (isReleased(System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY))
                || userFiles.configure(loggers) != ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY) {
            logWarnings(loggers);
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Returns whether a file is the unchanged {@code conf/logback.xml}, which would take 60 ms to interpret. */
    static boolean isReleased(@Nullable String file) {
        if (file == null) {
            return false;
        }
        try {
            CRC32 checksum = new CRC32();
            checksum.update(Files.readAllBytes(Path.of(file)));
            return checksum.getValue() == RELEASED_CHECKSUM;
        } catch (IOException | InvalidPathException e) {
            return false; // Logback also takes URLs and resources
        }
    }

    /** The same configuration as {@code conf/logback.xml}. */
    private static void logWarnings(LoggerContext loggers) {
        RedactingEncoder encoder = new RedactingEncoder();
        encoder.setContext(loggers);
        encoder.setPattern("%d{HH:mm:ss} %-5level %logger{1}: %msg%n");
        encoder.startLazily();

        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(loggers);
        appender.setName("stderr");
        appender.setTarget("System.err");
        appender.setEncoder(encoder);
        appender.start();

        Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.WARN);
        root.addAppender(appender);
        loggers.getLogger("org.apache.hadoop.util.NativeCodeLoader").setLevel(Level.ERROR);
        loggers.getLogger("org.eclipse.aether").setLevel(Level.ERROR);
        loggers.getLogger("io.delta.kernel.internal.snapshot.SnapshotManager").setLevel(Level.ERROR);
        loggers.getLogger("io.delta.kernel.internal.checksum.ChecksumReader").setLevel(Level.ERROR);
        loggers.getLogger("io.delta.kernel.internal.TransactionImpl").setLevel(Level.ERROR);
        loggers.getLogger("io.delta.kernel.internal.DeltaHistoryManager").setLevel(Level.ERROR);
    }
}
