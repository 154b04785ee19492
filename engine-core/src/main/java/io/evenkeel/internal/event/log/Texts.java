package io.evenkeel.internal.event.log;

import io.evenkeel.internal.error.Credentials;

/** Prepares strings for an event log: credentials are redacted, then the length is limited. Stateless. */
final class Texts {

    private static final int MAX_CHARS = 8_000;
    private static final int MAX_TRACE_CHARS = 32_000;

    private Texts() {}

    /** Returns the redacted string, truncated if it is long. */
    static String cut(String text) {
        String redacted = Credentials.redact(text);
        return redacted.length() <= MAX_CHARS ? redacted : redacted.substring(0, MAX_CHARS) + "…";
    }

    /** Returns the redacted stack trace. A long one loses its middle, because the root cause is printed last. */
    static String stackTrace(String trace) {
        String redacted = Credentials.redact(trace);
        int half = MAX_TRACE_CHARS / 2;
        return redacted.length() <= MAX_TRACE_CHARS
                ? redacted
                : redacted.substring(0, half) + "\n\t…\n" + redacted.substring(redacted.length() - half);
    }
}
