package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.JobLog;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The page of one job: its failure, its stages and their DAG. Stateless. */
final class JobPage {

    private JobPage() {}

    /** Returns the page; empty if there is no such job. */
    static Optional<String> of(ShownApplication application, int id) {
        Optional<JobLog> found = application.look(log -> log.job(id));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        ApplicationVerdict verdict = application.verdict();
        Links links = application.links();
        return Optional.of(PageFrame.of(
                application, "", (html, log) -> write(html, log, log.job(id).orElse(found.get()), verdict, links)));
    }

    private static void write(Html html, ApplicationLog log, JobLog job, ApplicationVerdict verdict, Links links) {
        JobState state = JobState.of(log, job, JobState.attempts(log));
        html.element("h2", "Job " + job.id() + ": " + state.title()).raw("<p>");
        Cells.status(html, JobsPage.status(log, state));
        html.text(" Submitted " + Cells.time(job.submitted()) + " · Duration "
                + Cells.duration(log, job.submitted(), job.ended()) + " · Tasks ");
        JobsPage.tasks(html, state);
        html.raw("</p>\n");
        if (job.failed()) {
            Failure.of(log, job).write(html, links, title -> title.text("Job " + job.id() + " failed"), true);
        }
        List<StageLog> stages = StageTable.sorted(log.stages().stream()
                .filter(stage -> job.stages().contains(stage.id()) && JobState.ranFor(stage, job))
                .toList());
        if (!stages.isEmpty()) {
            html.element("h3", "Stages");
            StageTable.write(html, log, verdict, links, stages);
        }
        Set<Integer> ran = stages.stream().map(StageLog::id).collect(Collectors.toSet());
        List<Integer> others =
                job.stages().stream().filter(id -> !ran.contains(id)).sorted().toList();
        if (!others.isEmpty()) {
            html.element("h3", job.ended() > 0 ? "Skipped Stages" : "Pending or Skipped Stages");
            Table table = new Table(html, Table.word("Stage ID"), Table.text("Description"));
            others.forEach(id -> table.cells(
                    String.valueOf(id),
                    log.details().planned(id).map(StageLog::name).orElse("")));
            table.end();
        }
        JobsPage.graphs(
                html,
                verdict.graphs().stream()
                        .filter(graph -> graph.boxes().stream()
                                .anyMatch(box -> ran.contains(box.stage().stageId())))
                        .toList(),
                true);
    }
}
