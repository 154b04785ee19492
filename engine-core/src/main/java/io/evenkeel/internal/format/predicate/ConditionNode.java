package io.evenkeel.internal.format.predicate;

import io.evenkeel.internal.record.TypeMapping;
import java.io.Serializable;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node of a predicate tree. Immutable. */
public sealed interface ConditionNode extends Serializable {

    /** The interface that the public predicate type implements. */
    interface Holder {
        /** Returns the predicate. */
        ConditionNode node();
    }

    /** Returns the tree of a predicate that an application built. */
    static ConditionNode of(Object condition) {
        if (Objects.requireNonNull(condition, "condition") instanceof Holder holder) {
            return holder.node();
        }
        throw new IllegalArgumentException("a condition must be built from Condition.column(…), but this is a "
                + condition.getClass().getName());
    }

    /** Returns the conjunction of an earlier predicate, if there is one, and another. */
    static ConditionNode narrow(Optional<ConditionNode> earlier, ConditionNode next) {
        return earlier.map(first -> first.and(next)).orElse(next);
    }

    /** Returns a test for equality with a value. */
    static ConditionNode equal(String column, Object value) {
        return new Compared(column, Comparison.EQUAL, value);
    }

    /** Returns a test for an inclusive range. */
    static ConditionNode between(String column, Object lowest, Object highest) {
        return new Compared(column, Comparison.AT_LEAST, lowest).and(new Compared(column, Comparison.AT_MOST, highest));
    }

    /** Returns the conjunction of this predicate and another. */
    default ConditionNode and(ConditionNode other) {
        return AllOf.of(this, other);
    }

    /** Returns the disjunction of this predicate and another. */
    default ConditionNode or(ConditionNode other) {
        return AnyOf.of(this, other);
    }

    /** Returns the negation of this predicate. */
    default ConditionNode not() {
        return new Not(this);
    }

    /** A comparison operator. */
    enum Comparison {
        EQUAL("="),
        LESS("<"),
        AT_MOST("<="),
        GREATER(">"),
        AT_LEAST(">=");

        private final String sign;

        Comparison(String sign) {
            this.sign = sign;
        }

        @Override
        public String toString() {
            return sign;
        }
    }

    /** A comparison of a column, on the left, with a constant. */
    record Compared(String column, Comparison comparison, Object value) implements ConditionNode {

        /** Rejects null and collections, with which nothing can be compared. */
        public Compared {
            Objects.requireNonNull(value, "a column is compared with a value; use isNull() for null");
            value = Objects.requireNonNull(TypeMapping.storedForm(value), "an empty optional is null; use isNull()");
            if (value instanceof Collection || (value.getClass().isArray() && !(value instanceof byte[]))) {
                throw new IllegalArgumentException(
                        "column '" + column + "' is compared with several values; use in(…)");
            }
        }

        @Override
        public String toString() {
            return column + " " + comparison + " " + value;
        }
    }

    /** The column has no value. */
    record Missing(String column) implements ConditionNode {

        @Override
        public String toString() {
            return column + " is null";
        }
    }

    /** All of these hold. */
    record AllOf(List<ConditionNode> conditions) implements ConditionNode {

        /** Copies the list. */
        public AllOf {
            conditions = List.copyOf(conditions);
        }

        /** Returns a flat conjunction, so that a long chain does not overflow the stack. */
        public static AllOf of(ConditionNode left, ConditionNode right) {
            return new AllOf(Stream.of(left, right)
                    .flatMap(side -> side instanceof AllOf all ? all.conditions().stream() : Stream.of(side))
                    .toList());
        }

        @Override
        public String toString() {
            return conditions.stream().map(String::valueOf).collect(Collectors.joining(" and ", "(", ")"));
        }
    }

    /** One of these holds. */
    record AnyOf(List<ConditionNode> conditions) implements ConditionNode {

        /** Copies the list. */
        public AnyOf {
            conditions = List.copyOf(conditions);
        }

        /** Returns a flat disjunction, so that a long chain does not overflow the stack. */
        public static AnyOf of(ConditionNode left, ConditionNode right) {
            return new AnyOf(Stream.of(left, right)
                    .flatMap(side -> side instanceof AnyOf any ? any.conditions().stream() : Stream.of(side))
                    .toList());
        }

        @Override
        public String toString() {
            return conditions.isEmpty()
                    ? "false"
                    : conditions.stream().map(String::valueOf).collect(Collectors.joining(" or ", "(", ")"));
        }
    }

    /** A comparison or null test that sees the value of its column as the rows have it: as an instance of a class. */
    record Typed(ConditionNode condition, Class<?> type) implements ConditionNode {

        @Override
        public String toString() {
            return condition.toString();
        }
    }

    /** This does not hold. */
    record Not(ConditionNode condition) implements ConditionNode {

        @Override
        public String toString() {
            return "not " + condition;
        }
    }
}
