package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.skew.diagnosis.judge.Timeline;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.replay.TimePart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Shows the parts of an application's wall time as one bar, in text and in HTML. Stateless. */
final class TimeBar {

    /** The character of each part in text, in the order of the parts. */
    private static final String SYMBOLS = ".d_e#rntixgfs";

    private TimeBar() {}

    /** Returns the bar and its legend. */
    @SuppressWarnings("EnumOrdinal") // the symbols are in the order of the parts
    static List<String> text(Timeline timeline, int width) {
        StringBuilder bar = new StringBuilder();
        TextTable legend = new TextTable(1);
        long sum = 0;
        for (TimePart part : shown(timeline)) {
            long millis = timeline.millis(part);
            sum += millis;
            String symbol = String.valueOf(SYMBOLS.charAt(part.ordinal()));
            bar.append(symbol.repeat((int) Math.max(
                    0, Math.min(width, Math.round((double) sum * width / timeline.millis())) - bar.length())));
            legend.row(symbol + " " + part.label(), Words.time(millis), share(timeline, part));
        }
        List<String> lines = new ArrayList<>(List.of("[" + bar + "] " + Words.time(timeline.millis())));
        lines.addAll(legend.lines(" "));
        return lines;
    }

    static void html(Html html, Timeline timeline) {
        html.element("h3", "Where the time went (" + Words.time(timeline.millis()) + ")");
        html.raw(
                "<div class=\"parts\" role=\"img\" aria-label=\"Parts of the duration; the list below has the numbers\">");
        for (TimePart part : shown(timeline)) {
            html.raw("<span class=\"part-" + part.key() + "\" style=\"flex-grow:" + timeline.millis(part)
                    + "\" title=\"" + part.label() + "\"></span>");
        }
        html.raw("</div>\n<ul class=\"legend\">\n");
        for (TimePart part : shown(timeline)) {
            html.raw("<li><span class=\"part-" + part.key() + "\"></span>")
                    .text(part.label() + " " + Words.time(timeline.millis(part)) + " (" + share(timeline, part) + ")")
                    .raw("</li>\n");
        }
        html.raw("</ul>\n");
    }

    private static List<TimePart> shown(Timeline timeline) {
        return Arrays.stream(TimePart.values())
                .filter(part -> timeline.millis(part) > 0)
                .toList();
    }

    private static String share(Timeline timeline, TimePart part) {
        return Words.percent((double) timeline.millis(part) / timeline.millis());
    }
}
