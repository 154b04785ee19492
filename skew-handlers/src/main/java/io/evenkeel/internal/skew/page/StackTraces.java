package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes stack traces, with the frames of the user's code highlighted. Stateless. */
final class StackTraces {

    /** A frame may begin with a class loader and a module. */
    private static final Pattern FRAME = Pattern.compile("\\s*at (?:[\\w.@-]*/){0,2}(\\S+)\\(.*\\)\\s*");

    private static final Pattern LIBRARY = Pattern.compile(
            "(javax?|jdk|sun|com\\.sun|scala|kotlin|py4j|org\\.apache\\.spark|io\\.evenkeel(?!\\.examples))\\.|.*\\$\\$Lambda");

    private StackTraces() {}

    static boolean isUserFrame(String line) {
        Matcher frame = FRAME.matcher(line);
        return frame.matches() && !LIBRARY.matcher(frame.group(1)).lookingAt();
    }

    static void write(Html html, List<String> lines) {
        html.raw("<pre class=\"trace\" tabindex=\"0\">");
        for (String line : lines) {
            String style = isUserFrame(line) ? "user" : FRAME.matcher(line).matches() ? "soft" : "message";
            html.raw("<span class=\"" + style + "\">")
                    .text(line.replace("\t", "    "))
                    .raw("</span>\n");
        }
        html.raw("</pre>\n");
    }
}
