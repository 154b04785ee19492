package io.evenkeel.internal.format.jdbc;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.format.text.TimeSettings;
import java.io.Serializable;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/**
 * Which time zone holds where one of a column and a component has none. Immutable.
 *
 * @param columns for moments in columns without a time zone
 * @param components for local times in columns with one
 */
public record Zones(ZoneId columns, ZoneId components) implements Serializable {

    /** Where nothing is said: UTC, in which every moment has a local time of its own, and the zone of the program. */
    public static Zones unlessSaid() {
        return new Zones(ZoneOffset.UTC, ZoneId.systemDefault());
    }

    /** The defaults of a session: its time zone for both, if it has one. */
    public static Zones from(Configuration configuration) {
        return TimeSettings.zone(configuration).map(Zones::of).orElseGet(Zones::unlessSaid);
    }

    /** One zone for both. */
    public static Zones of(ZoneId zone) {
        return new Zones(zone, zone);
    }

    /** How a column without a time zone keeps a moment. */
    LocalDateTime toColumn(Instant moment) {
        LocalDateTime local = LocalDateTime.ofInstant(moment, columns);
        if (!local.atZone(columns).toInstant().equals(moment)) {
            throw new DateTimeException("its local time in " + columns + ", " + local
                    + ", occurs twice, and is read as the first; zone(ZoneOffset.UTC) represents every instant");
        }
        return local;
    }

    /** The moment that such a column keeps. */
    ZonedDateTime fromColumn(LocalDateTime local) {
        return existing(local, columns);
    }

    /** How a column with a time zone keeps a local time. */
    OffsetDateTime toColumn(LocalDateTime local) {
        return existing(local, components).toOffsetDateTime();
    }

    /** The local time that such a column keeps. */
    LocalDateTime fromColumn(OffsetDateTime moment) {
        return moment.atZoneSameInstant(components).toLocalDateTime();
    }

    private static ZonedDateTime existing(LocalDateTime local, ZoneId zone) {
        ZonedDateTime moment = local.atZone(zone);
        if (!moment.toLocalDateTime().equals(local)) {
            throw new DateTimeException("daylight saving time skips " + local + " in " + zone);
        }
        return moment;
    }
}
