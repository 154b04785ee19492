package io.evenkeel.parquet.differential;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.EventListener;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** What the events and the explained plan of one evaluation show. Thread-safe by its lock. */
final class Trace implements EventListener {
    private static final String BROADCAST = "side broadcast";

    private final Set<Coverage.Path> paths = EnumSet.noneOf(Coverage.Path.class);
    private long bytesRead;
    private String plan = "";

    @Override
    public synchronized void on(EngineEvent event) {
        if (event instanceof EngineEvent.TaskRowsCounted rows && rows.vectorizedRows() > 0) {
            paths.add(Coverage.Path.VECTORIZED);
        } else if (event instanceof EngineEvent.TaskEnded ended) {
            bytesRead += ended.metrics().bytesRead();
        } else if (event instanceof EngineEvent.JobStarted job) {
            job.stages().stream().flatMap(stage -> stage.operators().stream()).forEach(operator -> {
                note(Coverage.Path.BROADCAST, operator.name().contains(BROADCAST));
                note(Coverage.Path.RUNTIME_FILTER, operator.name().contains("keys of the other side"));
                note(Coverage.Path.MANY_REDUCERS, operator.partitions() > 1024);
            });
        }
    }

    synchronized void explained(String text) {
        plan = text;
        note(Coverage.Path.PRUNED_PLAN, text.contains("PruneColumns"));
    }

    /** Reports a path that the setup turns off, or a join strategy that is not the explained one. */
    synchronized Optional<String> contradiction(Program program, Setup setup) {
        if (setup.forbiddenPaths().stream().anyMatch(paths::contains)) {
            return Optional.of("wrong path: " + paths);
        }
        boolean onlyCollects = program.actions().stream().allMatch(action -> action.result() == Program.Result.COLLECT);
        return onlyCollects && plan.contains(BROADCAST) != paths.contains(Coverage.Path.BROADCAST)
                ? Optional.of("wrong explanation of " + paths + ":\n" + plan)
                : Optional.empty();
    }

    synchronized Set<Coverage.Path> paths() {
        return EnumSet.copyOf(paths);
    }

    synchronized long bytesRead() {
        return bytesRead;
    }

    private void note(Coverage.Path path, boolean taken) {
        if (taken) {
            paths.add(path);
        }
    }
}
