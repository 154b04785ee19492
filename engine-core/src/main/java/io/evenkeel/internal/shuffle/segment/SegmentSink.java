package io.evenkeel.internal.shuffle.segment;

import io.evenkeel.internal.shuffle.format.FileAppender;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The destination of chunks that do not fit in memory. Confined to the attempt's thread. */
public interface SegmentSink {

    /**
     * Returns the data file, to which chunks of all reducers may be appended at their final position as soon as they
     * are encoded; null if each reducer has its own file. Callers flush it before they call the other methods.
     */
    @Nullable
    FileAppender dataFile() throws IOException;

    /** Returns the appender for a reducer's next chunks, valid until {@link #end}. */
    FileAppender begin(int reducer) throws IOException;

    /** Ends the current reducer's run of chunks. */
    void end() throws IOException;
}
