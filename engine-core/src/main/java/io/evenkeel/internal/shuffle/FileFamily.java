package io.evenkeel.internal.shuffle;

import java.nio.file.Path;

/**
 * A set of data files, one per reducer and numbered by it, such as {@code shuffle-3-group-0-r17.data}. Immutable.
 *
 * @param directory the directory of the files
 * @param stem the common prefix of their names
 */
public record FileFamily(Path directory, String stem) {

    private static final String ANY_REDUCER = "*";

    /** Returns the file name pattern, in which {@code *} stands for the reducer's number. */
    public String pattern() {
        return stem + "-r" + ANY_REDUCER + ".data";
    }

    /** Returns the file of one reducer. */
    public Path file(int reducer) {
        return directory.resolve(nameOf(pattern(), reducer));
    }

    /** Returns the name of one reducer's file; a name without a wildcard is shared by all reducers. */
    public static String nameOf(String pattern, int reducer) {
        return pattern.replace(ANY_REDUCER, Integer.toString(reducer));
    }
}
