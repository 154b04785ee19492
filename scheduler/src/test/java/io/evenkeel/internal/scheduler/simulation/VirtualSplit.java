package io.evenkeel.internal.scheduler.simulation;

import io.evenkeel.id.TaskAttemptId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A straggler whose input is cut into slices, which its own slot and idle slots of other executors process. Slots are borrowed
 * from the executors' real {@link io.evenkeel.internal.straggler.ExecutorLoad}, without the driver, which goes on launching and
 * cancelling tasks. The messages are modelled here; {@code RemoteSubtasksTest} injects the same faults into the real ones.
 */
final class VirtualSplit {

    private final Simulation simulation;
    private final SplittableRandom random;
    private final Tally tally;
    private final VirtualExecutor owner;
    private final TaskAttemptId attempt;
    private final Supplier<List<VirtualExecutor>> living;
    private final int slices;
    private final List<Integer> returned = new ArrayList<>();
    private final Consumer<List<Integer>> afterwards;
    private int claimed;

    /** @param afterwards gets the numbers of the slices whose output was used, unless the attempt has ended before */
    VirtualSplit(
            Simulation simulation,
            SplittableRandom random,
            Tally tally,
            VirtualExecutor owner,
            TaskAttemptId attempt,
            Supplier<List<VirtualExecutor>> living,
            int slices,
            Consumer<List<Integer>> afterwards) {
        this.simulation = simulation;
        this.random = random;
        this.tally = tally;
        this.owner = owner;
        this.attempt = attempt;
        this.living = living;
        this.slices = slices;
        this.afterwards = afterwards;
    }

    void start() {
        workHere();
    }

    /** Runs the next slice in the task's own slot, after looking for a helper. */
    private void workHere() {
        if (claimed < slices) {
            List<VirtualExecutor> executors = living.get();
            VirtualExecutor lender = executors.get(random.nextInt(executors.size()));
            if (!lender.id().equals(owner.id())) {
                simulation.later(latency(), () -> borrow(lender));
            }
            runHere(claimed++, this::workHere);
        }
    }

    private void runHere(int slice, Runnable next) {
        simulation.later(duration(), () -> {
            if (owner.runs(attempt)) {
                use(slice);
                next.run();
            }
        });
    }

    private void borrow(VirtualExecutor lender) {
        if (lender.isAlive() && lender.load().tryBorrow()) {
            simulation.later(latency(), () -> send(lender));
        } else {
            tally.add("slot refused");
        }
    }

    /** The lender releases a slot when the borrower returns it, or their connection breaks. */
    private void send(VirtualExecutor lender) {
        if (!owner.runs(attempt) || claimed == slices) {
            simulation.later(latency(), lender.load()::release);
            return;
        }
        int slice = claimed++;
        simulation.later(latency() + duration(), () -> {
            boolean isTakenBack = lender.load().tryYield();
            simulation.later(latency(), () -> answered(lender, slice, isTakenBack));
        });
    }

    private void answered(VirtualExecutor lender, int slice, boolean isTakenBack) {
        if (!owner.runs(attempt)) {
            tally.add(owner.isAlive() ? "subtask outlived its attempt" : "borrower died");
        } else if (lender.isAlive()) {
            tally.add("subtask ran elsewhere");
            use(slice);
        } else {
            tally.add("lender died");
            runHere(slice, () -> {});
            return;
        }
        if (isTakenBack) {
            tally.add("slot taken back");
        } else {
            send(lender);
        }
    }

    private void use(int slice) {
        returned.add(slice);
        if (returned.size() == slices) {
            afterwards.accept(returned);
        }
    }

    private int latency() {
        return 1 + random.nextInt(10);
    }

    private int duration() {
        return 20 + random.nextInt(60);
    }
}
