package io.evenkeel.internal.storage.hadoop;

import io.evenkeel.testing.QuickJvm;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Command lines for other JVMs. */
final class Jvms {

    private Jvms() {}

    /** Runs a class of the tests. */
    static ProcessBuilder program(Class<?> main, Map<String, String> properties, String... arguments) {
        return command(testClassPath(), main.getName(), properties, List.of(arguments));
    }

    static ProcessBuilder command(
            String classPath, String main, Map<String, String> properties, List<String> arguments) {
        List<String> command = new ArrayList<>(QuickJvm.command());
        properties.forEach((key, value) -> command.add("-D" + key + "=" + value));
        command.addAll(List.of("-cp", classPath, main));
        command.addAll(arguments);
        return new ProcessBuilder(command).redirectErrorStream(true);
    }

    /** The tests need not be on the JVM's own class path. */
    private static String testClassPath() {
        return Jvms.class.getClassLoader() instanceof URLClassLoader loader
                ? Arrays.stream(loader.getURLs()).map(URL::getPath).collect(Collectors.joining(File.pathSeparator))
                : System.getProperty("java.class.path");
    }
}
