package io.evenkeel.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Java example of a page of the documentation, run as it stands there: its records become members of a class, the rest
 * its main method. An example that has imports gets no others by default. Immutable.
 */
public record PageProgram(String text) {

    private static final Pattern BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    private static final String IMPORTS = """
        import io.evenkeel.dataset.*;
        import io.evenkeel.record.*;
        import java.math.BigDecimal;
        import java.util.*;
        import org.jspecify.annotations.Nullable;
        """;

    /** All examples of a page, such as {@code docs/files.md}. */
    public static List<PageProgram> of(String page) throws IOException {
        Matcher blocks = BLOCK.matcher(Files.readString(Path.of(System.getProperty("evenkeel.root", ""), page)));
        List<PageProgram> found = new ArrayList<>();
        while (blocks.find()) {
            found.add(new PageProgram(blocks.group(1)));
        }
        return found;
    }

    /** With something else in place of what only the reader has, such as a server's address. */
    public PageProgram replacing(String given, String other) {
        if (!text.contains(given)) {
            throw new AssertionError("the example has no " + given);
        }
        return new PageProgram(text.replace(given, other));
    }

    /**
     * Runs it in a process of its own.
     *
     * @param directory where it starts
     * @param imports further imports that it needs
     * @param before what the text around it says was done before
     * @param after statements that look at what it did
     * @return standard output
     */
    public String run(Path directory, String imports, String before, String after)
            throws IOException, InterruptedException {
        StringBuilder ownImports = new StringBuilder();
        StringBuilder members = new StringBuilder();
        StringBuilder main = new StringBuilder(before);
        for (String line : text.split("\n")) {
            StringBuilder target =
                    line.startsWith("import ") ? ownImports : line.startsWith("record ") ? members : main;
            target.append(line).append('\n');
        }
        Path source = Files.writeString(
                directory.resolve("Program.java"),
                (ownImports.isEmpty() ? IMPORTS : ownImports.toString()) + imports + "public class Program {\n"
                        + members + "public static void main(String[] arguments) throws Exception {\n" + main + after
                        + "}\n}\n");
        Path errors = directory.resolve("errors.txt");
        Process process = new ProcessBuilder(
                        QuickJvm.command("-cp", System.getProperty("java.class.path"), source.toString()))
                .directory(directory.toFile())
                .redirectError(errors.toFile())
                .start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new AssertionError(Files.readString(source) + out + Files.readString(errors));
        }
        return out;
    }
}
