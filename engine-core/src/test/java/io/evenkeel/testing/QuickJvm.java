package io.evenkeel.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Command lines for JVMs that end before the C2 compiler or a concurrent collector pays off. Stateless. */
public final class QuickJvm {

    /** With the default metaspace size, loading classes causes several full collections. */
    public static final List<String> OPTIONS = List.of(
            "-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m", "-XX:+UseSerialGC", "-XX:MetaspaceSize=256m");

    private QuickJvm() {}

    /** Returns the launcher of this JVM, followed by {@link #OPTIONS} and the arguments. */
    public static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(List.of(arguments));
        return List.copyOf(command);
    }
}
