package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.io.IOException;

/** Calls of a table format's library. */
@FunctionalInterface
public interface LibraryCalls<T> {

    T run() throws IOException;

    /** Runs calls, and adds an error code and the table's name to their failures. */
    static <T> T translated(String table, ErrorCode code, LibraryCalls<T> calls) {
        try {
            return calls.run();
        } catch (EngineException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new EngineException(
                    code, table + ": " + (e.getMessage() == null ? Thrown.textOf(e) : e.getMessage()), e);
        }
    }
}
