package io.evenkeel.internal.skew.page;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.internal.skew.diagnosis.input.FoundLogs;
import io.evenkeel.internal.skew.diagnosis.input.LogPart;
import io.evenkeel.internal.skew.diagnosis.input.LogSource;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.LogReader;
import io.evenkeel.internal.skew.diagnosis.log.ParseLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The event logs of a directory, or one log. The list reads only the first lines of each; a whole log is read when a
 * user opens it, and again when it has grown. Thread-safe: one lock, held while a log is read.
 */
final class LoggedApplications implements Applications {

    private static final int MOST_READ = 3;

    /** How many bytes of logs one request for the list may read to find failed jobs. */
    private static final long SCAN_BYTES = 8 << 20;

    /** The size and modification time of a log. */
    private record State(long bytes, long millis) {}

    /** @param failedJobs -1 until the whole log was read */
    private record Known(State state, Entry entry, long failedJobs) {}

    private record Read(State state, LoggedApplication application) {}

    private final Path place;
    private final LogReader reader = new LogReader(ParseLimits.DEFAULT, true);

    /** By the log's name; files that are no logs are in it, without an id. */
    @GuardedBy("this")
    private final Map<String, Known> known = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, Read> read = new LinkedHashMap<>(8, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Read> eldest) {
            return size() > MOST_READ;
        }
    };

    LoggedApplications(Path place) {
        this.place = place;
    }

    @Override
    public synchronized List<Entry> list() {
        List<Entry> entries = new ArrayList<>();
        try (FoundLogs found = FoundLogs.under(place)) {
            for (LogSource source : found.sources()) {
                Entry entry = entry(source);
                if (!entry.id().isEmpty()) {
                    entries.add(entry);
                }
            }
        }
        entries.sort(Comparator.comparingLong(Entry::started).reversed().thenComparing(Entry::id));
        return entries;
    }

    @GuardedBy("this")
    private Entry entry(LogSource source) {
        State state = state(source);
        Known before = known.get(source.name());
        if (before != null && before.state().equals(state)) {
            return before.entry();
        }
        Entry entry;
        try {
            ApplicationLog head = reader.readHead(source);
            entry = entryOf(head, source, state);
        } catch (EngineException e) {
            entry = new Entry("", "", "", "", source.name(), 0, 0);
        }
        known.put(source.name(), new Known(state, entry, -1));
        return entry;
    }

    @Override
    public synchronized Map<String, Long> failedJobs(List<Entry> entries) {
        Set<String> wanted = entries.stream().map(Entry::source).collect(Collectors.toSet());
        Map<String, Long> failed = new HashMap<>();
        long budget = SCAN_BYTES;
        try (FoundLogs found = FoundLogs.under(place)) {
            for (LogSource source : found.sources()) {
                Known log = known.get(source.name());
                if (log == null || !wanted.contains(source.name())) {
                    continue;
                }
                // The size of a log in an archive is unknown.
                if (log.failedJobs() < 0
                        && log.state().millis() > 0
                        && log.state().bytes() <= budget) {
                    budget -= log.state().bytes();
                    log = scanned(source, log);
                    known.put(source.name(), log);
                }
                if (log.failedJobs() >= 0) {
                    failed.put(source.name(), log.failedJobs());
                }
            }
        }
        return failed;
    }

    private Known scanned(LogSource source, Known head) {
        try {
            ApplicationLog log = reader.read(source).get(0);
            return new Known(head.state(), entryOf(log, source, head.state()), failedJobs(log));
        } catch (EngineException e) {
            return head; // reported when the user opens the log
        }
    }

    private static long failedJobs(ApplicationLog log) {
        return log.details().ui().totals().failedJobs();
    }

    /** A log whose end was not read ended when its file was written last, unless its name marks it as in progress. */
    private static Entry entryOf(ApplicationLog log, LogSource source, State state) {
        long ended = log.ended() > 0 ? log.ended() : source.inProgress() ? 0 : Math.max(1, state.millis());
        String id = log.id().isEmpty() && log.startSeen() ? source.name() : log.id();
        return new Entry(id, log.name(), log.details().user(), log.sparkVersion(), source.name(), log.started(), ended);
    }

    private static State state(LogSource source) {
        long bytes = 0;
        long millis = 0;
        for (LogPart part : source.parts()) {
            try {
                Path file = Path.of(part.name());
                bytes += Files.size(file);
                millis = Math.max(millis, Files.getLastModifiedTime(file).toMillis());
            } catch (IOException | InvalidPathException e) {
                bytes++; // in an archive, where nothing changes
            }
        }
        return new State(bytes, millis);
    }

    @Override
    public synchronized Optional<ShownApplication> find(String id) {
        try (FoundLogs found = FoundLogs.under(place)) {
            for (LogSource source : found.sources()) {
                if (entry(source).id().equals(id)) {
                    return Optional.of(open(id, source));
                }
            }
        }
        return Optional.empty();
    }

    @GuardedBy("this")
    private LoggedApplication open(String id, LogSource source) {
        State state = state(source);
        Read before = read.get(id);
        if (before != null && before.state().equals(state)) {
            return before.application();
        }
        List<ApplicationLog> all = reader.read(source);
        ApplicationLog log =
                all.stream().filter(each -> each.id().equals(id)).findFirst().orElse(all.get(0));
        LoggedApplication application = new LoggedApplication(entryOf(log, source, state), log);
        known.put(source.name(), new Known(state, application.entry(), failedJobs(log)));
        read.put(id, new Read(state, application));
        return application;
    }
}
