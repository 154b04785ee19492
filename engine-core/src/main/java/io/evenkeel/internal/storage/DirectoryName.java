package io.evenkeel.internal.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a process's own directory: {@code evenkeel-LABEL-PID-STARTMILLIS-RANDOM}. Immutable.
 *
 * @param text the whole name
 * @param pid the process it belongs to
 * @param startMillis when that process started, since a pid is reused; 0 if unknown
 */
public record DirectoryName(String text, long pid, long startMillis) {

    private static final Pattern FORM = Pattern.compile("evenkeel-[A-Za-z0-9._]+-(\\d{1,18})-(\\d{1,18})-[0-9a-f]{8}");

    /** The system derives start times from a boot time that clock adjustments move a little. */
    private static final long START_TOLERANCE_MILLIS = 2_000;

    /** Returns a new name. Its random part only has to differ from that of other directories of this process. */
    public static DirectoryName ofThisProcess(String label) {
        String random = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        ProcessHandle process = ProcessHandle.current();
        long start = startMillis(process);
        String text = "evenkeel-" + label + "-" + process.pid() + "-" + start + "-" + random;
        return parse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "a label may contain only letters, digits, dots and underscores: '" + label + "'"));
    }

    public static Optional<DirectoryName> parse(String text) {
        Matcher matcher = FORM.matcher(text);
        return matcher.matches()
                ? Optional.of(
                        new DirectoryName(text, Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2))))
                : Optional.empty();
    }

    /**
     * Returns whether the process it belongs to can be seen running. One in another container can't, and may be
     * running.
     */
    public boolean ownerIsSeen() {
        return ProcessHandle.of(pid)
                .filter(process -> process.isAlive() && !isZombie(process))
                .map(process -> {
                    long start = startMillis(process);
                    return start == 0 || startMillis == 0 || Math.abs(start - startMillis) <= START_TOLERANCE_MILLIS;
                })
                .orElse(false);
    }

    /** The JDK counts a process as alive until its parent has waited for it, which some containers never do. */
    private static boolean isZombie(ProcessHandle process) {
        try {
            String status = Files.readString(
                    Path.of("/proc", Long.toString(process.pid()), "stat"), StandardCharsets.ISO_8859_1);
            return status.startsWith(") Z", status.lastIndexOf(')'));
        } catch (IOException e) {
            return false; // not on Linux
        }
    }

    private static long startMillis(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }
}
