package io.evenkeel.parquet;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.event.EngineEvent;
import java.util.concurrent.atomic.LongAdder;

/** Sessions of one slot that count the rows that their tasks process one at a time. */
public final class CountingSession {
    private CountingSession() {}

    public static EngineSession start(LongAdder rowWise) {
        return EngineSession.builder()
                .master("local[1]")
                .config("evenkeel.default.parallelism", "1")
                .config("evenkeel.optimizer.poisonPrunedColumns", "true")
                .listener(event -> {
                    if (event instanceof EngineEvent.TaskRowsCounted counted) {
                        rowWise.add(counted.rowWiseRows());
                    }
                })
                .build();
    }
}
