package io.evenkeel.internal.rpc;

import java.io.Serializable;
import java.util.regex.Pattern;

/**
 * The authenticated process at the other end of a connection. Immutable.
 *
 * @param role determines which messages it may send
 * @param name distinguishes it from others of its role
 */
public record Peer(String role, String name) implements Serializable {

    private static final Pattern PART = Pattern.compile("[a-z0-9-]{1,40}");

    /** Rejects a role or name that is not a plain word. */
    public Peer {
        if (!PART.matcher(role).matches() || !PART.matcher(name).matches()) {
            throw new IllegalArgumentException("not the name of a peer");
        }
    }

    static Peer parse(String text) {
        int slash = text.indexOf('/');
        return new Peer(text.substring(0, Math.max(0, slash)), text.substring(slash + 1));
    }

    @Override
    public String toString() {
        return role + "/" + name;
    }
}
