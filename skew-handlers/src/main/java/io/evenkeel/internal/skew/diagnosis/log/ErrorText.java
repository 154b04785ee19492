package io.evenkeel.internal.skew.diagnosis.log;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of an error message or stack trace, of the JVM or of Python, that a report shows.
 *
 * @param error class and first line of the error that was raised
 * @param rootCause the innermost error; equal to {@code error} if it has no cause
 * @param userFrame the innermost frame outside Spark and common libraries; empty if there is none
 * @param outOfMemory whether any part of the text names a shortage of memory
 */
public record ErrorText(String error, String rootCause, String userFrame, boolean outOfMemory) {

    public static final ErrorText NONE = new ErrorText("", "", "", false);

    /** How much of a stack trace is read. */
    static final int MAX_TEXT = 32_000;

    private static final int MAX_LINE = 300;
    private static final Pattern ABORTED = Pattern.compile(
            "^(?:.*?most recent failure: Lost task \\S+ in stage \\S+(?: \\([^)]*\\))*: |Job aborted due to stage failure: )");
    private static final Pattern PYTHON_FRAME = Pattern.compile("\\s+File \"([^\"]+)\", line (\\d+), in (\\S+)");
    private static final Pattern PYTHON_LIBRARY =
            Pattern.compile("/(?:pyspark|py4j|site-packages|python\\d[\\d.]*)[/.]");
    private static final Pattern JVM_FRAME =
            Pattern.compile("\\s+at (?:\\S*/)?([A-Za-z_$][\\w$.<>]*\\([^)]*:\\d+\\)).*");
    private static final Pattern JVM_LIBRARY = Pattern.compile(
            "javax?\\.|jdk\\.|sun\\.|scala\\.|py4j\\.|org\\.(?:apache|sparkproject|codehaus)\\.|io\\.netty\\.|ai\\.rapids\\."
                    + "|com\\.(?:google|nvidia|databricks|fasterxml|univocity|esotericsoftware|sun)\\."
                    + "|io\\.evenkeel\\.(?!examples)");
    private static final String CAUSED_BY = "Caused by: ";

    /** Parses a message, with or without a stack trace. */
    public static ErrorText of(String text) {
        List<String> lines = text.lines()
                .takeWhile(line -> !line.startsWith("Driver stacktrace"))
                .filter(line -> !line.isBlank())
                .toList();
        if (lines.isEmpty()) {
            return NONE;
        }
        String error = ABORTED.matcher(lines.get(0)).replaceFirst("");
        String root = error;
        String pythonError = "";
        String pythonFrame = "";
        String frame = "";
        boolean wantsFrame = true;
        boolean inTraceback = false;
        for (int i = 1; i < lines.size(); i++) {
            String line = lines.get(i);
            Matcher python = PYTHON_FRAME.matcher(line);
            Matcher jvm = JVM_FRAME.matcher(line);
            if (python.matches()) {
                inTraceback = true;
                if (!PYTHON_LIBRARY.matcher(python.group(1)).find()) {
                    pythonFrame = python.group(1) + ":" + python.group(2) + " in " + python.group(3);
                }
            } else if (inTraceback && !Character.isWhitespace(line.charAt(0))) {
                inTraceback = false;
                pythonError = line;
            } else if (line.startsWith(CAUSED_BY)) {
                // A cause without a message, such as the EOFException of a crashed worker, says less than its wrapper.
                root = line.indexOf(':', CAUSED_BY.length()) < 0
                                && !line.endsWith("Error")
                                && !line.contains("NullPointer")
                        ? root
                        : line.substring(CAUSED_BY.length());
                wantsFrame = true;
            } else if (lines.get(i - 1).endsWith("was called from")) { // the query context of a DataFrame
                frame = line.strip();
                wantsFrame = false;
            } else if (wantsFrame
                    && jvm.matches()
                    && !JVM_LIBRARY.matcher(jvm.group(1)).lookingAt()) {
                frame = jvm.group(1);
                wantsFrame = false;
            }
        }
        boolean memory = MemoryShortage.isNamedIn(error + root + pythonError);
        return pythonError.isEmpty()
                ? new ErrorText(cut(error), cut(root), cut(frame), memory)
                : new ErrorText(cut(pythonError), cut(pythonError), cut(pythonFrame), memory);
    }

    public boolean isEmpty() {
        return error.isEmpty();
    }

    private static String cut(String line) {
        return line.length() <= MAX_LINE ? line.strip() : line.substring(0, MAX_LINE) + "…";
    }
}
