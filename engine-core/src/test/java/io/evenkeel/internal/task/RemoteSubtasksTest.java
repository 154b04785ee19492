package io.evenkeel.internal.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.StageId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.exec.operator.InputSlice;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.RangeSource;
import io.evenkeel.internal.straggler.ExecutorLoad;
import io.evenkeel.internal.straggler.RemoteSlots;
import io.evenkeel.internal.straggler.StragglerSettings;
import io.evenkeel.internal.straggler.SubtaskPool;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulates a split task and the executors that lend it slots, with the real borrower and lender on one thread. A seed decides
 * what happens between any two messages. Rows and accumulator updates must count once, and every slot must come back.
 */
final class RemoteSubtasksTest {

    private static final int SLOTS = 2;
    private static final int LENDERS = 4;
    private static final StragglerSettings SETTINGS = StragglerSettings.from(Configuration.empty());
    private static final SubtaskPlan PLAN = new SubtaskPlan(List.of(1), false, false, false);

    private enum Fault {
        LOST_WHILE_BORROWING,
        LOST_BEFORE_SLICE,
        LOST_AFTER_SLICE,
        FILLED_BEFORE_BORROWING,
        FILLED_DURING_SLICE,
        ATTEMPT_CANCELLED,
        FUNCTION_THROWS
    }

    @TempDir
    private Path directory;

    @Test
    void rowsCountOnceAndSlotsComeBack() throws IOException {
        simulate("RemoteSubtasksTest#rowsCountOnceAndSlotsComeBack", 60);
    }

    @Test
    @Tag("faults")
    void rowsCountOnceAndSlotsComeBackAtLength() throws IOException {
        simulate("RemoteSubtasksTest#rowsCountOnceAndSlotsComeBackAtLength", 3_000);
    }

    private void simulate(String test, int seeds) throws IOException {
        Set<Fault> happened = EnumSet.noneOf(Fault.class);
        try (ReduceScene scene = new ReduceScene(directory, 1 << 20)) {
            Seeds.each(test, seeds, seed -> new Run(scene, new Random(seed), happened).check());
        }
        assertThat(Seeds.isReplay() ? EnumSet.allOf(Fault.class) : happened).containsExactly(Fault.values());
    }

    private static byte[] program(long badRow) {
        LongAccumulator calls = new LongAccumulator(0, "calls");
        MapOperator<Long, Long> negate = new MapOperator<>("map", row -> {
            if (row == badRow) {
                throw new IllegalArgumentException("row " + row);
            }
            calls.add(1);
            return -row;
        });
        return JavaBytes.write(new StageProgram(
                List.of(new Step.SourceStep(new RangeSource(0, 1, 1)), new Step.PipeStep(0, negate)),
                new StageOutput.ToAnswer((rows, context) -> 0)));
    }

    /** One attempt, and the network between it and the lenders. */
    private static final class Run implements RemoteSlots, SubtaskRun.Parent {

        private final Random random;
        private final Set<Fault> happened;
        private final TaskAttemptId attempt;
        private final ExecutorServices own;
        private final Map<ExecutorId, ExecutorServices> lenders = new TreeMap<>();
        private final Map<ExecutorId, Integer> tasks = new TreeMap<>();
        private final long badRow;
        private final byte[] program;
        private final List<Object> rows = new ArrayList<>();
        private long calls;
        private boolean isCancelled;
        private boolean wasAsked;

        Run(ReduceScene scene, Random random, Set<Fault> happened) {
            this.random = random;
            this.happened = happened;
            this.attempt = scene.attempt();
            this.own = scene.executor(new ExecutorId("own"), new ExecutorLoad(SETTINGS, 1, this));
            for (int lender = 0; lender < LENDERS; lender++) {
                ExecutorId id = new ExecutorId("lender" + lender);
                lenders.put(id, scene.executor(id, new ExecutorLoad(SETTINGS, SLOTS)));
            }
            this.badRow = random.nextInt(5) == 0 ? random.nextInt(40) : -1;
            this.program = program(badRow);
        }

        void check() throws Exception {
            RemoteSubtasks remote = new RemoteSubtasks(this, own, program, PLAN);
            List<SubtaskPool.RemoteWorker<InputSlice>> workers = new ArrayList<>();
            long next = 0;
            try {
                for (long end; next < 40; next = end) {
                    end = next + 1 + random.nextInt(6);
                    borrowAnother(remote, workers);
                    int index = random.nextInt(workers.size() + 1);
                    SubtaskPool.Worker<InputSlice> worker =
                            index < workers.size() ? workers.get(index) : new SubtaskRun(this, own, PLAN);
                    worker.run(InputSlice.of(LongStream.range(next, end).boxed().toList()), this::take);
                    if (index < workers.size() && workers.get(index).isSpent()) {
                        workers.remove(index).close();
                    }
                }
                assertThat(badRow).isNegative();
                assertThat(calls).isEqualTo(next);
            } catch (IllegalArgumentException e) {
                happened.add(Fault.FUNCTION_THROWS);
                assertThat(e).hasMessage("row " + badRow);
                assertThat(calls).isEqualTo(badRow);
            } catch (EngineException e) {
                assertThat(isCancelled && e.code() == ErrorCode.TASK_CANCELLED)
                        .as("%s", e)
                        .isTrue();
            } finally {
                workers.forEach(SubtaskPool.RemoteWorker::close);
            }
            assertThat(rows)
                    .isEqualTo(
                            LongStream.range(0, next).map(row -> -row).boxed().toList());
            lenders.forEach((id, lender) -> assertThat(lender.load().idleSlots())
                    .as("idle slots of %s", id)
                    .isEqualTo(SLOTS - tasks.getOrDefault(id, 0)));
        }

        private void borrowAnother(RemoteSubtasks remote, List<SubtaskPool.RemoteWorker<InputSlice>> workers) {
            SubtaskPool.RemoteWorker<InputSlice> worker = remote.reserve();
            if (worker != null && worker.open()) {
                workers.add(worker);
            } else if (worker != null) {
                worker.close();
            }
        }

        private void take(Object output, long bytes) {
            if (output instanceof SubtaskRun.Rows chunk) {
                rows.addAll(chunk.rows());
            } else {
                calls += ((SubtaskRun.End) output)
                        .added().values().stream().mapToLong(Long.class::cast).sum();
            }
        }

        private boolean happens(Fault fault) {
            boolean happens = random.nextInt(fault == Fault.ATTEMPT_CANCELLED ? 40 : 10) == 0;
            if (happens) {
                happened.add(fault);
            }
            return happens;
        }

        /** The driver knows nothing of borrowed slots, and launches a task in each. */
        private void fill(ExecutorId id, ExecutorServices lender) {
            while (tasks.getOrDefault(id, 0) < SLOTS) {
                tasks.merge(id, 1, Integer::sum);
                lender.load().start(new StageId(1));
            }
        }

        @Override
        public int count() {
            return LENDERS * SLOTS;
        }

        /** Only the first question is answered, because the clock decides when the others are asked. */
        @Override
        public CompletableFuture<Map<ExecutorId, Integer>> idle() {
            Map<ExecutorId, Integer> idle = new TreeMap<>();
            lenders.keySet().forEach(id -> idle.put(id, SLOTS));
            boolean isFirst = !wasAsked;
            wasAsked = true;
            return isFirst ? CompletableFuture.completedFuture(idle) : new CompletableFuture<>();
        }

        @Override
        public @Nullable Slot borrow(ExecutorId id, byte[] work) throws IOException {
            ExecutorServices lender = Objects.requireNonNull(lenders.get(id));
            if (happens(Fault.LOST_WHILE_BORROWING)) {
                throw new IOException("lost");
            } else if (happens(Fault.FILLED_BEFORE_BORROWING)) {
                fill(id, lender);
            }
            LentSlot lent = LentSlot.tryOpen(lender, work);
            return lent == null
                    ? null
                    : new Slot() {
                        @Override
                        public byte[] run(byte[] slice) throws Exception {
                            if (happens(Fault.LOST_BEFORE_SLICE)) {
                                lent.close();
                            } else if (happens(Fault.FILLED_DURING_SLICE)) {
                                fill(id, lender);
                            }
                            byte[] answer = lent.run(slice);
                            isCancelled |= happens(Fault.ATTEMPT_CANCELLED);
                            if (isCancelled || happens(Fault.LOST_AFTER_SLICE)) {
                                throw new IOException("no answer");
                            }
                            return answer;
                        }

                        @Override
                        public void close() {
                            lent.close();
                        }
                    };
        }

        @Override
        public TaskAttemptId attempt() {
            return attempt;
        }

        @Override
        public OpenedProgram copyOfProgram() {
            return new OpenedProgram(TaskPayload.ofBytes(program), own.loader(), (id, createdAt) -> {
                throw new IllegalStateException("there are no broadcasts");
            });
        }

        @Override
        public long sliceBytes() {
            return 1 << 16;
        }

        @Override
        public @Nullable RecordLayout layout() {
            return null;
        }

        @Override
        public void checkSubtaskCancelled() {
            if (isCancelled) {
                throw new EngineException(ErrorCode.TASK_CANCELLED, "cancelled");
            }
        }
    }
}
