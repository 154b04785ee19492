package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The addresses of an application's pages. Immutable. */
record Links(String applicationId) {

    /** Returns the address of a tab; the empty one is the Jobs tab. */
    String tab(String tab) {
        return "/applications/" + encoded(applicationId) + "/" + tab;
    }

    String job(int id) {
        return tab("jobs/" + id);
    }

    String stage(StageLog stage) {
        return tab("stages/" + stage.id() + "/" + stage.attempt());
    }

    String threads(String executor) {
        return tab("executors/" + encoded(executor) + "/threads");
    }

    /** Returns the address of a task's thread within the dump of its executor. */
    String thread(String executor, int stage, int partition) {
        return threads(executor) + "#" + threadAnchor(stage, partition);
    }

    static String threadAnchor(int stage, int partition) {
        return "task-" + stage + "-" + partition;
    }

    static Html write(Html html, String address, String text) {
        return html.raw("<a href=\"").text(address).raw("\">").text(text).raw("</a>");
    }

    private static String encoded(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
