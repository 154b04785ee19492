package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.replay.Phase;
import io.evenkeel.internal.skew.diagnosis.replay.Replay;
import io.evenkeel.internal.skew.diagnosis.replay.StageLoad;
import io.evenkeel.internal.skew.diagnosis.replay.TimePart;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The wall time of an application, divided into parts that add up to it.
 *
 * @param parts milliseconds of every part, in the order of the parts
 * @param gaps the times in which the driver worked alone, longest first
 */
public record Timeline(Map<TimePart, Long> parts, List<Gap> gaps) {

    private static final long MIN_STARTUP_MILLIS = 4_000;
    private static final long MAX_STARTUP_MILLIS = 30_000;
    private static final Set<String> SHELLS = Set.of(
            "Spark shell",
            "PySparkShell",
            "Databricks Shell",
            "Zeppelin",
            "Thrift JDBC/ODBC Server",
            "Spark Connect server");

    /**
     * A time in which no stage ran.
     *
     * @param startMillis after the start of the application
     * @param queryMillis the part in which a SQL query was planned, broadcast or committed
     * @param after call site of the stage before it; empty at the start
     * @param before call site of the stage after it; empty at the end
     */
    public record Gap(long startMillis, long millis, long queryMillis, String after, String before) {}

    /** Copies the collections. */
    public Timeline {
        parts = Collections.unmodifiableMap(new EnumMap<>(parts));
        gaps = List.copyOf(gaps);
    }

    static Timeline of(
            ApplicationLog application,
            Replay replay,
            List<JudgedStage> stages,
            Cluster cluster,
            long start,
            long end,
            Map<TimePart, Map<StageLoad, StageLoad>> repairs) {
        Map<TimePart, Long> parts = new EnumMap<>(TimePart.class);
        Arrays.stream(TimePart.values()).forEach(part -> parts.put(part, 0L));
        Map<StageLoad, StageVerdict> verdicts = new HashMap<>();
        stages.forEach(stage -> verdicts.put(stage.load(), stage.verdict()));
        QueryTimes queries = new QueryTimes(application.endings().queries(), end);
        boolean interactive = SHELLS.contains(application.name())
                || application.setting("spark.repl.class.uri").isPresent();
        long firstStage =
                replay.phases().isEmpty() ? end : replay.phases().get(0).start();
        long executors = cluster.firstExecutor() > firstStage ? 0 : Math.max(0, cluster.firstExecutor() - start);
        // On a cluster, the first executor may be late because of a queue, which says nothing about the machine.
        long cold =
                cluster.isLocal() ? cluster.coldStartMillis() : Math.min(MAX_STARTUP_MILLIS, cluster.coldStartMillis());
        long allowance = Math.max(MIN_STARTUP_MILLIS, cold);
        List<Gap> gaps = new ArrayList<>();
        Optional<StageVerdict> previous = Optional.empty();
        long from = start;
        for (int i = 0; i <= replay.phases().size(); i++) {
            Optional<Phase> phase =
                    i < replay.phases().size() ? Optional.of(replay.phases().get(i)) : Optional.empty();
            Optional<StageVerdict> next =
                    phase.map(found -> verdicts.get(found.stages().get(0)));
            long to = phase.map(Phase::start).orElse(end);
            // The first query loads Spark SQL, which is start-up even if jobs ran before it.
            long startup = Math.min(
                    to - from,
                    i == 0
                            ? Math.max(allowance, executors + MIN_STARTUP_MILLIS / 2)
                            : queries.firstStartsIn(from, to) ? allowance / 2 : 0);
            long inQueries = queries.between(from + startup, to);
            long firstCodegen = queries.firstStartsIn(from, to) ? Math.min(inQueries, allowance) : 0;
            startup += firstCodegen;
            inQueries -= firstCodegen;
            long rest = to - from - startup;
            boolean streams = Stream.concat(previous.stream(), next.stream())
                    .anyMatch(stage -> stage.plan().streaming());
            long idle = streams ? rest : interactive ? rest - inQueries : 0;
            parts.merge(TimePart.STARTUP, startup, Long::sum);
            parts.merge(TimePart.IDLE, idle, Long::sum);
            parts.merge(TimePart.DRIVER, rest - idle, Long::sum);
            if (rest > idle) {
                gaps.add(new Gap(from + startup - start, rest - idle, inQueries, place(previous), place(next)));
            }
            if (phase.isPresent()) {
                from = phase.get().end();
                long waiting = cluster.withoutExecutors(to, from);
                parts.merge(TimePart.WAITING_FOR_EXECUTORS, waiting, Long::sum);
                phase.get()
                        .parts(from - to - waiting, repairs)
                        .forEach((part, millis) -> parts.merge(part, millis, Long::sum));
                previous = phase.get().stages().stream()
                        .max(Comparator.comparingLong(StageLoad::end))
                        .map(verdicts::get);
            }
        }
        gaps.sort(Comparator.comparingLong(Gap::millis).reversed());
        return new Timeline(parts, gaps);
    }

    private static String place(Optional<StageVerdict> stage) {
        return stage.map(found -> "stage " + found.label()
                        + Headline.inParentheses(Words.fileName(found.plan().callSite())))
                .orElse("");
    }

    public long millis(TimePart part) {
        return parts.getOrDefault(part, 0L);
    }

    /** Returns the duration of the application. */
    public long millis() {
        return parts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the time in which no stage ran. */
    long withoutStages() {
        return millis(TimePart.STARTUP) + millis(TimePart.DRIVER) + millis(TimePart.IDLE);
    }

    /** Returns the time that savings are compared with: all but start-up and idle time. */
    long activeMillis() {
        return millis() - millis(TimePart.STARTUP) - millis(TimePart.IDLE);
    }
}
