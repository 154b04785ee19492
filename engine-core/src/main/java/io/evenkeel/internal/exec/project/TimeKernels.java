package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Logical;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneRules;
import java.util.EnumSet;
import java.util.List;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the methods of timestamps into arithmetic on their words. Most methods of dates need no kernel, since dates
 * repeat: see {@link MemoizedCall}. Confined to the task's thread.
 */
final class TimeKernels {
    private static final long DAY_SECONDS = 86_400;
    private static final long SECOND_NANOS = 1_000_000_000;

    /** About 35,000 years, within which no method overflows. */
    private static final long MAX_SECONDS = 1L << 40;

    private final ExpressionCompiler compiler;
    private final VectorProgram program;

    TimeKernels(ExpressionCompiler compiler) {
        this.compiler = compiler;
        this.program = compiler.program;
    }

    /** Returns null if it is no such operation. */
    @Nullable
    RowForm compile(Expression expression) {
        List<Value> of = expression.operands();
        return switch (expression.signature()) {
            case "Duration.between(Instant,Instant)", "Duration.between(LocalDateTime,LocalDateTime)" ->
                span(of.get(0), of.get(1));
            case "Instant.plus(Instant,Duration)", "LocalDateTime.plus(LocalDateTime,Duration)" ->
                shifted(of.get(0), 1, words(of.get(1)));
            case "Instant.minus(Instant,Duration)", "LocalDateTime.minus(LocalDateTime,Duration)" ->
                shifted(of.get(0), -1, words(of.get(1)));
            case "Instant.plus(Instant,long,ChronoUnit)", "LocalDateTime.plus(LocalDateTime,long,ChronoUnit)" ->
                shiftedBy(of, secondsOf(of.get(2)));
            case "Instant.minus(Instant,long,ChronoUnit)", "LocalDateTime.minus(LocalDateTime,long,ChronoUnit)" ->
                shiftedBy(of, -secondsOf(of.get(2)));
            case "Instant.plusSeconds(Instant,long)", "LocalDateTime.plusSeconds(LocalDateTime,long)" ->
                shiftedBy(of, 1);
            case "Instant.minusSeconds(Instant,long)", "LocalDateTime.minusSeconds(LocalDateTime,long)" ->
                shiftedBy(of, -1);
            case "LocalDateTime.plusMinutes(LocalDateTime,long)" -> shiftedBy(of, 60);
            case "LocalDateTime.minusMinutes(LocalDateTime,long)" -> shiftedBy(of, -60);
            case "LocalDateTime.plusHours(LocalDateTime,long)" -> shiftedBy(of, 3_600);
            case "LocalDateTime.minusHours(LocalDateTime,long)" -> shiftedBy(of, -3_600);
            case "LocalDateTime.plusDays(LocalDateTime,long)" -> shiftedBy(of, DAY_SECONDS);
            case "LocalDateTime.minusDays(LocalDateTime,long)" -> shiftedBy(of, -DAY_SECONDS);
            case "ChronoUnit.between(ChronoUnit,Instant,Instant)",
                    "ChronoUnit.between(ChronoUnit,LocalDateTime,LocalDateTime)" ->
                unitsBetween(of.get(1), of.get(2), secondsOf(of.get(0)));
            case "Instant.until(Instant,Instant,ChronoUnit)",
                    "LocalDateTime.until(LocalDateTime,LocalDateTime,ChronoUnit)" ->
                unitsBetween(of.get(0), of.get(1), secondsOf(of.get(2)));
            case "Duration.compareTo(Duration,Duration)" -> order(words(of.get(0)), words(of.get(1)));
            case "Duration.toMinutes(Duration)" ->
                new Column(ofWords(of.get(0), (seconds, nanos) -> seconds / 60), long.class);
            case "Duration.toHours(Duration)" ->
                new Column(ofWords(of.get(0), (seconds, nanos) -> seconds / 3_600), long.class);
            case "Duration.toDays(Duration)" ->
                new Column(ofWords(of.get(0), (seconds, nanos) -> seconds / DAY_SECONDS), long.class);
            case "Duration.toMillis(Duration)" ->
                new Column(
                        ofWords(
                                of.get(0),
                                (seconds, nanos) ->
                                        Duration.ofSeconds(seconds, nanos).toMillis()),
                        long.class);
            case "Instant.getEpochSecond(Instant)",
                    "Duration.getSeconds(Duration)",
                    "Duration.toSeconds(Duration)",
                    "LocalDate.toEpochDay(LocalDate)" -> new Column(compiler.word(of.get(0)), long.class);
            case "Instant.toEpochMilli(Instant)" ->
                new Column(
                        ofWords(of.get(0), (seconds, nanos) -> 1_000 * checked(seconds) + nanos / 1_000_000),
                        long.class);
            case "Instant.truncatedTo(Instant,ChronoUnit)" ->
                truncated(of.get(0), (ChronoUnit) ExpressionCompiler.literal(of.get(1)));
            case "Instant.ofEpochSecond(long)" ->
                compiler.logical(
                        Instant.class,
                        program.mapWith(compiler.word(of.get(0)), 0, (seconds, unused) -> checked(seconds)),
                        program.constant(0));
            case "Instant.ofEpochMilli(long)" -> ofMillis(compiler.word(of.get(0)));
            case "LocalDateTime.truncatedTo(LocalDateTime,ChronoUnit)" ->
                truncated(words(of.get(0)), (ChronoUnit) ExpressionCompiler.literal(of.get(1)));
            case "ChronoLocalDateTime.toInstant(LocalDateTime,ZoneId)" ->
                compiler.logical(
                        Instant.class, epochSeconds(of), ofWords(of.get(0), (day, nanos) -> nanos % SECOND_NANOS));
            case "ChronoLocalDateTime.toEpochSecond(LocalDateTime,ZoneId)" -> new Column(epochSeconds(of), long.class);
            case "LocalDate.ofInstant(Instant,ZoneId)" -> date(day(localSeconds(of)));
            case "LocalDateTime.ofInstant(Instant,ZoneId)" -> localTime(localSeconds(of), words(of.get(0)));
            case "LocalDateTime.toLocalTime(LocalDateTime)" ->
                compiler.logical(LocalTime.class, words(of.get(0)).second(), -1);
            case "LocalDateTime.toLocalDate(LocalDateTime)" -> date(compiler.word(of.get(0)));
            case "LocalDateTime.getHour(LocalDateTime)" ->
                new Column(ofWords(of.get(0), (day, nanos) -> nanos / (3_600 * SECOND_NANOS)), int.class);
            case "LocalDateTime.getMinute(LocalDateTime)" ->
                new Column(ofWords(of.get(0), (day, nanos) -> nanos / (60 * SECOND_NANOS) % 60), int.class);
            case "ChronoUnit.between(ChronoUnit,LocalDate,LocalDate)" ->
                of.get(0).equals(new Value.Captured(ChronoUnit.DAYS))
                        ? new Column(
                                program.map(
                                        compiler.word(of.get(1)), compiler.word(of.get(2)), (from, to) -> to - from),
                                long.class)
                        : null;
            default -> null;
        };
    }

    private Logical words(Value time) {
        return (Logical) compiler.compile(time);
    }

    /** Returns the seconds and nanoseconds of an instant, or of a local time as if it were in UTC. */
    private Logical onTimeLine(Value timestamp) {
        return timestamp.type() == Instant.class
                ? words(timestamp)
                : compiler.logical(
                        Instant.class,
                        ofWords(timestamp, (day, nanos) -> checked(day * DAY_SECONDS) + nanos / SECOND_NANOS),
                        ofWords(timestamp, (day, nanos) -> nanos % SECOND_NANOS));
    }

    private Logical span(Value start, Value end) {
        return sum(Duration.class, onTimeLine(end), -1, onTimeLine(start));
    }

    private Logical shifted(Value timestamp, int sign, Logical duration) {
        Logical instant = sum(Instant.class, onTimeLine(timestamp), sign, duration);
        return timestamp.type() == Instant.class ? instant : localTime(instant.first(), instant);
    }

    /** Adds an amount of a unit of so many seconds to a timestamp; returns null if that is 0. */
    private @Nullable Logical shiftedBy(List<Value> timestampAndAmount, long unit) {
        if (unit == 0) {
            return null;
        }
        int seconds = program.mapWith(compiler.word(timestampAndAmount.get(1)), unit, Math::multiplyExact);
        return shifted(timestampAndAmount.get(0), 1, compiler.logical(Duration.class, seconds, program.constant(0)));
    }

    /** Counts the whole such units between two timestamps. */
    private @Nullable Column unitsBetween(Value start, Value end, long unit) {
        if (unit == 0) {
            return null;
        }
        Logical span = span(start, end);
        int whole = program.map(
                span.first(), span.second(), (seconds, nanos) -> seconds < 0 && nanos > 0 ? seconds + 1 : seconds);
        return new Column(
                program.mapUnless(whole, program.constant(unit), 1, (seconds, length) -> seconds / length), long.class);
    }

    /** Returns the length of a constant unit from seconds to days, and 0 for any other. */
    private static long secondsOf(Value unit) {
        return unit instanceof Value.Captured constant
                        && constant.object() instanceof ChronoUnit known
                        && EnumSet.range(ChronoUnit.SECONDS, ChronoUnit.DAYS).contains(known)
                ? known.getDuration().toSeconds()
                : 0;
    }

    /** Like the JDK, it returns the difference of the nanoseconds if the seconds are equal. */
    private Column order(Logical left, Logical right) {
        return new Column(
                program.map(
                        program.map(left.first(), right.first(), Long::compare),
                        program.map(left.second(), right.second(), (one, other) -> one - other),
                        (sign, nanos) -> sign != 0 ? sign : nanos),
                int.class);
    }

    /** Adds or subtracts two values of seconds and nanoseconds. */
    private Logical sum(Class<?> type, Logical left, int sign, Logical right) {
        int seconds = program.map(left.first(), right.first(), (one, other) -> checked(one) + sign * checked(other));
        int nanos = program.map(left.second(), right.second(), (one, other) -> one + sign * other);
        return compiler.logical(
                type,
                program.map(seconds, nanos, (whole, excess) -> whole + Math.floorDiv(excess, SECOND_NANOS)),
                program.map(nanos, nanos, (excess, unused) -> Math.floorMod(excess, SECOND_NANOS)));
    }

    private int ofWords(Value timestamp, LongBinaryOperator operation) {
        Logical words = words(timestamp);
        return program.map(words.first(), words.second(), operation);
    }

    /** Each unit has a function of its own, because a division by a constant is much faster. */
    private Logical truncated(Value instant, ChronoUnit unit) {
        LongBinaryOperator start = switch (unit) {
            case SECONDS -> (seconds, nanos) -> seconds;
            case MINUTES -> (seconds, nanos) -> seconds - Math.floorMod(seconds, 60L);
            case HOURS -> (seconds, nanos) -> seconds - Math.floorMod(seconds, 3_600L);
            case DAYS -> (seconds, nanos) -> seconds - Math.floorMod(seconds, DAY_SECONDS);
            default -> throw new NotVectorizableException();
        };
        return compiler.logical(Instant.class, ofWords(instant, start), program.constant(0));
    }

    private Logical truncated(Logical localTime, ChronoUnit unit) {
        NotVectorizableException.unless(unit.compareTo(ChronoUnit.DAYS) <= 0);
        return compiler.logical(
                LocalDateTime.class,
                localTime.first(),
                program.mapWith(
                        localTime.second(), unit.getDuration().toNanos(), (nanos, step) -> nanos - nanos % step));
    }

    private Logical ofMillis(int epochMillis) {
        return compiler.logical(
                Instant.class,
                program.map(epochMillis, epochMillis, (millis, unused) -> Math.floorDiv(millis, 1_000L)),
                program.map(epochMillis, epochMillis, (millis, unused) -> Math.floorMod(millis, 1_000L) * 1_000_000));
    }

    /** Returns the seconds from the local midnight of 1970-01-01 to an instant in a constant zone. */
    private int localSeconds(List<Value> instantAndZone) {
        int seconds = compiler.word(instantAndZone.get(0));
        ZoneId zone = (ZoneId) ExpressionCompiler.literal(instantAndZone.get(1));
        if (zone instanceof ZoneOffset fixed) {
            return program.mapWith(seconds, fixed.getTotalSeconds(), (second, offset) -> checked(second) + offset);
        }
        ZoneRules rules = zone.getRules();
        return program.map(
                seconds,
                seconds,
                (second, unused) -> checked(second)
                        + rules.getOffset(Instant.ofEpochSecond(second)).getTotalSeconds());
    }

    private int epochSeconds(List<Value> localTimeAndOffset) {
        int local =
                ofWords(localTimeAndOffset.get(0), (day, nanos) -> checked(day * DAY_SECONDS) + nanos / SECOND_NANOS);
        ZoneOffset offset = (ZoneOffset) ExpressionCompiler.literal(localTimeAndOffset.get(1));
        return program.mapWith(local, -offset.getTotalSeconds(), Long::sum);
    }

    private int day(int seconds) {
        return program.map(seconds, seconds, (second, unused) -> Math.floorDiv(second, DAY_SECONDS));
    }

    private Logical date(int day) {
        return compiler.logical(LocalDate.class, day, -1);
    }

    private Logical localTime(int seconds, Logical instant) {
        return compiler.logical(
                LocalDateTime.class,
                day(seconds),
                program.map(
                        seconds,
                        instant.second(),
                        (second, nanos) -> Math.floorMod(second, DAY_SECONDS) * SECOND_NANOS + nanos));
    }

    private static long checked(long seconds) {
        NotVectorizableException.unless(seconds >= -MAX_SECONDS && seconds <= MAX_SECONDS);
        return seconds;
    }
}
