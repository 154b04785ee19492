package io.evenkeel.file;

import io.evenkeel.internal.file.ConditionNode;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;

/**
 * Which rows of an input are read, by the values of its columns. Files and parts of files that can't have such rows, as their
 * paths or their statistics tell, are not read at all. Immutable.
 *
 * <pre>{@code
 * import static io.evenkeel.file.Condition.column;
 *
 * session.csv("visits").where(column("dt").atLeast("2026-12-01").and(column("country").in("DE", "AT")))
 * }</pre>
 *
 * <p>As in SQL, a row whose value is null is left out by every comparison and by its opposite; {@link Column#isNull} finds it.
 * A column is compared as the rows have it: as the type of its record component, if there is one. Numbers are compared as by
 * Java's operators: one that meets a {@code double} or {@code float} is converted to that type, and NaN is neither equal to, less
 * than nor greater than anything. Enum components are in the order of their declaration.
 * A text is compared with dates, times, numbers and UUIDs as the value that it says. Not to be implemented by programs.
 */
public interface Condition extends Serializable {

    /** A column of the input, to say something of its values. */
    static Column column(String name) {
        return new Column(name);
    }

    /** Rows for which this and the other condition hold. */
    default Condition and(Condition other) {
        return new ConditionNode.AllOf(List.of(this, other));
    }

    /** Rows for which this or the other condition holds. */
    default Condition or(Condition other) {
        return new ConditionNode.AnyOf(List.of(this, other));
    }

    /** Rows for which this does not hold; those of which nothing can be said, for a null, are left out here as well. */
    default Condition not() {
        return new ConditionNode.Not(this);
    }

    /** A column by its name, exactly as the input has it. Immutable. */
    record Column(String name) {

        /** Rows with this value. */
        public Condition equalTo(Object value) {
            return new ConditionNode.Compared(name, ConditionNode.Comparison.EQUAL, value);
        }

        /** Rows with another value. */
        public Condition notEqualTo(Object value) {
            return equalTo(value).not();
        }

        /** Rows with a smaller value. */
        public Condition lessThan(Object value) {
            return new ConditionNode.Compared(name, ConditionNode.Comparison.LESS, value);
        }

        /** Rows with this value or a smaller one. */
        public Condition atMost(Object value) {
            return new ConditionNode.Compared(name, ConditionNode.Comparison.AT_MOST, value);
        }

        /** Rows with a greater value. */
        public Condition greaterThan(Object value) {
            return new ConditionNode.Compared(name, ConditionNode.Comparison.GREATER, value);
        }

        /** Rows with this value or a greater one. */
        public Condition atLeast(Object value) {
            return new ConditionNode.Compared(name, ConditionNode.Comparison.AT_LEAST, value);
        }

        /** Rows with a value from one to another, both included. */
        public Condition between(Object lowest, Object highest) {
            return atLeast(lowest).and(atMost(highest));
        }

        /** Rows with one of these values; none if there are no values. */
        public Condition in(Object... values) {
            return new ConditionNode.AnyOf(
                    Arrays.stream(values).map(this::equalTo).toList());
        }

        /** Rows without a value. */
        public Condition isNull() {
            return new ConditionNode.Missing(name);
        }

        /** Rows with any value. */
        public Condition isNotNull() {
            return isNull().not();
        }
    }
}
