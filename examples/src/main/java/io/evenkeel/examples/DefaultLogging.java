package io.evenkeel.examples;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;

/**
 * Logs warnings and errors to standard error unless the user has configured Logback, whose own default is to log
 * everything to standard output. Logback finds this class as a service. Used by one thread.
 */
@ConfiguratorRank(ConfiguratorRank.FALLBACK)
public final class DefaultLogging extends ContextAwareBase implements Configurator {

    @Override
    public ExecutionStatus configure(LoggerContext loggers) {
        DefaultJoranConfigurator userFiles = new DefaultJoranConfigurator();
        userFiles.setContext(loggers);
        if (userFiles.configure(loggers) != ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY) {
            logWarnings(loggers);
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** The same configuration as {@code conf/logback.xml}. */
    private static void logWarnings(LoggerContext loggers) {
        PatternLayoutEncoder encoder = new RedactingEncoder();
        encoder.setContext(loggers);
        encoder.setPattern("%d{HH:mm:ss} %-5level %logger{1}: %msg%n");
        encoder.start();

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
