package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.replay.TimePart;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Decides whether the driver keeps the executors waiting for longer than planning and scheduling take. Stateless. */
final class DriverTime {

    private static final long LONG_GAP_MILLIS = 1_500;
    private static final long LONG_QUERY_GAP_MILLIS = 6_000;
    private static final long MIN_MILLIS = 3_000;
    private static final double MIN_SHARE = 0.25;

    /** Short gaps count if there are this many and they are a large part of the time, as with a loop over small jobs. */
    private static final int MANY_GAPS = 40;

    private static final double MANY_SHARE = 0.4;

    /** They also count if the program's own code on the driver takes most of the time. */
    private static final double MOST = 0.6;

    private static final int NAMED_GAPS = 3;

    /** A gap under this share of the longest is not worth naming. */
    private static final double NAMED_SHARE = 0.05;

    private DriverTime() {}

    static Optional<Finding> find(Timeline timeline, Remedies remedies) {
        // Stages ran, but at no time of the application: the timestamps of the log disagree.
        if (timeline.withoutStages() == timeline.millis()
                && timeline.gaps().stream().anyMatch(gap -> !gap.after().isEmpty())) {
            return Optional.empty();
        }
        long millis = 0;
        long outsideQueries = 0;
        for (Timeline.Gap gap : timeline.gaps()) {
            long outside = gap.millis() - gap.queryMillis();
            outsideQueries += outside;
            millis += (outside >= LONG_GAP_MILLIS ? outside : 0)
                    + (gap.queryMillis() >= LONG_QUERY_GAP_MILLIS ? gap.queryMillis() : 0);
        }
        long all = timeline.millis(TimePart.DRIVER);
        boolean many =
                timeline.gaps().size() >= MANY_GAPS && all >= MANY_SHARE * timeline.activeMillis() && millis < all / 2;
        millis = many
                ? all
                : outsideQueries >= MOST * timeline.activeMillis() ? Math.max(millis, outsideQueries) : millis;
        if (millis < Math.max(MIN_MILLIS, MIN_SHARE * timeline.activeMillis())) {
            return Optional.empty();
        }
        String longest = timeline.gaps().stream()
                .filter(gap ->
                        gap.millis() >= NAMED_SHARE * timeline.gaps().get(0).millis())
                .limit(NAMED_GAPS)
                .map(DriverTime::describe)
                .collect(Collectors.joining("; "));
        String text = (many
                        ? "the executors were idle in " + timeline.gaps().size() + " mostly short gaps between stages. "
                        : "")
                + "Longest gaps: " + longest;
        return Optional.of(new Finding(
                FindingKind.DRIVER_TIME,
                "Driver time",
                text,
                OptionalLong.of(millis),
                List.of(),
                Optional.empty(),
                Optional.of(remedies.general(many ? "many-jobs" : "driver-time", millis))));
    }

    private static String describe(Timeline.Gap gap) {
        String where = gap.after().isEmpty()
                ? gap.before().isEmpty() ? "without any job" : "before " + gap.before()
                : gap.before().isEmpty() ? "after " + gap.after() : "between " + gap.after() + " and " + gap.before();
        return Words.time(gap.millis()) + " " + where
                + (2 * gap.queryMillis() > gap.millis() ? ", inside a query" : "");
    }
}
