package io.evenkeel.internal.rpc;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The shared secret of one application's processes. It is never printed. Immutable. */
public final class Secret {

    /** The length in bytes of a secret, a nonce and a proof. */
    public static final int BYTES = 32;

    private static final String ALGORITHM = "HmacSHA256";

    private final byte[] bytes;

    /** Wraps a secret that another process created. */
    public Secret(byte[] bytes) {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a secret has " + BYTES + " bytes, not " + bytes.length);
        }
        this.bytes = bytes.clone();
    }

    /** Returns a new, cryptographically random secret. */
    public static Secret random() {
        return new Secret(nonce());
    }

    static byte[] nonce() {
        byte[] nonce = new byte[BYTES];
        new SecureRandom().nextBytes(nonce);
        return nonce;
    }

    /** Returns the bytes, which must only be passed through a private pipe. */
    public byte[] bytes() {
        return bytes.clone();
    }

    /** Returns the HMAC of these parts. */
    byte[] proof(byte[]... said) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(bytes, ALGORITHM));
            for (byte[] part : said) {
                mac.update((byte) part.length);
                mac.update(part);
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("each JVM has " + ALGORITHM, e);
        }
    }

    /** Verifies a proof in constant time. */
    boolean proves(byte[] proof, byte[]... said) {
        return MessageDigest.isEqual(proof, proof(said));
    }

    @Override
    public String toString() {
        return "a secret";
    }
}
