package io.evenkeel.internal.event.log;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.event.EventDetail;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The end of a task attempt, with the detail that accompanied it. Immutable. */
record EndedTask(EngineEvent.TaskEnded event, @Nullable EventDetail detail) {

    /** Returns its updates of long and double accumulators. */
    List<EventDetail.Update> updates() {
        List<EventDetail.Update> updates = new ArrayList<>();
        event.added()
                .forEach(update -> updates.add(new EventDetail.Update(update.id(), update.name(), update.amount())));
        if (detail instanceof EventDetail.Success success) {
            updates.addAll(success.added());
        }
        return updates;
    }

    long cachedRows() {
        return detail instanceof EventDetail.Success success ? success.cachedRows() : 0;
    }

    EventDetail.@Nullable Failure failure() {
        return detail instanceof EventDetail.Failure failure ? failure : null;
    }
}
