package io.evenkeel.internal.storage.store;

import java.io.IOException;
import java.io.OutputStream;

/**
 * A file that is being written to a store. Confined to one thread. Its creator closes it, and then obtains its ticket.
 */
public abstract class NewFile extends OutputStream {

    /** Returns the handle that publishes the file, which must be closed. */
    public abstract PendingFile pending();

    /** Removes what was written; closed or not. */
    public abstract void discard() throws IOException;
}
