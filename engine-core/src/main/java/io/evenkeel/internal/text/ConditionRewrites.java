package io.evenkeel.internal.text;

import io.evenkeel.error.EngineException;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.file.ConditionNode;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import java.lang.invoke.MethodType;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Adapts conditions to the rows that are read, so that they select the rows of the equivalent filter. Stateless. */
public final class ConditionRewrites {

    private ConditionRewrites() {}

    /** Replaces each comparison, null test and typed node of a condition. */
    public static Condition mapLeaves(Condition condition, UnaryOperator<Condition> change) {
        if (condition instanceof ConditionNode.AllOf all) {
            return new ConditionNode.AllOf(all.conditions().stream()
                    .map(each -> mapLeaves(each, change))
                    .toList());
        } else if (condition instanceof ConditionNode.AnyOf any) {
            return new ConditionNode.AnyOf(any.conditions().stream()
                    .map(each -> mapLeaves(each, change))
                    .toList());
        } else if (condition instanceof ConditionNode.Not not) {
            return new ConditionNode.Not(mapLeaves(not.condition(), change));
        }
        return change.apply(condition);
    }

    /** The same condition on other column names. */
    public static Condition renamed(Condition condition, UnaryOperator<String> names) {
        return mapLeaves(condition, leaf -> {
            if (leaf instanceof ConditionNode.Typed typed) {
                return new ConditionNode.Typed(renamed(typed.condition(), names), typed.type());
            } else if (leaf instanceof ConditionNode.Compared compared) {
                return new ConditionNode.Compared(
                        names.apply(compared.column()), compared.comparison(), compared.value());
            }
            return leaf instanceof ConditionNode.Missing missing
                    ? new ConditionNode.Missing(names.apply(missing.column()))
                    : leaf;
        });
    }

    /**
     * Compares the columns that a record class reads as the types of their components.
     *
     * @param times the reader's options, with which string constants are parsed
     */
    public static Condition forRecords(Condition condition, Class<?> record, TimeFormats times) {
        return forRecords(condition, record, times, RecordColumns.of(record)::componentOf);
    }

    /** The same, given the index of the component that each column is read into. */
    public static Condition forRecords(
            Condition condition, Class<?> record, TimeFormats times, Function<String, OptionalInt> components) {
        return typed(condition, times, column -> {
            OptionalInt index = components.apply(column);
            return index.isPresent()
                    ? boxed(RowClass.of(record)
                            .properties()
                            .get(index.getAsInt())
                            .type()
                            .javaClass())
                    : Object.class;
        });
    }

    private static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    /**
     * Compares columns as the classes that rows have them as.
     *
     * @param types the boxed class of each column; {@code Object} if its values are compared as they are stored
     */
    public static Condition typed(Condition condition, Function<String, Class<?>> types) {
        return typed(condition, TimeFormats.NONE, types);
    }

    private static Condition typed(Condition condition, TimeFormats times, Function<String, Class<?>> types) {
        TimeFormats zoned = times.zone() == null ? times.withZone(ZoneOffset.UTC) : times;
        return mapLeaves(condition, leaf -> {
            Class<?> type = types.apply(Outcomes.columns(leaf).iterator().next());
            if (type == String.class
                    || type == byte[].class
                    || FieldType.of(type).isEmpty()) {
                return leaf;
            }
            return leaf instanceof ConditionNode.Compared compared
                    ? typed(compared, type, zoned)
                    : new ConditionNode.Typed(leaf, type);
        });
    }

    private static Condition typed(ConditionNode.Compared compared, Class<?> type, TimeFormats times) {
        if (ValueOrder.isComparedAsString(type)) {
            boolean isOrdered = type.isEnum()
                    && type.isInstance(compared.value())
                    && compared.comparison() != ConditionNode.Comparison.EQUAL;
            return new ConditionNode.Typed(isOrdered ? inDeclarationOrder(compared, type) : compared, type);
        }
        if (compared.value() instanceof String text) {
            return withParsed(compared, text, type, times);
        }
        try {
            Object constant = ValueOrder.comparable(compared.value(), type, compared.column());
            return new ConditionNode.Typed(
                    new ConditionNode.Compared(compared.column(), compared.comparison(), constant), type);
        } catch (EngineException e) {
            // The stored value may still be comparable with it, as an epoch number is with a long.
            return compared;
        }
    }

    /** The strings in a file are not in the order of their values, so a bound must be a value of the type. */
    private static Condition withParsed(
            ConditionNode.Compared compared, String text, Class<?> type, TimeFormats times) {
        String column = compared.column();
        ConditionNode.Comparison comparison = compared.comparison();
        Optional<Object> constant = StringConstants.parse(text, type, times);
        if (constant.isEmpty()) {
            if (comparison == ConditionNode.Comparison.EQUAL || text.isBlank() || type == UUID.class) {
                // Strings still serve to exclude a word such as "n/a", and as prefixes of UUIDs.
                return compared;
            }
            constant = StringConstants.dateAfter(text, type)
                    .flatMap(date -> StringConstants.parse(
                            date.toString(), type, TimeFormats.NONE.withZone(Objects.requireNonNull(times.zone()))));
            boolean isUpperBound =
                    comparison == ConditionNode.Comparison.LESS || comparison == ConditionNode.Comparison.AT_MOST;
            comparison = isUpperBound ? ConditionNode.Comparison.LESS : ConditionNode.Comparison.AT_LEAST;
        }
        Object value = constant.orElseThrow(() -> ValueOrder.incomparable(text, type, column));
        return new ConditionNode.Typed(new ConditionNode.Compared(column, comparison, value), type);
    }

    /** Files store the names of enum constants, whose order is another one: lists those that satisfy the comparison. */
    private static Condition inDeclarationOrder(ConditionNode.Compared compared, Class<?> type) {
        Condition.Column column = Condition.column(compared.column());
        List<?> constants = List.of(type.getEnumConstants());
        Condition byOrdinal = new ConditionNode.Compared(
                compared.column(), compared.comparison(), constants.indexOf(compared.value()));
        Object[] matching = constants.stream()
                .filter(constant -> Outcomes.canBeTrue(byOrdinal, name -> Values.of(constants.indexOf(constant))))
                .toArray();
        // An empty list would be false for null, where a comparison is unknown.
        return matching.length > 0
                ? column.in(matching)
                : column.equalTo(compared.value()).and(column.notEqualTo(compared.value()));
    }
}
