package io.evenkeel.internal.skew.page;

import java.nio.charset.StandardCharsets;

/**
 * An HTTP response.
 *
 * @param status of HTTP
 * @param type of the content
 * @param isAlone whether the page brings its own style, and declares its own content security policy
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Answer(int status, String type, byte[] body, boolean isAlone) {

    static Answer page(String html) {
        return new Answer(200, "text/html; charset=utf-8", html.getBytes(StandardCharsets.UTF_8), false);
    }

    static Answer pageAlone(String html) {
        return new Answer(200, "text/html; charset=utf-8", html.getBytes(StandardCharsets.UTF_8), true);
    }

    static Answer json(byte[] json) {
        return new Answer(200, "application/json", json, false);
    }

    static Answer file(String type, byte[] content) {
        return new Answer(200, type, content, false);
    }

    /** Returns a plain-text error response. */
    static Answer refusal(int status, String reason) {
        return new Answer(status, "text/plain; charset=utf-8", reason.getBytes(StandardCharsets.UTF_8), false);
    }

    static Answer notFound(String what) {
        return refusal(404, what);
    }
}
