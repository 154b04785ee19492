package io.evenkeel.internal.config;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/** Reads lists that several jars have under one name. Stateless. */
public final class ClassPathLines {

    private ClassPathLines() {}

    /** Returns the lines of all files of this name, without blank ones. */
    public static Set<String> of(ClassLoader loader, String name) throws IOException {
        Set<String> lines = new LinkedHashSet<>();
        for (URL file : Collections.list(loader.getResources(name))) {
            try (InputStream in = file.openStream()) {
                new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .forEach(lines::add);
            }
        }
        return lines;
    }
}
