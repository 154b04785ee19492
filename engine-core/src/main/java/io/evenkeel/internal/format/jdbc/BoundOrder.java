package io.evenkeel.internal.format.jdbc;

import java.io.Serializable;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether two bounds of a range stay in order in the database. If only one of a bound and its column has a
 * time zone, the database converts the bound in a zone that is unknown here. Daylight saving can then turn 02:30 into
 * 03:30, after the next bound 03:00, so that the neighbouring ranges overlap and rows are read twice. Stateless.
 */
final class BoundOrder {

    /** No clock was ever changed by more. */
    private static final Duration LONGEST_CHANGE = Duration.ofDays(1);

    private BoundOrder() {}

    /** Returns whether converting two ascending bounds in some time zone may reverse them. */
    static boolean mayReverse(Serializable from, Serializable to) {
        if (from instanceof LocalDateTime first && to instanceof LocalDateTime second) {
            Duration width = Duration.between(first, second);
            // Databases may move a skipped time in either direction.
            return inSomeZone(
                    width,
                    zone -> isWiderGap(zone.getTransition(first), width)
                            || isWiderGap(zone.getTransition(second), width));
        }
        if (from instanceof OffsetDateTime first && to instanceof OffsetDateTime second) {
            return inSomeZone(
                    Duration.between(first, second), zone -> local(second, zone).isBefore(local(first, zone)));
        }
        return false;
    }

    private static boolean inSomeZone(Duration width, Predicate<ZoneRules> reverses) {
        return width.compareTo(LONGEST_CHANGE) < 0
                && ZoneId.getAvailableZoneIds().stream()
                        .map(id -> ZoneId.of(id).getRules())
                        .anyMatch(reverses);
    }

    private static boolean isWiderGap(@Nullable ZoneOffsetTransition transition, Duration width) {
        return transition != null && transition.isGap() && width.compareTo(transition.getDuration()) < 0;
    }

    private static LocalDateTime local(OffsetDateTime time, ZoneRules zone) {
        return time.withOffsetSameInstant(zone.getOffset(time.toInstant())).toLocalDateTime();
    }
}
