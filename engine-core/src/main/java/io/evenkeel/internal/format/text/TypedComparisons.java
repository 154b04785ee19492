package io.evenkeel.internal.format.text;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.predicate.ConditionNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Converts the constant of a comparison to the type of its column, like SQL's implicit casts. Stateless. */
final class TypedComparisons {

    private TypedComparisons() {}

    /**
     * Returns the equivalent comparison of values of a type.
     *
     * @param times the reader's options, with a time zone
     * @throws EngineException if a bound is a string that is no value of the type
     */
    static ConditionNode of(ConditionNode.Compared compared, Class<?> type, TimeFormats times) {
        if (type.isEnum()) {
            return ofEnum(compared, type);
        } else if (ValueOrder.isComparedAsString(type)) {
            return new ConditionNode.Typed(compared, type);
        } else if (compared.value() instanceof String text) {
            return ofString(compared, text, type, times);
        }
        try {
            return ofTime(compared, type, times)
                    .orElseGet(() ->
                            with(compared, ValueOrder.comparable(compared.value(), type, compared.column()), type));
        } catch (EngineException | DateTimeException e) {
            return new ConditionNode.Compared(
                    compared.column(),
                    compared.comparison(),
                    new MismatchedConstant(compared.value(), type, Objects.requireNonNull(times.zone())));
        }
    }

    private static ConditionNode with(ConditionNode.Compared compared, Object constant, Class<?> type) {
        return new ConditionNode.Typed(
                new ConditionNode.Compared(compared.column(), compared.comparison(), constant), type);
    }

    /** Compares with a constant that is between two values of the type, given the greater one. */
    private static ConditionNode withNext(ConditionNode.Compared compared, Object next, Class<?> type) {
        String column = compared.column();
        return new ConditionNode.Typed(
                switch (compared.comparison()) {
                    case LESS, AT_MOST -> new ConditionNode.Compared(column, ConditionNode.Comparison.LESS, next);
                    case GREATER, AT_LEAST ->
                        new ConditionNode.Compared(column, ConditionNode.Comparison.AT_LEAST, next);
                    case EQUAL -> never(column, next);
                },
                type);
    }

    /** False for all values, and unknown for null, like any comparison. */
    private static ConditionNode never(String column, Object value) {
        ConditionNode equal = ConditionNode.equal(column, value);
        return equal.and(equal.not());
    }

    /** Compares dates and timestamps of different classes. A date stands for the start of its day. */
    private static Optional<ConditionNode> ofTime(ConditionNode.Compared compared, Class<?> type, TimeFormats times) {
        Object constant = compared.value() instanceof LocalDate date ? date.atStartOfDay() : compared.value();
        ZoneId zone = Objects.requireNonNull(times.zone());
        // In other zones, a local time may stand for two instants.
        boolean isLocalType = type == LocalDate.class || (type == LocalDateTime.class && zone.equals(ZoneOffset.UTC));
        if (isLocalType && ValueOrder.isInstant(constant.getClass())) {
            constant = LocalDateTime.ofInstant(Instant.from((TemporalAccessor) constant), zone);
        }
        if (!(constant instanceof LocalDateTime local)) {
            return Optional.empty();
        } else if (type != LocalDate.class) {
            return TimeFormats.isTimestamp(type)
                    ? times.as(type, local).map(time -> with(compared, time, type))
                    : Optional.empty();
        }
        LocalDate date = local.toLocalDate();
        return Optional.of(
                local.toLocalTime().equals(LocalTime.MIDNIGHT)
                        ? with(compared, date, type)
                        : withNext(compared, date.plusDays(1), type));
    }

    /** The strings in a file are not in the order of their values, so a bound must be a value of the type. */
    private static ConditionNode ofString(
            ConditionNode.Compared compared, String text, Class<?> type, TimeFormats times) {
        Optional<Object> parsed = StringConstants.parse(text, type, times);
        if (parsed.isPresent()) {
            return with(compared, parsed.get(), type);
        }
        List<Object> readings = StringConstants.readings(text, type, times);
        if (compared.comparison() == ConditionNode.Comparison.EQUAL) {
            // Strings still serve to exclude a word such as "n/a".
            return readings.isEmpty()
                    ? compared
                    : ConditionNode.equal(compared.column(), new LooseConstant(text, type, readings));
        } else if (readings.size() == 1) {
            return with(compared, readings.get(0), type);
        } else if (text.isBlank()) {
            return compared;
        } else if (type == UUID.class) {
            return StringConstants.uuidAfter(text)
                    .map(next -> withNext(compared, next, type))
                    .orElse(compared);
        }
        return StringConstants.dateAfter(text, type)
                .flatMap(date -> times.as(type, date.atStartOfDay()))
                .map(next -> withNext(compared, next, type))
                .orElseThrow(() -> ValueOrder.incomparable(text, type, compared.column()));
    }

    private static ConditionNode ofEnum(ConditionNode.Compared compared, Class<?> type) {
        if (compared.comparison() == ConditionNode.Comparison.EQUAL) {
            return new ConditionNode.Typed(compared, type);
        }
        Object bound = compared.value() instanceof String text
                ? StringConstants.parse(text, type, TimeFormats.NONE)
                        .orElseThrow(() -> ValueOrder.incomparable(text, type, compared.column()))
                : compared.value();
        return new ConditionNode.Typed(
                type.isInstance(bound) ? inDeclarationOrder(compared, bound, type) : compared, type);
    }

    /** Files store the names of enum constants, whose order is another one: lists those that satisfy the comparison. */
    private static ConditionNode inDeclarationOrder(ConditionNode.Compared compared, Object bound, Class<?> type) {
        String column = compared.column();
        List<?> constants = List.of(type.getEnumConstants());
        ConditionNode byOrdinal =
                new ConditionNode.Compared(compared.column(), compared.comparison(), constants.indexOf(bound));
        List<ConditionNode> matching = constants.stream()
                .filter(constant -> Outcomes.canBeTrue(byOrdinal, name -> Values.of(constants.indexOf(constant))))
                .map(constant -> ConditionNode.equal(column, constant))
                .toList();
        return matching.isEmpty() ? never(column, bound) : new ConditionNode.AnyOf(matching);
    }
}
