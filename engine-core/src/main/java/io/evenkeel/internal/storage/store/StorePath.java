package io.evenkeel.internal.storage.store;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A path of a store that is not the local disk: {@code s3a://bucket/directory/file}. Characters stand for themselves in the
 * text of such a path, as they do with Hadoop; nothing is escaped. Immutable.
 */
public record StorePath(URI uri) implements FilePath {

    static StorePath parse(String text) {
        int colon = text.indexOf(':');
        boolean hasAuthority = text.startsWith("//", colon + 1);
        int path = hasAuthority ? text.indexOf('/', colon + 3) : colon + 1;
        String authority = hasAuthority ? text.substring(colon + 3, path < 0 ? text.length() : path) : "";
        if (authority.substring(0, Math.max(0, authority.indexOf('@'))).contains(":")) {
            // Without the path, which would show the password.
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "a path that begins with " + text.substring(0, colon)
                            + ":// contains a user and a password; move them to settings, which are redacted");
        }
        String scheme = text.substring(0, colon);
        // Hadoop resolves "." and "..", so paths that name the same file must be equal here too.
        URI uri = of(scheme, authority, path < 0 ? "/" : text.substring(path)).uri;
        return of(scheme, authority, uri.normalize().getPath());
    }

    private static StorePath of(String scheme, @Nullable String authority, String path) {
        String plain = path.replaceAll("/{2,}", "/");
        boolean endsOpen = plain.length() > 1 && plain.endsWith("/");
        try {
            return new StorePath(new URI(
                    scheme,
                    authority == null || authority.isEmpty() ? null : authority,
                    endsOpen ? plain.substring(0, plain.length() - 1) : plain,
                    null,
                    null));
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(e.getReason(), e);
        }
    }

    @Override
    public String name() {
        return uri.getPath().substring(uri.getPath().lastIndexOf('/') + 1);
    }

    @Override
    public Optional<FilePath> parent() {
        String path = uri.getPath();
        return path.equals("/")
                ? Optional.empty()
                : Optional.of(of(uri.getScheme(), uri.getAuthority(), path.substring(0, path.lastIndexOf('/') + 1)));
    }

    @Override
    public StorePath resolve(String below) {
        return below.isEmpty() ? this : of(uri.getScheme(), uri.getAuthority(), uri.getPath() + "/" + below);
    }

    /** Returns whether it is below a directory. Schemes are ignored, because two may name the same store. */
    public boolean isBelow(StorePath directory) {
        String above = directory.uri.getPath();
        return Objects.equals(uri.getAuthority(), directory.uri.getAuthority())
                && uri.getPath().startsWith(above.endsWith("/") ? above : above + "/");
    }

    @Override
    public RemoteStore store() {
        return RemoteStores.of(this);
    }

    @Override
    public int compareTo(FilePath other) {
        return other instanceof StorePath ? toString().compareTo(other.toString()) : 1;
    }

    /** Returns the path as users write it. */
    @Override
    public String toString() {
        return uri.getScheme() + "://" + Objects.requireNonNullElse(uri.getAuthority(), "") + uri.getPath();
    }
}
