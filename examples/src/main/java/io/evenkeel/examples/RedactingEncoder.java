package io.evenkeel.examples;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Layout;
import io.evenkeel.internal.error.Credentials;
import java.nio.charset.Charset;

/** Logback's pattern encoder, with the credentials in URLs redacted in messages and stack traces. Thread-safe once started. */
public final class RedactingEncoder extends PatternLayoutEncoder {

    /** For Logback. */
    public RedactingEncoder() {}

    /** Replaces {@link #start}, whose parsing of the pattern takes 20 ms that most programs do not need. */
    void startLazily() {
        started = true;
    }

    @Override
    public synchronized Layout<ILoggingEvent> getLayout() {
        if (layout == null && started) {
            start();
        }
        return layout;
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        Charset charset = getCharset();
        return Credentials.redact(getLayout().doLayout(event))
                .getBytes(charset == null ? Charset.defaultCharset() : charset);
    }
}
