package io.evenkeel.internal.config;

import java.util.List;
import java.util.stream.Stream;

/** The JVM options that Apache Spark's own scripts pass. Stateless. */
public final class SparkJvm {

    private SparkJvm() {}

    /** Returns the options that open the JDK's packages to Spark. */
    public static List<String> opened() {
        return Stream.of(
                        "java.lang",
                        "java.lang.invoke",
                        "java.lang.reflect",
                        "java.io",
                        "java.net",
                        "java.nio",
                        "java.util",
                        "java.util.concurrent",
                        "java.util.concurrent.atomic",
                        "jdk.internal.ref",
                        "sun.nio.ch",
                        "sun.nio.cs",
                        "sun.security.action",
                        "sun.util.calendar")
                .map(name -> "--add-opens=java.base/" + name + "=ALL-UNNAMED")
                .toList();
    }
}
