package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import java.time.ZoneOffset;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Adapts predicates to the rows that are read, so that they select the rows of the equivalent filter. Stateless. */
public final class ConditionRewrites {

    private ConditionRewrites() {}

    /** Replaces each comparison, null test and typed node of a predicate. */
    public static ConditionNode mapLeaves(ConditionNode condition, UnaryOperator<ConditionNode> change) {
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

    /** Returns the same predicate on other column names. */
    public static ConditionNode renamed(ConditionNode condition, UnaryOperator<String> names) {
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
    public static ConditionNode forRecords(ConditionNode condition, RowClass record, TimeFormats times) {
        return forRecords(condition, record, times, RecordColumns.of(record)::componentOf);
    }

    /** Returns the typed predicate, given the index of the component that each column is read into. */
    public static ConditionNode forRecords(
            ConditionNode condition, RowClass record, TimeFormats times, Function<String, OptionalInt> components) {
        return typed(condition, times, column -> {
            OptionalInt index = components.apply(column);
            return index.isPresent()
                    ? Primitives.box(
                            record.properties().get(index.getAsInt()).type().javaClass())
                    : Object.class;
        });
    }

    /**
     * Compares columns as the classes that rows have them as.
     *
     * @param types the boxed class of each column; {@code Object} if its values are compared as they are stored
     */
    public static ConditionNode typed(ConditionNode condition, Function<String, Class<?>> types) {
        return typed(condition, TimeFormats.NONE, types);
    }

    /** Returns the typed predicate, given the options with which string constants are parsed. */
    public static ConditionNode typed(ConditionNode condition, TimeFormats times, Function<String, Class<?>> types) {
        TimeFormats zoned = times.zone() == null ? times.withZone(ZoneOffset.UTC) : times;
        return mapLeaves(condition, leaf -> {
            Class<?> type = types.apply(Outcomes.columns(leaf).iterator().next());
            if (type == String.class
                    || type == byte[].class
                    || FieldType.of(type).isEmpty()) {
                return leaf;
            }
            return leaf instanceof ConditionNode.Compared compared
                    ? TypedComparisons.of(compared, type, zoned)
                    : new ConditionNode.Typed(leaf, type);
        });
    }
}
