package io.evenkeel.internal.scheduler.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.rpc.Proxies;
import io.evenkeel.internal.scheduler.fuzz.IndeterminatePlans;
import io.evenkeel.internal.scheduler.fuzz.RandomPlan;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs give the right rows while the processes that run them die, stand still, are cut off or have no disk, at any point. */
@Tag("integration")
class DyingExecutorsTest {

    private static final List<TestPrograms> PROGRAMS = List.of(TestPrograms.values());

    @TempDir
    private Path scratch;

    /** The first five seeds kill an executor, stop one and fill the disk. */
    @Test
    @Tag("scaled")
    void inAFewRuns() throws IOException {
        run("inAFewRuns", Scale.of(5, 9));
    }

    @Test
    @Tag("slow")
    void inManyRuns() throws IOException {
        run("inManyRuns", 300);
    }

    private void run(String method, int runs) throws IOException {
        Path full = Files.createDirectory(scratch.resolve("disk"));
        try (Proxies proxies = new Proxies();
                SmallDisk disk = new SmallDisk(full)) {
            Faults faults = new Faults(proxies, disk);
            try (EngineSession session = EngineSession.builder()
                            .master("local-cluster[2,1,256]")
                            .runners(new ProcessRunnerFactory(proxies::inFrontOf))
                            .config("evenkeel.local.dirs", full.toString())
                            .config("evenkeel.task.maxFailures", "50")
                            .config("evenkeel.executor.heartbeatTimeout", "4s")
                            .config("evenkeel.default.parallelism", "3")
                            .listener(faults::saw)
                            .build();
                    EngineSession calm = EngineSession.builder()
                            .master("local[2]")
                            .config("evenkeel.default.parallelism", "3")
                            .build()) {
                Seeds.each("DyingExecutorsTest#" + method, runs, seed -> {
                    Random random = new Random(seed);
                    TestPrograms program = PROGRAMS.get(random.nextInt(PROGRAMS.size()));
                    List<?> expected = program.run(calm, seed, scratch);
                    do { // until one has hit: what comes too late is no test
                        faults.at(random);
                        try {
                            assertThat(program.run(session, seed, scratch))
                                    .as("%s, with %s", program, faults)
                                    .isEqualTo(expected);
                        } catch (EngineException e) {
                            if (program != TestPrograms.RANDOM_PLAN) {
                                throw e;
                            }
                            IndeterminatePlans.assertDocumentedRefusal(
                                    e, "returns different rows (INDETERMINATE)", RandomPlan.of(calm, seed));
                            System.out.println("seed " + seed + " was refused, with " + faults);
                        }
                    } while (!faults.hasHit());
                });
            }
            System.out.println("faults that took effect: " + faults.hits);
            assertThat(faults.hits.values().stream().mapToInt(Integer::intValue).sum())
                    .as("faults that took effect")
                    .isEqualTo(Seeds.isReplay() ? 1 : runs);
        }
    }

    private enum Fault {
        /** The process ends at once. */
        KILLED,
        /** It stands still. */
        STOPPED,
        /** A connection ends, to the driver or between executors. */
        CUT_OFF,
        /** Nothing can be written until a task has failed at that. */
        FULL_DISK
    }

    /** Hits an executor when so many tasks have begun or ended. Thread-safe: one lock. */
    private static final class Faults {

        /** Those that stand still take longest, as they have to be missed. */
        private static final List<Fault> SHARES = List.of(
                Fault.KILLED,
                Fault.KILLED,
                Fault.KILLED,
                Fault.STOPPED,
                Fault.CUT_OFF,
                Fault.CUT_OFF,
                Fault.FULL_DISK,
                Fault.FULL_DISK);

        private final Proxies proxies;
        private final SmallDisk disk;
        private final Map<Fault, Integer> hits = new EnumMap<>(Fault.class);
        private Fault fault = Fault.KILLED;
        private boolean isAtStart;
        private int left;
        private int which;
        private boolean hasHit;

        Faults(Proxies proxies, SmallDisk disk) {
            this.proxies = proxies;
            this.disk = disk;
        }

        synchronized void at(Random random) {
            fault = SHARES.get(random.nextInt(SHARES.size()));
            isAtStart = random.nextBoolean();
            which = random.nextInt(2);
            left = 1 + random.nextInt(12);
            hasHit = false;
        }

        /** Whether the fault has taken effect; after that it does not any more. */
        synchronized boolean hasHit() throws IOException {
            left = 0;
            disk.free(executors());
            if (hasHit) {
                hits.merge(fault, 1, Integer::sum);
            }
            return hasHit;
        }

        synchronized void saw(EngineEvent event) {
            boolean counts =
                    isAtStart ? event instanceof EngineEvent.TaskStarted : event instanceof EngineEvent.TaskEnded;
            try {
                if (event instanceof EngineEvent.ExecutorLost) {
                    hasHit |= fault != Fault.FULL_DISK && left <= 0;
                } else if (event instanceof EngineEvent.TaskEnded ended
                        && fault == Fault.FULL_DISK
                        && ended.problem().isPresent()
                        && SmallDisk.isFull(ended.problem().get().toString())) {
                    hasHit = true;
                    disk.free(executors());
                }
                if (counts && left > 0 && --left == 0) {
                    strike();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void strike() throws IOException {
            switch (fault) {
                case KILLED -> signal("KILL");
                case STOPPED -> signal("STOP");
                case CUT_OFF -> hasHit = proxies.cut(which);
                case FULL_DISK -> disk.fill(executors());
            }
        }

        private void signal(String name) throws IOException {
            List<ProcessHandle> executors = executors();
            if (executors.size() > which) {
                new ProcessBuilder(
                                "kill",
                                "-" + name,
                                Long.toString(executors.get(which).pid()))
                        .start();
            }
        }

        private static List<ProcessHandle> executors() {
            return ProcessHandle.current()
                    .children()
                    .filter(child -> child.info()
                            .arguments()
                            .map(arguments -> List.of(arguments).contains(ExecutorProcess.class.getName()))
                            .orElse(false))
                    .sorted(Comparator.comparing(ProcessHandle::pid))
                    .toList();
        }

        @Override
        public synchronized String toString() {
            return fault + " (" + which + ") when a task " + (isAtStart ? "begins" : "ends") + ", disk: " + disk;
        }
    }
}
