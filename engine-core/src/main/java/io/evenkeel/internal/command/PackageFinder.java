package io.evenkeel.internal.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds libraries in Maven repositories. A service: listed under {@code META-INF/services}, with a public constructor
 * without parameters, by the one module that has the libraries for it.
 */
public interface PackageFinder {

    /**
     * Returns the jars of the packages and their transitive dependencies in class path order, fetching missing ones.
     *
     * @param packages {@code group:artifact:version}
     * @param excluded {@code group:artifact} of artifacts to exclude, with the dependencies that only they need; a star
     *     is a wildcard
     * @param repositories URLs to search after those in Maven's settings
     * @param progress receives a message for each download
     * @throws IllegalArgumentException if an argument does not have the syntax above
     * @throws IOException if an artifact can't be found or fetched; the message names it and the location
     */
    List<Path> find(List<String> packages, List<String> excluded, List<String> repositories, Consumer<String> progress)
            throws IOException;
}
