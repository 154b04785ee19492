package io.evenkeel.internal.task;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.straggler.RemoteSlots;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A slot that runs the subtasks of a task on another executor. It is taken back after the current slice if the driver sends a
 * task for it.
 *
 * <p>Slices run one at a time, on any thread. {@link #close} may be called from any thread, and is idempotent.
 */
public final class LentSlot implements RemoteSlots.Slot, SubtaskRun.Parent {

    /** The output of a slice is buffered up to this multiple of its usual limit. */
    private static final int OUTPUT_FACTOR = 4;

    private final ExecutorServices services;
    private final SubtaskMessages.Work work;
    private final SubtaskRun run;
    private @Nullable RecordLayout layout;
    private volatile boolean isClosed;

    @GuardedBy("this")
    private @Nullable Thread running;

    @GuardedBy("this")
    private boolean isReleased;

    private LentSlot(ExecutorServices services, SubtaskMessages.Work work) {
        this.services = services;
        this.work = work;
        this.run = new SubtaskRun(this, services, work.plan());
    }

    /** Occupies an idle slot until it is closed; returns null if there is none. */
    public static @Nullable LentSlot tryOpen(ExecutorServices services, byte[] work) {
        LentSlot slot = new LentSlot(services, (SubtaskMessages.Work) JavaBytes.read(work, services.loader()));
        return services.load().tryBorrow() ? slot : null;
    }

    @Override
    public byte[] run(byte[] slice) {
        enter();
        List<Serializable> outputs = new ArrayList<>();
        boolean isLast;
        try {
            SubtaskMessages.Request request = (SubtaskMessages.Request) JavaBytes.read(slice, services.loader());
            layout = request.layout();
            long[] room = {OUTPUT_FACTOR * work.sliceBytes()};
            run.run(request.slice(), (output, bytes) -> {
                room[0] -= bytes;
                if (room[0] < 0) {
                    throw new IllegalStateException("the output of the slice is too large to be sent");
                }
                outputs.add(SubtaskMessages.encodeOutput(output, services.codecs()));
            });
        } catch (Throwable e) { // the task runs the slice itself, and hits the failure if it is real
            LoggerFactory.getLogger(LentSlot.class).debug("a subtask of {} has failed", work.attempt(), e);
            outputs.clear();
        } finally {
            isLast = leave();
        }
        return JavaBytes.write(new SubtaskMessages.Response(outputs, isLast));
    }

    private synchronized void enter() {
        if (isClosed || isReleased) {
            throw new IllegalStateException("the slot was returned");
        }
        running = Thread.currentThread();
    }

    /** Returns whether the slot is released. */
    private synchronized boolean leave() {
        running = null;
        if (isClosed) {
            boolean unused = Thread.interrupted();
            close();
        } else {
            isReleased = services.load().tryYield();
        }
        return isReleased;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (running != null) {
            running.interrupt();
        } else if (!isReleased) {
            isReleased = true;
            services.load().release();
        }
    }

    @Override
    public TaskAttemptId attempt() {
        return work.attempt();
    }

    /** Stateless functions read no broadcast values. */
    @Override
    public OpenedProgram copyOfProgram() {
        return new OpenedProgram(TaskPayload.ofBytes(work.program()), services.loader(), (id, createdAt) -> {
            throw new IllegalStateException("a subtask reads the broadcast created at " + createdAt);
        });
    }

    @Override
    public long sliceBytes() {
        return work.sliceBytes();
    }

    @Override
    public @Nullable RecordLayout layout() {
        return layout;
    }

    @Override
    public void checkSubtaskCancelled() {
        if (isClosed || Thread.currentThread().isInterrupted()) {
            throw new EngineException(ErrorCode.TASK_CANCELLED, "the subtask was cancelled: its task has ended");
        }
    }
}
