package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.PlanGraph;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import java.util.List;

/** A small page with a verdict, bars and sentences, in the style of the report. Stateless. */
public final class PageParts {

    /**
     * A bar of which a part is certain.
     *
     * @param low the certain part, from 0 to 1
     * @param high all of it
     */
    public record Bar(String name, double low, double high, String words) {}

    private PageParts() {}

    /** Returns the style sheet of all pages. */
    public static String style() {
        return HtmlReport.resource("report.css");
    }

    /** Draws the stage timeline of an application and the utilization of its executors. */
    public static void times(Html html, ApplicationVerdict application) {
        Charts.timeline(html, application);
        ExecutorCharts.busy(html, application);
    }

    /** Draws the stages of a query or job as boxes. */
    public static void graph(Html html, PlanGraph graph) {
        GraphChart.draw(html, graph);
    }

    /** Writes the verdict on a stage, with its charts. */
    public static void finding(Html html, StageVerdict stage) {
        HtmlReport.finding(html, stage);
    }

    /** Draws bars, such as those of hot keys. */
    public static void bars(Html html, String label, List<Bar> bars) {
        Charts.bars(html, label, bars);
    }

    /** Returns the page. */
    public static String page(String title, String verdict, List<Bar> bars, List<String> sentences) {
        Html html = new Html();
        HtmlReport.head(html, title);
        html.element("h1", title).element("p class=\"verdict\"", verdict);
        if (!bars.isEmpty()) {
            html.element("h3", "Keys with most rows");
            Charts.bars(html, "The " + Words.plural(bars.size(), "key") + " with most rows", bars);
        }
        html.raw("<ul>\n");
        sentences.forEach(sentence -> html.element("li", sentence));
        html.raw("</ul>\n</main>\n</body>\n</html>\n");
        return html.toString();
    }
}
