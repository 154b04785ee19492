package io.evenkeel.internal.storage.hadoop;

import io.evenkeel.internal.error.Interrupts;
import io.evenkeel.internal.storage.store.Backoff;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.regex.Pattern;
import javax.security.sasl.SaslException;
import org.apache.hadoop.fs.PathIOException;
import org.apache.hadoop.security.AccessControlException;
import org.jspecify.annotations.Nullable;

/** Translates Hadoop's exceptions to those that the engine expects from the local disk. Stateless. */
final class Failures {

    private static final Pattern AUTHENTICATION = Pattern.compile(
            "^(Client cannot authenticate|SIMPLE authentication is not enabled|Authentication required)");

    private static final String BAD_REQUEST = "org.apache.hadoop.fs.s3a.AWSBadRequestException";
    private static final int MAX_ATTEMPTS = 10;
    private static final int BACKOFF_MILLIS = 20;

    private Failures() {}

    /** Runs a call and translates its exceptions. */
    static <T> T translated(Object path, Interrupts.Call<T, IOException> call) throws IOException {
        try {
            return Interrupts.aside(call);
        } catch (IOException e) {
            throw translated(path, e);
        }
    }

    /**
     * Runs an idempotent call with retries, and translates its exceptions. S3A does not retry status 400, which some
     * servers return if a file is being written to the directory that they list.
     */
    static <T> T retried(Object path, Interrupts.Call<T, IOException> call) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return translated(path, call);
            } catch (IOException e) {
                if (attempt == MAX_ATTEMPTS || !e.getClass().getName().equals(BAD_REQUEST)) {
                    throw e;
                }
                Backoff.sleep(attempt * BACKOFF_MILLIS);
            }
        }
    }

    private static IOException translated(Object path, IOException failure) {
        if (failure instanceof FileSystemException && !(failure instanceof AccessDeniedException)) {
            return failure;
        }
        FileSystemException known;
        Throwable rejected = authenticationFailure(failure);
        if (rejected != null) {
            known = new FileSystemException(
                    path.toString(),
                    null,
                    "Kerberos authentication failed (" + firstLine(rejected) + "); check that"
                            + " hadoop.security.authentication is kerberos, and " + KerberosLogin.ADVICE);
        } else if (failure instanceof FileNotFoundException) {
            known = new NoSuchFileException(path.toString());
        } else if (failure instanceof AccessDeniedException || failure instanceof AccessControlException) {
            known = new AccessDeniedException(path.toString(), null, firstLine(failure));
        } else if (failure instanceof PathIOException) {
            known = new FileSystemException(path.toString(), null, firstLine(failure));
        } else {
            return failure;
        }
        known.initCause(failure);
        return known;
    }

    /** Hadoop uses one exception class for failed authentication and for missing permissions. */
    private static @Nullable Throwable authenticationFailure(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SaslException
                    || (cause instanceof AccessControlException
                            && AUTHENTICATION.matcher(firstLine(cause)).find())) {
                return cause;
            }
        }
        return null;
    }

    private static String firstLine(Throwable failure) {
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    }
}
