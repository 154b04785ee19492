package io.evenkeel.parquet.differential;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.EventListener;
import java.util.EnumSet;
import java.util.Set;

/** What the events of one evaluation show. Thread-safe by its lock. */
final class Trace implements EventListener {
    private final Set<Coverage.Path> paths = EnumSet.noneOf(Coverage.Path.class);
    private long bytesRead;

    @Override
    public synchronized void on(EngineEvent event) {
        if (event instanceof EngineEvent.TaskRowsCounted rows && rows.vectorizedRows() > 0) {
            paths.add(Coverage.Path.VECTORIZED);
        } else if (event instanceof EngineEvent.TaskEnded ended) {
            bytesRead += ended.metrics().bytesRead();
        } else if (event instanceof EngineEvent.JobStarted job) {
            job.stages().stream().flatMap(stage -> stage.operators().stream()).forEach(operator -> {
                note(Coverage.Path.BROADCAST, operator.name().contains("broadcast"));
                note(Coverage.Path.RUNTIME_FILTER, operator.name().contains("keys of the other side"));
                note(Coverage.Path.MANY_REDUCERS, operator.partitions() > 1024);
            });
        }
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
