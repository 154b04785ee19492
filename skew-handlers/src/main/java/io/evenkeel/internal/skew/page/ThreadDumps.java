package io.evenkeel.internal.skew.page;

import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.event.ThreadDump;
import io.evenkeel.internal.event.ThreadSnapshot;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.util.Comparator;
import java.util.List;
import tools.jackson.core.JsonGenerator;

/** The thread dump of an executor, as a page and in the JSON of Spark's REST API. Stateless. */
final class ThreadDumps {

    private ThreadDumps() {}

    static String page(ShownApplication application, String executor) {
        ThreadDump dump = application.threadDump(executor);
        String address = application.links().threads(executor);
        return PageFrame.snapshot(application, "executors", html -> {
            html.element(
                    "h2",
                    "Thread Dump for " + (executor.equals(ThreadDump.DRIVER) ? "the Driver" : "Executor " + executor));
            if (!dump.problem().isEmpty()) {
                html.element("p class=\"verdict\"", dump.problem());
                return;
            }
            html.raw("<p>").text("Taken at " + Cells.time(System.currentTimeMillis()) + " · ");
            Links.write(html, address, "Take another").raw("</p>\n");
            sorted(dump).forEach(thread -> thread(html, thread));
        });
    }

    /** Returns the threads of tasks first. */
    private static List<ThreadSnapshot> sorted(ThreadDump dump) {
        return dump.threads().stream()
                .sorted(Comparator.comparing((ThreadSnapshot thread) -> thread.task() == null)
                        .thenComparing(ThreadSnapshot::name))
                .toList();
    }

    private static void thread(Html html, ThreadSnapshot thread) {
        TaskAttemptId task = thread.task();
        html.raw(
                task == null
                        ? "<details class=\"thread\">"
                        : "<details class=\"thread\" open id=\""
                                + Links.threadAnchor(
                                        task.stage().value(), task.partition().value()) + "\">");
        html.raw("<summary>")
                .text(name(thread))
                .raw(" <span class=\"soft\">")
                .text(thread.state() + ", thread " + thread.id())
                .raw("</span></summary>\n<dl>");
        Failure.fact(
                html,
                "Waiting for",
                thread.lock() + (thread.lockOwner() < 0 ? "" : ", held by thread " + thread.lockOwner()));
        Failure.fact(html, "Holding locks", String.join(", ", thread.heldLocks()));
        html.raw("</dl>\n");
        StackTraces.write(
                html, thread.frames().stream().map(frame -> "at " + frame).toList());
        html.raw("</details>\n");
    }

    private static String name(ThreadSnapshot thread) {
        TaskAttemptId task = thread.task();
        return task == null
                ? thread.name()
                : "Task " + task.partition().value() + "." + task.attempt().value() + " in stage "
                        + task.stage().value() + "." + task.stageAttempt().value() + " (" + thread.name() + ")";
    }

    static Answer json(ShownApplication application, String executor) {
        boolean isKnown = executor.equals(ThreadDump.DRIVER)
                || application.look(log ->
                        log.executors().stream().anyMatch(each -> each.id().equals(executor)));
        if (!isKnown) {
            return Answer.notFound("unknown executor: " + executor);
        }
        ThreadDump dump = application.threadDump(executor);
        if (!dump.problem().isEmpty()) {
            return Answer.refusal(503, dump.problem());
        }
        return RestInterface.json(json -> {
            json.writeStartArray();
            sorted(dump).forEach(thread -> thread(json, thread));
            json.writeEndArray();
        });
    }

    private static void thread(JsonGenerator json, ThreadSnapshot thread) {
        json.writeStartObject();
        json.writeNumberProperty("threadId", thread.id());
        json.writeStringProperty("threadName", name(thread));
        json.writeStringProperty("threadState", thread.state().name());
        json.writeObjectPropertyStart("stackTrace");
        json.writeArrayPropertyStart("elems");
        thread.frames().forEach(frame -> json.writeString(frame + "\n"));
        json.writeEndArray();
        json.writeEndObject();
        if (thread.lockOwner() >= 0) {
            json.writeNumberProperty("blockedByThreadId", thread.lockOwner());
        }
        json.writeStringProperty("blockedByLock", thread.lock());
        json.writeArrayPropertyStart("holdingLocks");
        thread.heldLocks().forEach(json::writeString);
        json.writeEndArray();
        json.writeEndObject();
    }
}
