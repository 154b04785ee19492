package io.evenkeel.internal.skew.page;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code Authorization} header against the configured token. Browsers use basic authentication, which they scope to
 * one port. A cookie would also be sent to the servers of other users on this machine, and a URL would end up in the browser's
 * history. Immutable.
 */
final class AccessToken {

    private final boolean isRequired;
    private final byte[] digest;

    /** @param token empty if none is required */
    AccessToken(String token) {
        this.isRequired = !token.isEmpty();
        this.digest = digest(token);
    }

    /** Returns whether a request with this header may be answered. */
    boolean permits(@Nullable String authorization) {
        return !isRequired
                || (authorization != null && MessageDigest.isEqual(digest, digest(presented(authorization))));
    }

    private static String presented(String authorization) {
        String[] parts = authorization.strip().split(" +", 2);
        if (parts.length == 2 && parts[0].equalsIgnoreCase("Bearer")) {
            // The server decodes headers as Latin-1.
            return new String(parts[1].getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        }
        if (parts.length == 2 && parts[0].equalsIgnoreCase("Basic")) {
            try {
                String pair = new String(Base64.getDecoder().decode(parts[1]), StandardCharsets.UTF_8);
                return pair.substring(pair.indexOf(':') + 1);
            } catch (IllegalArgumentException e) {
                return "";
            }
        }
        return "";
    }

    /** Comparing digests takes the same time for every token. */
    private static byte[] digest(String token) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
