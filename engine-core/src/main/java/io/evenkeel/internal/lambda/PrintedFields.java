package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.chrono.IsoChronology;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalField;
import java.time.temporal.TemporalQueries;
import java.time.temporal.TemporalQuery;
import java.util.EnumSet;
import java.util.Optional;

/**
 * Finds the fields that a formatter prints, by letting it print this object. The JDK's printers ask for the same fields
 * whatever their values are. Confined to one thread.
 */
public final class PrintedFields implements TemporalAccessor {
    private static final LocalDateTime SAMPLE = LocalDate.EPOCH.atStartOfDay();

    private ChronoUnit finest = ChronoUnit.DAYS;

    private PrintedFields() {}

    /** Returns days, hours or minutes if the output depends only on the local time up to that unit; otherwise empty. */
    public static Optional<ChronoUnit> finestUnit(DateTimeFormatter formatter) {
        if (formatter.getChronology() != null && !(formatter.getChronology() instanceof IsoChronology)) {
            return Optional.empty();
        }
        PrintedFields fields = new PrintedFields();
        try {
            formatter.withZone(null).withChronology(null).formatTo(fields, new StringBuilder());
            return Optional.of(fields.finest);
        } catch (DateTimeException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    @Override
    public boolean isSupported(TemporalField field) {
        return true;
    }

    @Override
    public long getLong(TemporalField field) {
        if (field == ChronoField.MINUTE_OF_HOUR) {
            finest = ChronoUnit.MINUTES;
        } else if (field instanceof ChronoField known
                && EnumSet.range(ChronoField.HOUR_OF_AMPM, ChronoField.AMPM_OF_DAY)
                        .contains(known)) {
            finest = finest == ChronoUnit.DAYS ? ChronoUnit.HOURS : finest;
        } else if (!ClassFiles.isJdk(field.getClass()) || !field.isDateBased()) {
            throw new UnsupportedOperationException("it prints a finer field, or an offset");
        }
        return SAMPLE.getLong(field);
    }

    @Override
    public <R> R query(TemporalQuery<R> query) {
        if (!query.equals(TemporalQueries.chronology())) {
            throw new UnsupportedOperationException("it prints a zone");
        }
        return SAMPLE.query(query);
    }
}
