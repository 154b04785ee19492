package io.evenkeel.internal.shuffle.hash;

import io.evenkeel.internal.shuffle.FileFamily;
import java.io.IOException;
import java.nio.file.Path;

/** The data files that a map task writes to, one for each reducer. Confined to the task's thread. */
interface DataFiles {

    FileFamily family();

    /** Returns the path of the output's index file, next to the data. */
    Path index();

    /** Returns the length of a reducer's file before the task writes to it; 0 if it does not exist. */
    long start(int reducer);

    /**
     * Reports that the output is committed and readable.
     *
     * @param lengths the length of each reducer's file; 0 for a reducer that received no rows
     */
    void committed(long[] lengths);

    /**
     * Reports that the attempt ended without an output.
     *
     * @param isClean whether none of its bytes remain in the files
     * @throws IOException if unused files could not be deleted
     */
    void aborted(boolean isClean) throws IOException;
}
