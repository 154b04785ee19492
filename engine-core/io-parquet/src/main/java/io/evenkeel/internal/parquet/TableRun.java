package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.exec.operator.SourcePosition;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/**
 * The identity of a write that must happen once: a run id, or the runs of sources that are read since the last run. The
 * table records it in the commit of the rows. Confined to the driver's thread.
 */
public record TableRun(Optional<String> runId, List<SourcePosition> positions) {

    /** Rejects a run id for rows that have runs of their own. */
    public TableRun {
        if (runId.isPresent() && !positions.isEmpty()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "rows that are read since the last run are committed once already; remove runId()");
        }
        positions = List.copyOf(positions);
    }

    /** Rejects a write that replaces rows: it would delete those of earlier runs, which are not read again. */
    public void requireNoPositions(String write) {
        if (!positions.isEmpty()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    write + " would delete the rows that earlier runs of '"
                            + positions.get(0).name() + "' wrote, and they are not read again; use SaveMode.APPEND");
        }
    }

    /**
     * Returns whether an earlier start has committed the runs of the sources, and if so advances their positions.
     *
     * @throws EngineException if it has committed only some
     */
    public boolean recover(Predicate<SourcePosition> isCommitted) {
        List<SourcePosition> committed = positions.stream().filter(isCommitted).toList();
        committed.forEach(SourcePosition::moveOn);
        if (!committed.isEmpty() && committed.size() < positions.size()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "an earlier attempt has committed the run of '"
                            + committed.get(0).name() + "', which is recorded now; start the program again");
        }
        return !committed.isEmpty();
    }

    /** Called before the commit. If the program ends after this, its next start repeats the same runs. */
    public void beforeCommit() {
        positions.forEach(position -> position.commitWith(Optional.empty()));
    }

    /** Advances the positions. The next start repairs a failure, because it finds the runs in the table. */
    public void afterCommit() {
        for (SourcePosition position : positions) {
            try {
                position.moveOn();
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(TableRun.class)
                        .warn(
                                "The table is committed, but the position of '{}' could not be saved",
                                position.name(),
                                e);
            }
        }
    }
}
