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
 * The time zones that apply if only one of a column and a component has one. Immutable.
 *
 * @param columns for instants in columns without a time zone
 * @param components for local times in columns with one
 */
public record Zones(ZoneId columns, ZoneId components) implements Serializable {

    /** Returns the defaults: UTC, in which every instant has a distinct local time, and the program's zone. */
    public static Zones unlessSaid() {
        return new Zones(ZoneOffset.UTC, ZoneId.systemDefault());
    }

    /** Returns the defaults of a session: its time zone for both, if it has one. */
    public static Zones from(Configuration configuration) {
        return TimeSettings.zone(configuration).map(Zones::of).orElseGet(Zones::unlessSaid);
    }

    /** Returns one zone for both. */
    public static Zones of(ZoneId zone) {
        return new Zones(zone, zone);
    }

    /** Returns the value that a column without a time zone stores for an instant. */
    LocalDateTime toColumn(Instant moment) {
        LocalDateTime local = LocalDateTime.ofInstant(moment, columns);
        if (!local.atZone(columns).toInstant().equals(moment)) {
            throw new DateTimeException("its local time in " + columns + ", " + local
                    + ", occurs twice, and is read as the first; zone(ZoneOffset.UTC) represents every instant");
        }
        return local;
    }

    /** Returns the instant that a value of such a column represents. */
    ZonedDateTime fromColumn(LocalDateTime local) {
        return existing(local, columns);
    }

    /** Returns the value that a column with a time zone stores for a local time. */
    OffsetDateTime toColumn(LocalDateTime local) {
        return existing(local, components).toOffsetDateTime();
    }

    /** Returns the local time that a value of such a column represents. */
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
