package io.evenkeel.internal.skew.diagnosis.log;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.skew.diagnosis.input.LogLines;
import io.evenkeel.internal.skew.diagnosis.input.LogPart;
import io.evenkeel.internal.skew.diagnosis.input.LogSource;
import java.util.ArrayList;
import java.util.List;

/** Reads an event log, all its parts, into the applications that it describes. Immutable. */
public final class LogReader {

    private static final int HEAD_LINES = 100;

    private final ParseLimits limits;
    private final boolean detailed;

    public LogReader(ParseLimits limits) {
        this(limits, false);
    }

    /**
     * Creates a reader.
     *
     * @param detailed whether {@link ApplicationLog#details()} and measures that only the web UI shows are read as well
     */
    public LogReader(ParseLimits limits, boolean detailed) {
        this.limits = limits;
        this.detailed = detailed;
    }

    /**
     * Reads a log. Corrupt lines, unknown events and a truncated end are counted, not rejected.
     *
     * @throws EngineException with {@link ErrorCode#MALFORMED_INPUT} if nothing in it is a Spark event
     */
    public List<ApplicationLog> read(LogSource source) {
        EventReader reader = new EventReader(limits, detailed);
        List<String> notes = new ArrayList<>(source.notes());
        long bytes = 0;
        long lines = 0;
        long longLines = 0;
        boolean cut = false;
        for (LogPart part : source.parts()) {
            try (LogLines input = part.open(limits.maxLineBytes())) {
                while (input.next()) {
                    lines++;
                    boolean sound = reader.read(input.buffer(), input.start(), input.length());
                    cut |= !sound && !input.terminated();
                }
                bytes += input.bytesRead();
                longLines += input.skippedLines();
                if (input.damage().isPresent()) {
                    cut = true;
                    notes.add("the compressed stream of " + part.name() + " is truncated or corrupt after "
                            + input.bytesRead() + " bytes of text ("
                            + input.damage().get() + ")");
                }
            }
        }
        if (!reader.isEventLog()) {
            throw new EngineException(ErrorCode.MALFORMED_INPUT, refusal(source, bytes, notes));
        }
        LogQuality quality = new LogQuality(
                bytes, lines, reader.events(), reader.damagedLines(), reader.unknownEvents(), longLines, cut);
        List<ApplicationLog> applications = reader.applications();
        for (ApplicationLog application : applications) {
            application.notes = List.copyOf(notes);
            application.quality = quality;
            application.inProgressName = source.inProgress();
            application.finish();
        }
        return applications;
    }

    /** Reads the first lines, up to the start of the application; the rest is not read. */
    public ApplicationLog readHead(LogSource source) {
        EventReader reader = new EventReader(limits, detailed);
        int lines = 0;
        for (LogPart part : source.parts()) {
            try (LogLines input = part.open(limits.maxLineBytes())) {
                while (lines < HEAD_LINES && !reader.latest().startSeen() && input.next()) {
                    reader.read(input.buffer(), input.start(), input.length());
                    lines++;
                }
            }
        }
        return reader.latest();
    }

    private static String refusal(LogSource source, long bytes, List<String> notes) {
        String start = source.name() + " is not an event log: ";
        if (bytes == 0 && !notes.isEmpty()) {
            return start + notes.get(notes.size() - 1);
        }
        return start
                + (bytes == 0 ? "it is empty" : "no line of it is a Spark event")
                + "; specify a file or directory from spark.eventLog.dir, which may be compressed";
    }
}
