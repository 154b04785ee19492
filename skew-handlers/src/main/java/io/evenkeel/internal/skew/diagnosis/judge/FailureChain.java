package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.ErrorText;
import io.evenkeel.internal.skew.diagnosis.log.ExecutorLog;
import io.evenkeel.internal.skew.diagnosis.log.FailedTask;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Traces a failure back to its root cause: a fetch fails because an executor was lost, and that because of its memory. */
final class FailureChain {

    private static final Pattern CANCELLED = Pattern.compile(
            "JOB_CANCELLED|Job \\d+ (?:was )?cancelled|cancelled because|SparkContext (?:was|has been) shut ?down");
    private static final Pattern RELEASED = Pattern.compile("(?i)killed by driver|idle|decommission");
    private static final Pattern PACKAGE = Pattern.compile("^(?:[a-z0-9_]+\\.)+(?=[A-Z])");
    private static final int MAX_HEADLINE_ERROR = 160;
    private static final int MIN_HEADLINE_ERROR = 50;

    private final ApplicationLog application;
    private final List<JudgedStage> stages;
    private final Optional<JudgedStage> stage;
    private final ErrorText reported;
    private final long since;
    private final Deque<String> chain = new ArrayDeque<>();

    private ErrorText root;
    private Failure.Cause cause;

    /**
     * Prepares one explanation.
     *
     * @param stage that was aborted; empty if the failure is the driver's
     * @param reported the error of the job or query
     * @param since when the job or query started
     */
    FailureChain(
            ApplicationLog application,
            List<JudgedStage> stages,
            Optional<JudgedStage> stage,
            ErrorText reported,
            long since) {
        this.application = application;
        this.stages = stages;
        this.stage = stage;
        this.reported = reported;
        this.since = since;
        this.root = reported;
        this.cause = causeOf(reported);
    }

    static boolean isCancellation(ErrorText error) {
        return CANCELLED.matcher(error.error()).find();
    }

    /** Returns the failure of a subject such as {@code Job 3}. */
    Failure explain(String subject, Outcome assumed) {
        Optional<FailedTask> task = stage.flatMap(FailureChain::fatalTask);
        boolean stopped = assumed == Outcome.KILLED || cause == Failure.Cause.CANCELLED;
        // Failed tasks explain an abort. They explain a stop only if they could have brought the driver down.
        task = task.filter(found -> found.outOfMemory() || (!stopped && cause != Failure.Cause.RESULT_TOO_LARGE));
        boolean killed = stopped && task.isEmpty();
        String where =
                stage.map(found -> " in stage " + found.verdict().label()).orElse(killed ? "" : " on the driver");
        String what = subject + (killed ? " was killed" : " failed") + where;
        if (task.isPresent()) {
            chain.add(what);
            addTask(stage.orElseThrow(), task.get());
        } else {
            cause = killed ? Failure.Cause.CANCELLED : cause;
            chain.add(what + (reported.isEmpty() ? "" : ": " + reported.error()));
            addCause(reported);
        }
        if (cause == Failure.Cause.FETCH_FAILURE || cause == Failure.Cause.EXECUTOR_LOST) {
            addLostExecutor();
        }
        boolean byData = cause == Failure.Cause.OUT_OF_MEMORY || cause == Failure.Cause.EXECUTOR_LOST;
        FailedData data = task.isPresent() && byData
                ? FailedData.of(application, stage.orElseThrow().facts(), task.get())
                : otherwise();
        String frame = root.userFrame().isEmpty() ? reported.userFrame() : root.userFrame();
        String headline = what
                + stage.map(found -> Headline.inParentheses(found.verdict().subject()))
                        .orElse("") + ": " + describe(frame)
                + (data.skewed().orElse(false) ? ", caused by data skew" : "")
                + (assumed == Outcome.CONTINUED_AFTER_FAILURE ? "; the application continued" : "");
        return new Failure(
                killed ? Outcome.KILLED : assumed == Outcome.KILLED ? Outcome.FAILED : assumed,
                cause,
                headline + ".",
                stage.map(found -> List.of(found.verdict().stageId())).orElse(List.of()),
                root.rootCause(),
                frame,
                List.copyOf(chain),
                data.skewed(),
                data.evidence());
    }

    private FailedData otherwise() {
        Optional<JudgedStage> skewed = stage.filter(found -> found.verdict().stageClass() == StageClass.DATA_SKEW);
        if (skewed.isPresent() && cause == Failure.Cause.CANCELLED) {
            return new FailedData(
                    Optional.empty(),
                    "the stage was skewed: " + skewed.get().verdict().explanation());
        }
        boolean unrelated =
                skewed.isEmpty() && (cause == Failure.Cause.EXCEPTION || cause == Failure.Cause.RESULT_TOO_LARGE);
        return unrelated
                ? new FailedData(Optional.of(false), "there is no evidence of data skew")
                : new FailedData(Optional.empty(), "");
    }

    private String describe(String frame) {
        String error = shorten(root.rootCause());
        String text = switch (cause) {
            case OUT_OF_MEMORY -> "out of memory (" + error + ")";
            case EXECUTOR_LOST -> "an executor was lost (" + error + ")";
            case FETCH_FAILURE -> "a shuffle fetch failed (" + error + ")";
            case UNKNOWN -> "the log has no error";
            case RESULT_TOO_LARGE, EXCEPTION, CANCELLED -> error;
        };
        return text + (frame.isEmpty() ? "" : " at " + Words.fileName(frame));
    }

    /** Returns an error without its package and SQLSTATE. A long one is cut after a sentence, or else after a word. */
    private static String shorten(String error) {
        String text = PACKAGE.matcher(error)
                .replaceFirst("")
                .replaceFirst("\\s+SQLSTATE: \\w{5}$", "")
                .replaceFirst("\\.$", "");
        if (text.length() <= MAX_HEADLINE_ERROR) {
            return text;
        }
        int sentence = text.lastIndexOf(". ", MAX_HEADLINE_ERROR);
        int word = text.lastIndexOf(' ', MAX_HEADLINE_ERROR);
        return sentence >= MIN_HEADLINE_ERROR
                ? text.substring(0, sentence)
                : text.substring(0, word >= MAX_HEADLINE_ERROR / 2 ? word : MAX_HEADLINE_ERROR) + "…";
    }

    /** Returns the last attempt of the partition that failed most often. */
    static Optional<FailedTask> fatalTask(JudgedStage stage) {
        return stage.facts().stage().failures().stream()
                .filter(task -> !task.problem().startsWith("Resubmitted"))
                .reduce((one, other) ->
                        other.attempt() > one.attempt() || (other.outOfMemory() && !one.outOfMemory()) ? other : one);
    }

    private void addTask(JudgedStage failed, FailedTask task) {
        long attempts = failed.facts().stage().failures().stream()
                .filter(each -> each.index() == task.index())
                .count();
        chain.addFirst("task " + task.index() + " of stage " + failed.verdict().label() + " failed"
                + (attempts > 1 ? " " + attempts + " times" : "") + ": "
                + task.error().error());
        root = task.error();
        cause = task.outOfMemory() ? Failure.Cause.OUT_OF_MEMORY : causeOf(root);
        addCause(root);
    }

    private void addCause(ErrorText error) {
        if (!error.rootCause().equals(error.error())) {
            chain.addFirst(error.rootCause());
        }
    }

    private void addLostExecutor() {
        long until = stage.map(found -> found.load().end()).orElse(Long.MAX_VALUE);
        List<ExecutorLog> lost = application.executors().stream()
                .filter(executor ->
                        executor.removed() > 0 && executor.removed() >= since && executor.removed() - until < 1_000)
                .filter(executor -> !RELEASED.matcher(executor.removedReason()).find())
                .toList();
        if (lost.isEmpty()) {
            return;
        }
        ExecutorLog first = lost.stream()
                .filter(executor -> ErrorText.of(executor.removedReason()).outOfMemory())
                .findFirst()
                .orElse(lost.get(0));
        ErrorText reason = ErrorText.of(first.removedReason());
        chain.addFirst("executor " + first.id()
                + (lost.size() > 1 ? " and " + (lost.size() - 1) + " more were" : " was") + " lost: " + reason.error());
        root = reason.isEmpty() ? root : reason;
        cause = reason.outOfMemory() ? Failure.Cause.OUT_OF_MEMORY : Failure.Cause.EXECUTOR_LOST;
        for (JudgedStage earlier : stages) {
            Optional<FailedTask> died = earlier.facts().stage().failures().stream()
                    .filter(FailedTask::outOfMemory)
                    .findFirst();
            if (earlier.load().end() >= since && earlier.load().start() <= until && died.isPresent()) {
                addTask(earlier, died.get());
                return;
            }
        }
    }

    private static Failure.Cause causeOf(ErrorText error) {
        String text = error.error();
        if (error.isEmpty()) {
            return Failure.Cause.UNKNOWN;
        }
        if (error.outOfMemory()) {
            return Failure.Cause.OUT_OF_MEMORY;
        }
        if (isCancellation(error)) {
            return Failure.Cause.CANCELLED;
        }
        if (text.contains("FetchFailed") || text.contains("SHUFFLE_OUTPUT_LOST")) {
            return Failure.Cause.FETCH_FAILURE;
        }
        if (text.contains("ExecutorLostFailure") || text.contains("EXECUTOR_LOST")) {
            return Failure.Cause.EXECUTOR_LOST;
        }
        return text.contains("maxResultSize") || text.contains("RESULT_TOO_LARGE")
                ? Failure.Cause.RESULT_TOO_LARGE
                : Failure.Cause.EXCEPTION;
    }
}
