package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import java.util.List;
import java.util.Optional;

/** Writes what changed between two runs as a page in the style of the report. Stateless. */
public final class ComparisonPage {

    private static final int MAX_BARS = 20;
    private static final int MAX_ROWS = 1_000;
    private static final double ROW = 38;

    private ComparisonPage() {}

    /** Returns the page. */
    public static String of(Comparison comparison) {
        ApplicationVerdict before = comparison.before();
        ApplicationVerdict after = comparison.after();
        Html html = new Html();
        HtmlReport.head(html, "Two runs compared");
        html.element("h1", ComparisonReport.name(before) + ": two runs compared");
        html.element(
                "p class=\"verdict\"",
                Words.time(before.millis()) + " before, " + Words.time(after.millis()) + " after ("
                        + ComparisonReport.change(before.millis(), after.millis()) + ")");
        run(html, "Before", before);
        run(html, "After", after);
        List<Comparison.Pair> ranked = ComparisonReport.ranked(comparison);
        html.element("h3", "Stages that changed most");
        bars(html, ranked.subList(0, Math.min(MAX_BARS, ranked.size())));
        html.element("h3", "All stages").raw("<div class=\"scroll\"><table><thead>");
        html.row(
                "th",
                "stage",
                "class",
                "time before",
                "after",
                "change",
                "longest task before",
                "after",
                "records max/median before",
                "after");
        html.raw("</thead><tbody>\n");
        for (Comparison.Pair pair : ranked.subList(0, Math.min(MAX_ROWS, ranked.size()))) {
            html.row("td", ComparisonReport.row(pair));
        }
        html.raw("</tbody></table></div>\n</main>\n</body>\n</html>\n");
        return html.toString();
    }

    private static void run(Html html, String when, ApplicationVerdict application) {
        html.element("p", when + ": " + application.headline());
        html.element("p class=\"soft\"", application.id() + "  " + application.began() + "  " + application.source());
    }

    private static void bars(Html html, List<Comparison.Pair> pairs) {
        long longest = 1;
        for (Comparison.Pair pair : pairs) {
            longest = Math.max(longest, Math.max(millis(pair.before()), millis(pair.after())));
        }
        Charts.open(
                html,
                pairs.size() * ROW + 4,
                "Time of " + Words.plural(pairs.size(), "stage") + " before and after; the table has the numbers");
        for (int i = 0; i < pairs.size(); i++) {
            double y = i * ROW + 4;
            Charts.label(html, "", 4, y + 19, "start", "Stage " + ComparisonReport.label(pairs.get(i)));
            bar(html, pairs.get(i).before(), "before", y, longest);
            bar(html, pairs.get(i).after(), "after", y + 15, longest);
        }
        html.raw("</svg></div>\n");
    }

    private static void bar(Html html, Optional<StageVerdict> stage, String when, double y, long longest) {
        double width = Math.max(1, Charts.PLOT_WIDTH * millis(stage) / longest);
        String words =
                when + " " + stage.map(found -> Words.time(found.millis())).orElse("not there");
        String style = stage.map(found -> found.stageClass().key()).orElse("none");
        Charts.bar(html, style, Charts.LEFT, y, width, 12, words);
        Charts.label(html, "soft", Charts.LEFT + width + 4, y + 10, "start", words);
    }

    private static long millis(Optional<StageVerdict> stage) {
        return stage.map(StageVerdict::millis).orElse(0L);
    }
}
