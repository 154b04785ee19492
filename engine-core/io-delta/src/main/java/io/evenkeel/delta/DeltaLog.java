package io.evenkeel.delta;

import io.delta.kernel.Snapshot;
import io.delta.kernel.SnapshotBuilder;
import io.delta.kernel.TableManager;
import io.delta.kernel.defaults.engine.DefaultEngine;
import io.delta.kernel.engine.Engine;
import io.delta.kernel.exceptions.TableNotFoundException;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.parquet.LibraryCalls;
import java.time.Instant;
import java.util.Optional;

/** The log of a table, which Delta Kernel reads and writes. Confined to one thread. */
final class DeltaLog {

    static final String DIRECTORY = "_delta_log";

    private final String location;
    private final Engine engine = DefaultEngine.create(new KernelFileIO());

    DeltaLog(String location) {
        this.location = location;
    }

    String location() {
        return location;
    }

    Engine engine() {
        return engine;
    }

    String title() {
        return "Delta table " + location;
    }

    /** Returns the latest version; empty if the table does not exist. */
    Optional<Snapshot> latest() {
        try {
            return Optional.of(TableManager.loadSnapshot(location).build(engine));
        } catch (TableNotFoundException e) {
            return Optional.empty();
        }
    }

    /** Returns a version by its number or time, or else the latest. */
    Snapshot load(Optional<Long> version, Optional<Instant> time) {
        try {
            SnapshotBuilder builder = TableManager.loadSnapshot(location);
            if (version.isPresent()) {
                return builder.atVersion(version.get()).build(engine);
            }
            Snapshot latest = builder.build(engine);
            return time.isEmpty() || time.get().toEpochMilli() >= latest.getTimestamp(engine)
                    ? latest
                    : TableManager.loadSnapshot(location)
                            .atTimestamp(time.get().toEpochMilli(), latest)
                            .build(engine);
        } catch (TableNotFoundException e) {
            throw new EngineException(ErrorCode.INPUT_NOT_FOUND, "there is no " + title(), e);
        }
    }

    <T> T translated(ErrorCode code, LibraryCalls<T> calls) {
        return LibraryCalls.translated(title(), code, calls);
    }
}
