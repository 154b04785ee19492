package io.evenkeel.internal.lambda;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * What a predicate returns, as a tree of tests on parts of its row. A row that reaches {@link Outcome#FALSE} may be dropped without
 * calling the predicate: the call would return false, and have no other effect. Immutable.
 */
public sealed interface Decision {
    /** How a value compares with a constant. A set of these is a bit mask. */
    int BELOW = 1;

    int EQUAL = 2;
    int ABOVE = 4;

    /** The value is NaN. */
    int UNORDERED = 8;

    /** Returns the sides on which a value lies if the sign of its difference satisfies a condition. */
    static int sides(IntPredicate condition) {
        return (condition.test(-1) ? BELOW : 0) | (condition.test(0) ? EQUAL : 0) | (condition.test(1) ? ABOVE : 0);
    }

    /** Returns all tests in the tree. */
    default Stream<Test> tests() {
        return this instanceof Branch branch
                ? Stream.concat(
                        Stream.of(branch.test()),
                        Stream.concat(branch.ifTrue().tests(), branch.ifFalse().tests()))
                : Stream.empty();
    }

    /** A leaf of the tree. */
    enum Outcome implements Decision {
        TRUE,
        FALSE,
        /** The predicate goes on with code that may do anything, such as throwing. */
        UNKNOWN
    }

    /** An inner node of the tree. */
    record Branch(Test test, Decision ifTrue, Decision ifFalse) implements Decision {
        @SuppressWarnings("ReferenceEquality") // outcomes are singletons
        static Decision of(Test test, Decision ifTrue, Decision ifFalse) {
            return ifTrue instanceof Outcome && ifTrue == ifFalse ? ifTrue : new Branch(test, ifTrue, ifFalse);
        }
    }

    /** A test of a row. Only {@link IsNull} is applied to a value that may be null. */
    sealed interface Test {}

    /** A test without side effects about which nothing else is known. */
    record Other() implements Test {}

    /** Whether a class has been initialised, as it must be once a row gets here. Only in a {@link Trace}. */
    record Initialized(Class<?> type) implements Test {}

    /**
     * Whether the path enters a region whose branches meet again. Each row takes both answers in turn. With true, the trace ends with
     * the region, and its result is nested pairs, each of one of its values and the later ones. With false it skips the region, and reads
     * these pairs from its input. Only in a {@linkplain LambdaAnalyzer#traceRegions trace of regions}.
     *
     * @param types those of the values
     * @param roots the expressions before the region, which are no longer {@linkplain Trace#roots roots} of the trace
     */
    record Enters(List<Class<?>> types, List<Value.Expression> roots) implements Test {}

    /** Whether a part of the row is null. */
    record IsNull(InputShape value) implements Test {}

    /**
     * Whether a part of the row lies on one of some sides of a constant.
     *
     * @param constant a {@code Long} for integers, a {@code Double} for floating-point numbers, and otherwise of the value's class
     */
    record Compared(InputShape value, Comparable<?> constant, int sides) implements Test {}

    /** Whether a date or timestamp of the row lies on one of some sides of another one of its class. */
    record Related(InputShape value, InputShape other, int sides) implements Test {

        /** The classes of such values. Their order is that of their first word in a vector, and then of their second. */
        public static final Set<Class<?>> TIMES = Set.of(LocalDate.class, LocalDateTime.class, Instant.class);
    }

    /** Whether a string matches a constant, which has no unpaired surrogates. */
    record Matches(InputShape value, Match match, String constant) implements Test {}

    /** The methods of {@link String} that {@link Matches} stands for. */
    enum Match {
        EQUALS,
        STARTS_WITH,
        ENDS_WITH,
        CONTAINS
    }
}
