package io.evenkeel.internal.skew.diagnosis.log;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** The events of a running application, as an event log would hold them, without the file. Confined to one thread. */
public final class RunningLog {

    private final EventReader reader;
    private long bytes;
    private long lines;

    public RunningLog(ParseLimits limits) {
        this.reader = new EventReader(limits, false);
    }

    /** Adds an event, one line of JSON. */
    public void add(String event) {
        byte[] line = event.getBytes(StandardCharsets.UTF_8);
        bytes += line.length;
        lines++;
        reader.read(line, 0, line.length);
    }

    /** Replaces the known hot keys of a stage's shuffle. */
    public void hotKeys(int stageId, int shuffleId, long records, List<HotKeyLog> keys) {
        application().shuffle(stageId, shuffleId, known -> known.withHotKeys(records, keys));
    }

    /** Records the number of events that were dropped because the consumer was too slow. */
    public void missing(long events) {
        application().missingEvents = events;
    }

    /** Returns whether it has as many tasks as it may hold; further ones are only counted. */
    public boolean isFull() {
        return reader.isFull();
    }

    /** Returns the application so far; it changes as events are added. */
    public ApplicationLog application() {
        List<ApplicationLog> all = reader.applications();
        return all.get(all.size() - 1);
    }

    /** Returns the application after its last event. */
    public ApplicationLog finish() {
        ApplicationLog application = application();
        application.quality =
                new LogQuality(bytes, lines, reader.events(), reader.damagedLines(), reader.unknownEvents(), 0, false);
        application.finish();
        return application;
    }
}
