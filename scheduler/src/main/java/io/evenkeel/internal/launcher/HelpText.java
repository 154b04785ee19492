package io.evenkeel.internal.launcher;

import io.evenkeel.internal.command.Command;
import io.evenkeel.internal.command.CommandStreams;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The help text of another module's subcommand. Immutable. */
record HelpText(String text) {

    private static final Pattern FLAG = Pattern.compile("(?<![\\w-])--?[a-z][a-z-]*");

    private static final int COLUMNS = 80;

    static HelpText of(Command command) {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(written, false, StandardCharsets.UTF_8)) {
            command.run(
                    List.of(CommandGrammar.HELP),
                    new CommandStreams(InputStream.nullInputStream(), out, out, false, COLUMNS));
        }
        return new HelpText(written.toString(StandardCharsets.UTF_8));
    }

    /** Returns the flags that it names, in alphabetical order. */
    List<String> flags() {
        TreeSet<String> flags = new TreeSet<>();
        Matcher found = FLAG.matcher(text);
        while (found.find()) {
            flags.add(found.group());
        }
        return List.copyOf(flags);
    }
}
