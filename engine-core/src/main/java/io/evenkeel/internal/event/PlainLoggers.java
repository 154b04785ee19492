package io.evenkeel.internal.event;

import io.evenkeel.internal.error.Credentials;
import java.io.PrintStream;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Writes warnings and errors to standard error, for programs that have chosen no logging: SLF4J would print a warning
 * and drop them. Thread-safe.
 */
public final class PlainLoggers implements SLF4JServiceProvider {

    /**
     * Loggers that warn on ordinary runs: that Hadoop has no native code, that a Delta table has no checkpoint or
     * checksum file, that a commit is retried, and that two commits have the same time.
     */
    private static final Set<String> ERRORS_ONLY = Set.of(
            "org.apache.hadoop.util.NativeCodeLoader",
            "io.delta.kernel.internal.snapshot.SnapshotManager",
            "io.delta.kernel.internal.checksum.ChecksumReader",
            "io.delta.kernel.internal.TransactionImpl",
            "io.delta.kernel.internal.DeltaHistoryManager");

    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter contexts = new NOPMDCAdapter();
    private final PrintStream out;

    /** For SLF4J. */
    public PlainLoggers() {
        this(System.err);
    }

    PlainLoggers(PrintStream out) {
        this.out = out;
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return name -> new PlainLogger(name, out);
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return contexts;
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }

    @Override
    public void initialize() {}

    private static final class PlainLogger extends LegacyAbstractLogger {

        private static final long serialVersionUID = 1;

        private final transient PrintStream out;

        PlainLogger(String name, PrintStream out) {
            this.name = name;
            this.out = out;
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level,
                @Nullable Marker marker,
                String pattern,
                Object @Nullable [] arguments,
                @Nullable Throwable thrown) {
            String text = LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS) + " " + level + " "
                    + name.substring(name.lastIndexOf('.') + 1) + ": "
                    + MessageFormatter.basicArrayFormat(pattern, arguments);
            synchronized (out) {
                out.println(Credentials.redact(text));
                if (thrown != null) {
                    out.print(Credentials.stackTrace(thrown));
                }
            }
        }

        @Override
        protected @Nullable String getFullyQualifiedCallerName() {
            return null;
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return false;
        }

        @Override
        public boolean isWarnEnabled() {
            return !ERRORS_ONLY.contains(name);
        }

        @Override
        public boolean isErrorEnabled() {
            return true;
        }
    }
}
