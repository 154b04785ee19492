package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.PlanGraph;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.JobLog;
import io.evenkeel.internal.skew.diagnosis.log.ShuffleLog;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.log.TaskOutcome;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import io.evenkeel.internal.skew.diagnosis.report.Html;
import io.evenkeel.internal.skew.diagnosis.report.PageParts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The Jobs tab: failures, the diagnosis, running tasks, jobs, hot keys and the event timeline. Confined to one thread. */
final class JobsPage {

    private static final int PAGE_SIZE = 50;
    private static final int MAX_FAILURES = 3;
    private static final int MAX_RUNNING_TASKS = 5;
    private static final int MAX_STAGES = 10;
    private static final int MAX_SHUFFLES = 5;

    private record RunningTask(StageLog stage, int row) {

        long millis() {
            return stage.tasks().durationMillis(row);
        }
    }

    private final Html html;
    private final ApplicationLog log;
    private final ApplicationVerdict verdict;
    private final Links links;
    private final Map<Integer, List<StageLog>> attempts;

    private JobsPage(Html html, ApplicationLog log, ApplicationVerdict verdict, Links links) {
        this.html = html;
        this.log = log;
        this.verdict = verdict;
        this.links = links;
        this.attempts = JobState.attempts(log);
    }

    static String of(ShownApplication application, Request request) {
        ApplicationVerdict verdict = application.verdict();
        Links links = application.links();
        boolean isLive = application.entry().isLive();
        return PageFrame.of(
                application,
                "",
                (html, log) -> new JobsPage(html, log, verdict, links).write(request.number("from", 0), isLive));
    }

    private void write(int from, boolean isLive) {
        List<JobLog> jobs = new ArrayList<>(log.jobs());
        jobs.sort(Comparator.comparingInt(JobLog::id).reversed());
        jobs.stream().filter(JobLog::failed).limit(MAX_FAILURES).forEach(this::failure);
        if (!verdict.stages().isEmpty()) {
            html.raw("<p class=\"verdict " + verdict.severity().key() + "\">").text(verdict.headline() + " ");
            Links.write(html, links.tab("report"), "Full diagnosis").raw("</p>\n");
        }
        if (isLive) {
            runningTasks();
        }
        jobs(jobs, from);
        stages();
        Cells.accumulators(html, "h2", log.details().ui().accumulators());
        hotKeys();
        if (!verdict.stages().isEmpty()) {
            html.element("h2", "Event Timeline");
            PageParts.times(html, verdict);
            Chart.activity(log).write(html);
            graphs(html, verdict.graphs(), false);
        }
    }

    private void failure(JobLog job) {
        String title = JobState.of(log, job, attempts).title();
        Failure.of(log, job)
                .write(
                        html,
                        links,
                        heading -> Links.write(heading, links.job(job.id()), "Job " + job.id() + " failed")
                                .text(": " + title),
                        false);
    }

    private void runningTasks() {
        List<RunningTask> running = log.stages().stream()
                .filter(stage -> stage.runningTasks() > 0)
                .flatMap(stage -> IntStream.range(0, stage.tasks().rows())
                        .filter(row -> stage.tasks().outcome(row) == TaskOutcome.RUNNING)
                        .mapToObj(row -> new RunningTask(stage, row)))
                .sorted(Comparator.comparingLong(RunningTask::millis).reversed())
                .limit(MAX_RUNNING_TASKS)
                .toList();
        if (running.isEmpty()) {
            return;
        }
        html.element("h2", "Longest Running Tasks");
        Table table = new Table(
                html,
                Table.text("Stage"),
                Table.number("Task Index"),
                Table.number("Duration"),
                Table.number("Records Read"),
                Table.word("Executor ID"),
                Table.word("Threads"));
        for (RunningTask task : running) {
            StageLog stage = task.stage();
            TaskTable tasks = stage.tasks();
            int index = tasks.index(task.row());
            String executor = log.executors().get(tasks.executor(task.row())).id();
            table.cell(cell -> Links.write(cell, links.stage(stage), StageTable.label(stage) + ": " + stage.name()))
                    .cells(
                            String.valueOf(index),
                            Words.time(task.millis()),
                            Words.count(TaskList.records(tasks, task.row())),
                            executor)
                    .cell(cell -> Links.write(cell, links.thread(executor, stage.id(), index), "Thread Dump"));
        }
        table.end();
    }

    private void jobs(List<JobLog> jobs, int from) {
        html.element("h2", "Jobs (" + jobs.size() + ")");
        if (jobs.isEmpty()) {
            html.element("p", "No job has started.");
            return;
        }
        Table table = new Table(
                html,
                Table.word("Job ID"),
                Table.text("Description"),
                Table.word("Status"),
                Table.word("Submitted"),
                Table.number("Duration"),
                Table.word("Stages: Succeeded/Total"),
                Table.word("Tasks: Succeeded/Total"));
        for (JobLog job : jobs.stream().skip(from).limit(PAGE_SIZE).toList()) {
            JobState state = JobState.of(log, job, attempts);
            int skipped = job.failed() ? 0 : state.count(StageState.SKIPPED);
            table.cells(String.valueOf(job.id()))
                    .cell(cell -> {
                        Links.write(
                                cell, links.job(job.id()), state.title().isEmpty() ? "Job " + job.id() : state.title());
                        if (job.failed()) {
                            cell.element(
                                    "div class=\"error\"", Failure.of(log, job).summary());
                        }
                    })
                    .cell(cell -> Cells.status(cell, status(log, state)))
                    .cells(
                            Cells.time(job.submitted()),
                            Cells.duration(log, job.submitted(), job.ended()),
                            state.count(StageState.COMPLETE) + "/"
                                    + (job.stages().size() - skipped)
                                    + (skipped == 0 ? "" : " (" + skipped + " skipped)"))
                    .cell(cell -> tasks(cell, state));
        }
        table.end();
        Cells.pager(html, links.tab("?"), from, PAGE_SIZE, jobs.size());
    }

    /** Returns the status of a job; one whose end is missing from a finished log is not running. */
    static String status(ApplicationLog log, JobState state) {
        return state.job().ended() == 0 && log.endSeen() ? "incomplete" : state.status();
    }

    static void tasks(Html html, JobState state) {
        // Adaptive execution may have run fewer or more tasks than were planned.
        boolean succeeded = state.job().ended() > 0 && !state.job().failed();
        int total = succeeded ? state.succeeded() : Math.max(state.succeeded(), state.tasks() - state.skipped());
        Cells.progress(html, state.succeeded(), state.active(), state.failed(), total);
    }

    private void stages() {
        List<StageLog> stages = StageTable.sorted(log.stages());
        if (!stages.isEmpty()) {
            html.element("h2", "Stages (" + stages.size() + ")");
            StageTable.write(html, log, verdict, links, stages.subList(0, Math.min(MAX_STAGES, stages.size())));
        }
        if (stages.size() > MAX_STAGES) {
            Links.write(html.raw("<p>"), links.tab("stages"), "All " + stages.size() + " stages")
                    .raw("</p>\n");
        }
    }

    /** Writes the hot keys of the latest shuffles. */
    private void hotKeys() {
        List<StageLog> stages = new ArrayList<>(log.stages());
        Collections.reverse(stages);
        int shown = 0;
        for (StageLog stage : stages) {
            ShuffleLog shuffle = log.shuffleOf(stage.id()).orElse(null);
            if (shuffle != null && !shuffle.hotKeys().isEmpty() && shown < MAX_SHUFFLES) {
                html.raw(shown++ == 0 ? "<h2>Hot Keys</h2>\n" : "").raw("<p>Shuffle write of ");
                Links.write(html, links.stage(stage), "stage " + stage.id() + ": " + stage.name())
                        .raw("</p>\n");
                StagePage.hotKeys(html, stage, shuffle);
            }
        }
    }

    static void graphs(Html html, List<PlanGraph> graphs, boolean isExpanded) {
        for (PlanGraph graph : graphs) {
            String stages = graph.boxes().stream()
                    .limit(8)
                    .map(box -> box.stage().label())
                    .collect(Collectors.joining(", "));
            html.raw(isExpanded ? "<details open>" : "<details>")
                    .element(
                            "summary",
                            "DAG Visualization: " + (graph.title().isEmpty() ? "" : graph.title() + ", ")
                                    + (graph.boxes().size() == 1 ? "stage " : "stages ") + stages
                                    + (graph.boxes().size() > 8 ? ", …" : ""));
            PageParts.graph(html, graph);
            html.raw("</details>\n");
        }
    }
}
