package io.evenkeel.internal.scheduler.job;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.exec.result.Answers;
import io.evenkeel.internal.exec.result.ResultBudget;
import io.evenkeel.internal.exec.result.ResultRows;
import io.evenkeel.internal.plan.PlanRunner.ResultHandler;
import io.evenkeel.internal.scheduler.task.SchedulingSettings;
import io.evenkeel.stats.Accumulator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Waits for a job and passes its results to a handler. A job is over only when nothing of it runs any more, so an
 * interrupt or a handler that throws cancels the job, and the wait continues until it ends. Confined to the waiting
 * thread.
 */
public final class JobWait<R> {

    private static final long LOOK_EVERY_MILLIS = 250;

    private final RunningJob job;
    private final ResultHandler<R> results;
    private final CodecRegistry codecs;
    private final Consumer<String> cancel;
    private final Runnable noNews;
    private final ResultBudget budget;
    private @Nullable Throwable handlerFailure;
    private boolean interrupted;

    /**
     * @param cancel cancels the job, with the reason
     * @param noNews asks the driver to check why nothing arrives
     */
    public JobWait(
            RunningJob job, ResultHandler<R> results, CodecRegistry codecs, Consumer<String> cancel, Runnable noNews) {
        this.job = job;
        this.results = results;
        this.codecs = codecs;
        this.cancel = cancel;
        this.noNews = noNews;
        this.budget = ResultBudget.ofAction(job.description());
    }

    /** Returns when the job has succeeded, throws when it has failed. */
    public void join() {
        try {
            while (true) {
                RunningJob.News news = next();
                if (news instanceof RunningJob.Answer answer) {
                    take(answer);
                } else if (news instanceof RunningJob.Counted counted) {
                    counted.accumulators().forEach(Accumulator::settle);
                } else if (news instanceof RunningJob.TooLarge tooLarge) {
                    refuse(tooLarge);
                } else if (news instanceof RunningJob.Failed failed) {
                    throw handlerFailure == null ? failed.failure() : unchecked(handlerFailure);
                } else if (handlerFailure != null) {
                    throw unchecked(handlerFailure);
                } else {
                    return;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private RunningJob.News next() {
        while (true) {
            try {
                RunningJob.News news = job.next(LOOK_EVERY_MILLIS);
                if (news != null) {
                    return news;
                }
                noNews.run();
            } catch (InterruptedException e) {
                interrupted = true;
                cancel.accept("the thread that waited for it was interrupted");
            }
        }
    }

    private void refuse(RunningJob.TooLarge tooLarge) {
        if (handlerFailure == null) {
            handlerFailure = new EngineException(
                    ErrorCode.RESULT_TOO_LARGE,
                    job.description() + " returns at least " + tooLarge.bytes()
                            + " bytes of rows to the driver, but at most "
                            + SchedulingSettings.MAX_RESULT_SIZE.key() + " = " + job.maxResultBytes()
                            + " are allowed. Write the rows to files, read them one partition at a time"
                            + " (toLocalIterator), or raise the setting, and with it --driver-memory.");
            cancel.accept("its result is too large");
        }
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the action returned it, and may return null
    private void take(RunningJob.Answer answer) {
        if (handlerFailure != null) {
            return;
        }
        try {
            Object result = Answers.decode(answer.rows(), codecs);
            if (result instanceof ResultRows<?> rows) {
                budget.expect(rows.decodedBytes());
                budget.allocate(answer.rows().bytes().length);
            }
            results.accept(answer.partition(), (R) result);
        } catch (Throwable e) { // an Error too: the job must have ended when the caller sees the failure
            handlerFailure = e;
            cancel.accept("its result could not be processed: " + Thrown.textOf(e));
        }
    }

    /** Throws an error, or returns the exception to throw: a handler throws no checked exception. */
    private static RuntimeException unchecked(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        return (RuntimeException) failure;
    }
}
