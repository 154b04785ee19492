package io.evenkeel.internal.exec.operator;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.AttemptNumber;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.id.StageAttempt;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.stats.TaskCounters;
import io.evenkeel.stats.TaskMetrics;

/** A task that no scheduler runs: says what a test wants and keeps what was counted. */
public final class RecordedTask implements TaskContext {

    /** Shared as on an executor, since each registry generates its own classes for the JIT to compile. */
    private static final CodecRegistry DEFAULT_CODECS = codecsFor(Configuration.empty());

    private final TaskAttemptId attempt;
    private final CodecRegistry codecs;
    private final TaskCounters counters = new TaskCounters();
    private boolean mayCommit = true;
    private boolean cancelled;

    public RecordedTask(int partition, int attempt) {
        this(partition, attempt, DEFAULT_CODECS);
    }

    public RecordedTask(int partition, int attempt, Configuration configuration) {
        this(partition, attempt, codecsFor(configuration));
    }

    private RecordedTask(int partition, int attempt, CodecRegistry codecs) {
        this.codecs = codecs;
        this.attempt = new TaskAttemptId(
                new StageId(3), new StageAttempt(0), new PartitionIndex(partition), new AttemptNumber(attempt));
    }

    private static CodecRegistry codecsFor(Configuration configuration) {
        return new CodecRegistry(RecordedTask.class.getClassLoader(), CodecSettings.from(configuration));
    }

    public RecordedTask denyCommit() {
        mayCommit = false;
        return this;
    }

    public void cancel() {
        cancelled = true;
    }

    public TaskMetrics counted() {
        return counters.snapshot(0);
    }

    @Override
    public TaskAttemptId attempt() {
        return attempt;
    }

    @Override
    public PartitionIndex partition() {
        return attempt.partition();
    }

    @Override
    public TaskCounters counters() {
        return counters;
    }

    @Override
    public CodecRegistry codecs() {
        return codecs;
    }

    @Override
    public void checkCancelled() {
        if (cancelled) {
            throw new EngineException(ErrorCode.TASK_CANCELLED, "cancelled by the test");
        }
    }

    @Override
    public void requireCommit() {
        if (!mayCommit) {
            throw new EngineException(ErrorCode.COMMIT_DENIED, "another attempt was chosen");
        }
    }
}
