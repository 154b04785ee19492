package io.evenkeel.internal.format.text;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.scan.BatchPredicate;
import io.evenkeel.internal.format.scan.ScanLayout;
import io.evenkeel.internal.record.Primitives;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * Compiles a reader's predicate to a test of vectors that selects the same rows as {@link Outcomes}. Comparisons of numbers
 * and times run on words; for everything else it calls {@code Outcomes} itself. An instance is confined to one thread.
 */
public final class VectorizedConditions {

    private static final Set<Class<?>> INTEGERS = Set.of(Byte.class, Short.class, Integer.class, Long.class);

    /** The classes whose values compare as equal if and only if {@code equals} says so. */
    private static final Set<Class<?>> HASHED =
            Set.of(Long.class, String.class, LocalDate.class, Instant.class, UUID.class);

    /** Fewer comparisons of words take less time than a lookup. */
    private static final int MIN_HASHED_VALUES = 16;

    /** These bits have the same meaning in {@link BatchPredicate#compared}. */
    private static final int ALL_SIDES = Values.BELOW | Values.EQUAL | Values.ABOVE | Values.APART;

    private final Map<String, ScanLayout> columns;
    private final Function<String, Values> constants;

    private VectorizedConditions(Map<String, ScanLayout> columns, Function<String, Values> constants) {
        this.columns = columns;
        this.constants = constants;
    }

    /**
     * Compiles a predicate whose constants are comparable with the decoded values.
     *
     * @param columns the layouts of the columns that are decoded, by name
     * @param constants the value that each other column has in all rows
     */
    public static BatchPredicate of(
            ConditionNode condition, Map<String, ScanLayout> columns, Function<String, Values> constants) {
        return new VectorizedConditions(columns, constants).compile(condition, false);
    }

    /**
     * Compiles a predicate on the components of CSV or JSON rows. Returns empty if it names another column, or if a
     * comparison needs the text of a value.
     */
    public static Optional<BatchPredicate> ofParsed(
            ConditionNode condition, Map<String, ScanLayout> components, Map<String, Values> constants) {
        boolean[] needsText = {false};
        ConditionNode unused = ConditionRewrites.mapLeaves(condition, leaf -> {
            String name = Outcomes.columns(leaf).iterator().next();
            ScanLayout column = components.get(name);
            needsText[0] |= column == null
                    ? !constants.containsKey(name)
                    : !column.isScalar() || !isDecidedByValue(leaf, typeOf(column), false);
            return leaf;
        });
        try {
            return needsText[0]
                    ? Optional.empty()
                    : Optional.of(of(condition, components, name -> Objects.requireNonNull(constants.get(name))));
        } catch (EngineException e) {
            return Optional.empty(); // a partition value cannot be compared, which may not matter for some rows
        }
    }

    /** @param isTyped whether the text is parsed as the component's type before it is tested */
    private static boolean isDecidedByValue(ConditionNode node, Class<?> type, boolean isTyped) {
        if (node instanceof ConditionNode.Typed typed) {
            return typed.type() == type && isDecidedByValue(typed.condition(), type, true);
        } else if (node instanceof ConditionNode.Compared compared) {
            Object constant = compared.value();
            if (type == String.class) {
                return constant instanceof String;
            }
            return isTyped
                    && (!ValueOrder.isComparedAsString(type) || ValueOrder.withNames(constant) instanceof String);
        } else if (node instanceof ConditionNode.Missing) {
            return isTyped || type == String.class;
        }
        return operands(node).stream().allMatch(operand -> isDecidedByValue(operand, type, isTyped));
    }

    private static List<ConditionNode> operands(ConditionNode node) {
        if (node instanceof ConditionNode.AllOf all) {
            return all.conditions();
        }
        return node instanceof ConditionNode.AnyOf any
                ? any.conditions()
                : List.of(((ConditionNode.Not) node).condition());
    }

    private static Class<?> typeOf(ScanLayout column) {
        return Primitives.box(column.valueType());
    }

    /** Negations move to the leaves, where the unknown outcome of a comparison with null counts as false. */
    private BatchPredicate compile(ConditionNode node, boolean isNegated) {
        if (node instanceof ConditionNode.Not not) {
            return compile(not.condition(), !isNegated);
        }
        ConditionNode wanted = isNegated ? node.not() : node;
        Set<String> names = Outcomes.columns(node);
        if (names.stream().noneMatch(columns::containsKey)) {
            return BatchPredicate.constant(Outcomes.canBeTrue(wanted, constants::apply));
        }
        ScanLayout only = names.size() == 1 ? columns.get(names.iterator().next()) : null;
        Optional<BatchPredicate> lookup = only == null ? Optional.empty() : inSet(node, isNegated, only);
        if (lookup.isPresent()) {
            return lookup.get();
        }
        boolean isJunction = node instanceof ConditionNode.AllOf || node instanceof ConditionNode.AnyOf;
        if (only == null || (isJunction && !BatchPredicate.hasDictionary(only))) {
            return BatchPredicate.combined(
                    operands(node).stream()
                            .map(operand -> compile(operand, isNegated))
                            .toList(),
                    (node instanceof ConditionNode.AllOf) != isNegated);
        }
        return onWords(node, isNegated, only)
                .orElseGet(() -> BatchPredicate.ofValues(only, value -> {
                    Values values = Values.of(value == null ? null : ValueOrder.withNames(value));
                    return Outcomes.canBeTrue(wanted, name -> values);
                }));
    }

    /** Returns a hash lookup for a long {@code IN} list whose constants match exactly the values that they equal. */
    private static Optional<BatchPredicate> inSet(ConditionNode node, boolean isNegated, ScanLayout column) {
        Class<?> type = typeOf(column);
        Class<?> keyType = INTEGERS.contains(type) ? Long.class : type;
        if (!(node instanceof ConditionNode.AnyOf any)
                || any.conditions().size() < MIN_HASHED_VALUES
                || !HASHED.contains(keyType)) {
            return Optional.empty();
        }
        Set<Object> keys = new HashSet<>();
        for (ConditionNode operand : any.conditions()) {
            if (!(untyped(operand, type) instanceof ConditionNode.Compared compared)
                    || compared.comparison() != ConditionNode.Comparison.EQUAL
                    || !keyType.isInstance(widened(compared.value(), type))) {
                return Optional.empty();
            }
            keys.add(widened(compared.value(), type));
        }
        return Optional.of(BatchPredicate.ofValues(
                column, value -> value != null && keys.contains(widened(value, type)) != isNegated));
    }

    /** Removes a conversion that changes no value of a type. */
    private static ConditionNode untyped(ConditionNode leaf, Class<?> type) {
        return leaf instanceof ConditionNode.Typed typed
                        && (typed.type() == type || INTEGERS.containsAll(List.of(type, typed.type())))
                ? typed.condition()
                : leaf;
    }

    private static Optional<BatchPredicate> onWords(ConditionNode leaf, boolean isNegated, ScanLayout column) {
        Class<?> type = typeOf(column);
        if (!(untyped(leaf, type) instanceof ConditionNode.Compared compared)
                || !(widened(compared.value(), type) instanceof Comparable<?> constant)
                || constant.equals(Double.NaN)) {
            return Optional.empty();
        }
        int sides = Outcomes.sidesOf(compared.comparison());
        return BatchPredicate.compared(column, constant, isNegated ? ALL_SIDES & ~sides : sides);
    }

    /** Returns an integer in the class in which it is compared with values of a type, and other constants as they are. */
    private static Object widened(Object constant, Class<?> type) {
        if (!INTEGERS.contains(constant.getClass())) {
            return constant;
        }
        Number integer = (Number) constant;
        if (type == Double.class) {
            return integer.doubleValue();
        }
        return type == BigDecimal.class ? BigDecimal.valueOf(integer.longValue()) : Long.valueOf(integer.longValue());
    }
}
