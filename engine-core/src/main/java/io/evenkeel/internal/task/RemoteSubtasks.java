package io.evenkeel.internal.task;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.internal.exec.operator.InputSlice;
import io.evenkeel.internal.straggler.OtherExecutors;
import io.evenkeel.internal.straggler.RemoteSlots;
import io.evenkeel.internal.straggler.SubtaskPool;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Sends the slices of one split to idle slots of other executors.
 *
 * <p>The output of a slice is used only once it has arrived completely. Whatever goes wrong before that, the slice runs on
 * the task's own executor instead. So the loss of a helping executor fails nothing, and an exception of a function is
 * thrown here, with its row.
 *
 * <p>Thread-safe; each worker is confined to its thread.
 */
final class RemoteSubtasks {

    private final SubtaskRun.Parent task;
    private final ExecutorServices services;
    private final byte[] program;
    private final SubtaskPlan plan;
    private final OtherExecutors others;

    /** Whether a slice could not be processed elsewhere, so that further ones probably cannot either. */
    private volatile boolean isPointless;

    RemoteSubtasks(SubtaskRun.Parent task, ExecutorServices services, byte[] program, SubtaskPlan plan) {
        this.task = task;
        this.services = services;
        this.program = program;
        this.plan = plan;
        this.others = services.load().others();
    }

    /** Returns a worker for a slot that is probably idle, or null. */
    SubtaskPool.@Nullable RemoteWorker<InputSlice> reserve() {
        ExecutorId executor = isPointless ? null : others.reserve();
        return executor == null ? null : new Worker(executor);
    }

    private final class Worker implements SubtaskPool.RemoteWorker<InputSlice> {

        private final ExecutorId executor;
        private RemoteSlots.@Nullable Slot slot;
        private boolean isSpent;

        Worker(ExecutorId executor) {
            this.executor = executor;
        }

        @Override
        public boolean open() {
            try {
                SubtaskMessages.Work work = new SubtaskMessages.Work(task.attempt(), program, plan, task.sliceBytes());
                slot = others.slots().borrow(executor, JavaBytes.write(work));
            } catch (Exception | OutOfMemoryError e) {
                note(e);
            }
            isSpent = slot == null;
            return !isSpent;
        }

        @Override
        public boolean isSpent() {
            return isSpent || isPointless;
        }

        @Override
        public void run(InputSlice slice, SubtaskPool.Output output) throws Exception {
            List<Object> outputs = send(slice);
            if (outputs.isEmpty()) {
                isSpent = true;
                task.checkSubtaskCancelled();
                new SubtaskRun(task, services, plan).run(slice, output);
            }
            outputs.forEach(each -> output.emit(each, 0)); // the other executor has limited their size
        }

        /** Returns the outputs of a slice, or none if it must run here. */
        private List<Object> send(InputSlice slice) {
            boolean isOnItsWay = false;
            try {
                byte[] request = JavaBytes.write(
                        new SubtaskMessages.Request(SubtaskMessages.portable(slice, services.codecs()), task.layout()));
                isOnItsWay = true;
                byte[] bytes = Objects.requireNonNull(slot).run(request);
                isOnItsWay = false;
                SubtaskMessages.Response response = (SubtaskMessages.Response) JavaBytes.read(bytes, services.loader());
                isSpent = response.isLast();
                if (response.outputs().isEmpty()) {
                    isPointless = true;
                }
                return response.outputs().stream()
                        .map(each -> SubtaskMessages.decodeOutput(each, services))
                        .toList();
            } catch (Exception e) {
                if (!isOnItsWay) {
                    isPointless = true;
                }
                note(e);
                return List.of();
            }
        }

        private void note(Throwable problem) {
            LoggerFactory.getLogger(RemoteSubtasks.class)
                    .debug("{} cannot run subtasks of {}", executor, task.attempt(), problem);
        }

        @Override
        public void close() {
            others.release(executor, isSpent);
            if (slot != null) {
                slot.close();
            }
        }
    }
}
