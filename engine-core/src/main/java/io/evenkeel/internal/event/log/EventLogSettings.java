package io.evenkeel.internal.event.log;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.compression.NativeCode;
import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Whether and how a session writes an event log. Immutable.
 *
 * @param directory the directory of the logs
 * @param rolling whether a log is a directory of files
 * @param maxFileSize how large such a file may become
 * @param redaction settings whose key or value matches this are not written
 * @param redactKeys whether samples of hot keys are written as hashes
 * @param queueCapacity how many events may wait to be written
 */
public record EventLogSettings(
        boolean enabled,
        Path directory,
        LogCompression compression,
        boolean rolling,
        ByteSize maxFileSize,
        Pattern redaction,
        boolean redactKeys,
        int queueCapacity) {

    public static final Setting<Boolean> ENABLED = Setting.flag(
                    "evenkeel.eventLog.enabled",
                    false,
                    "Whether to write an event log, which 'evenkeel diagnose' and Spark's History Server"
                            + " can read.")
            .withAliases("spark.eventLog.enabled");

    public static final Setting<Path> DIRECTORY = Setting.of(
                    "evenkeel.eventLog.dir",
                    "evenkeel-events",
                    "path, or URI that begins with file:",
                    "Directory for event logs. It is created if it does not exist.",
                    EventLogSettings::path)
            .withAliases(Alias.of("spark.eventLog.dir")
                    .ignoring(
                            "(?!file:)[a-z0-9+.-]+:.*",
                            "event logs are files of this machine: set evenkeel.eventLog.dir"));

    public static final Setting<Boolean> COMPRESS = Setting.flag(
                    "evenkeel.eventLog.compress", true, "Whether to compress event logs.")
            .withAliases("spark.eventLog.compress");

    public static final Setting<LogCompression> CODEC = Setting.choice(
                    "evenkeel.eventLog.compression.codec",
                    LogCompression.ZSTD,
                    "Compression codec of event logs. If it is not set and the JVM would warn about native"
                            + " code, lz4 is used.")
            .withAliases(Alias.of("spark.eventLog.compression.codec")
                    .meaning("org\\.apache\\.spark\\.io\\.(LZ4|ZStd)CompressionCodec", "$1")
                    .ignoring("(.+\\.)?(lzf|snappy)(CompressionCodec)?", "event logs are compressed by lz4 or zstd"));

    public static final Setting<Boolean> ROLLING = Setting.flag(
                    "evenkeel.eventLog.rolling.enabled",
                    false,
                    "Whether to write an event log as a directory of files of limited size instead of one" + " file.")
            .withAliases("spark.eventLog.rolling.enabled");

    public static final Setting<ByteSize> MAX_FILE_SIZE = Setting.size(
                    "evenkeel.eventLog.rolling.maxFileSize",
                    ByteSize.ofMib(128),
                    "b",
                    ByteSize.ofKib(1),
                    new ByteSize(Long.MAX_VALUE),
                    "Size at which a rolling event log starts a new file.")
            .withAliases("spark.eventLog.rolling.maxFileSize");

    public static final Setting<Pattern> REDACTION = Setting.of(
                    "evenkeel.redaction.regex",
                    "(?i)secret|password|token|access[.]?key",
                    "regular expression of Java",
                    "Settings and system properties whose key or value matches this expression are redacted"
                            + " in event logs and the web UI.",
                    Pattern::compile)
            .withAliases("spark.redaction.regex");

    public static final Setting<Boolean> REDACT_KEYS = Setting.flag(
            "evenkeel.eventLog.redactKeys",
            false,
            "Whether event logs contain a hash of each hot key instead of the key.");

    public static final Setting<Integer> QUEUE_CAPACITY = Setting.integer(
                    "evenkeel.eventLog.queueCapacity",
                    10_000,
                    1,
                    10_000_000,
                    "Maximum number of events that wait to be written. Further events are dropped, and the"
                            + " log records the loss.")
            .withAliases(
                    Alias.of("spark.scheduler.listenerbus.eventqueue.eventLog.capacity"),
                    Alias.of("spark.scheduler.listenerbus.eventqueue.capacity").givingWay(),
                    Alias.of("spark.scheduler.listenerbus.eventqueue.size").givingWay());

    public static EventLogSettings from(Configuration configuration) {
        return new EventLogSettings(
                configuration.get(ENABLED),
                configuration.get(DIRECTORY),
                configuration.get(COMPRESS) ? codec(configuration) : LogCompression.NONE,
                configuration.get(ROLLING),
                configuration.get(MAX_FILE_SIZE),
                configuration.get(REDACTION),
                configuration.get(REDACT_KEYS),
                configuration.get(QUEUE_CAPACITY));
    }

    /** There is no zstd without native code. */
    private static LogCompression codec(Configuration configuration) {
        return configuration.isSet(CODEC) || NativeCode.isWelcome() ? configuration.get(CODEC) : LogCompression.LZ4;
    }

    private static Path path(String text) {
        try {
            return text.startsWith("file:") ? Path.of(URI.create(text)) : plainPath(text);
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException("not a path", e);
        }
    }

    private static Path plainPath(String text) {
        if (text.isBlank() || text.contains("://")) {
            throw new IllegalArgumentException("not a path of this machine");
        }
        return Path.of(text);
    }
}
