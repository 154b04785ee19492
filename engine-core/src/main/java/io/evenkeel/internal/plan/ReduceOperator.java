package io.evenkeel.internal.plan;

import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.StateSplitter;
import io.evenkeel.internal.exec.aggregate.TwoStageMerge;
import io.evenkeel.internal.exec.exchange.Redistribution;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.RandomOperator;
import io.evenkeel.internal.exec.window.GroupLimit;
import io.evenkeel.internal.exec.window.GroupSplit;
import io.evenkeel.internal.exec.window.WindowSpec;
import java.io.Serializable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The operator that a reducer applies to the rows from its exchanges. Immutable.
 *
 * <p>A new kind declares its {@link Traits} and gets a method in {@link ReduceVisitor}, so the code does not compile
 * until every visitor handles it.
 */
public sealed interface ReduceOperator extends Serializable {

    String describe();

    Traits traits();

    /** Returns whether unused columns may be pruned from its output records. */
    default boolean isPartial() {
        return false;
    }

    /** Returns the variant of this operator for records with pruned columns. */
    default ReduceOperator partial() {
        return this;
    }

    /** Returns how several tasks can compute one hot partition whose rows cannot simply be read in parts. */
    default Optional<Redistribution> redistribution() {
        return Optional.empty();
    }

    /** Calls the visitor's method for this kind. */
    <R> R accept(ReduceVisitor<R> visitor) throws Exception;

    /**
     * The properties that plans and rules need of every kind.
     *
     * @param emitsKeys whether its output rows are pairs with their shuffle key, so that the output is partitioned by
     *     key
     * @param scattersNullKeys whether rows with a null key may be in any output partition
     * @param orderDependsOnMemory whether its row order changes when memory is short
     * @param splittable inputs that may be read in parts: the parts of one, each with all of the others, make up the
     *     result
     */
    record Traits(boolean emitsKeys, boolean scattersNullKeys, boolean orderDependsOnMemory, Set<Integer> splittable) {

        /** Copies the inputs. */
        public Traits {
            splittable = Set.copyOf(splittable);
        }
    }

    /** Emits the values in map order; keys are ignored. */
    record Rows(boolean isPartial) implements ReduceOperator {

        /** Creates the operator for whole records. */
        public Rows() {
            this(false);
        }

        @Override
        public ReduceOperator partial() {
            return new Rows(true);
        }

        @Override
        public String describe() {
            return "read rows";
        }

        @Override
        public Traits traits() {
            return new Traits(false, false, false, Set.of(0));
        }

        @Override
        public <R> R accept(ReduceVisitor<R> visitor) throws Exception {
            return visitor.rows(this);
        }
    }

    /** Emits keys and values as pairs, in map order. */
    record Pairs(boolean isPartial) implements ReduceOperator {

        /** Creates the operator for whole records. */
        public Pairs() {
            this(false);
        }

        @Override
        public ReduceOperator partial() {
            return new Pairs(true);
        }

        @Override
        public String describe() {
            return "read pairs";
        }

        @Override
        public Traits traits() {
            return new Traits(true, false, false, Set.of());
        }

        @Override
        public <R> R accept(ReduceVisitor<R> visitor) throws Exception {
            return visitor.pairs(this);
        }
    }

    /**
     * One pair per key, its values combined.
     *
     * @param splitter finishes large states in parallel; null unless only the aggregator's finish function reads the result
     */
    record Aggregate(
            Combiner<Object, Object> combiner, @Nullable StateSplitter splitter, boolean isPartial)
            implements ReduceOperator {

        /** Creates the operator for whole records. */
        public Aggregate(Combiner<Object, Object> combiner, @Nullable StateSplitter splitter) {
            this(combiner, splitter, false);
        }

        /** Merges each state in one task. */
        public Aggregate(Combiner<Object, Object> combiner) {
            this(combiner, null);
        }

        @Override
        public ReduceOperator partial() {
            return combiner.retainsValues() ? new Aggregate(combiner, splitter, true) : this;
        }

        @Override
        public Optional<Redistribution> redistribution() {
            return Optional.of(new TwoStageMerge(combiner, splitter));
        }

        @Override
        public String describe() {
            return "aggregate " + combiner.describe();
        }

        @Override
        public Traits traits() {
            return new Traits(true, false, true, Set.of());
        }

        @Override
        public <R> R accept(ReduceVisitor<R> visitor) throws Exception {
            return visitor.aggregate(this);
        }
    }

    /**
     * One pair per key, with an iterable of its values, which may be larger than memory.
     *
     * @param order of the values; null for arrival order
     * @param field a pure function, if the order is the natural one of its results with nulls first; otherwise null
     */
    record Group(
            @Nullable SerializableComparator<Object> order,
            @Nullable SerializableFunction<Object, Object> field,
            boolean isPartial)
            implements ReduceOperator {

        /** Creates the operator for whole records. */
        public Group(@Nullable SerializableComparator<Object> order) {
            this(order, null, false);
        }

        @Override
        public ReduceOperator partial() {
            return new Group(order, field, true);
        }

        /** Creates a grouping with values in arrival order. */
        public Group() {
            this(null);
        }

        @Override
        public String describe() {
            return order == null ? "group" : "group and sort";
        }

        @Override
        public Optional<Redistribution> redistribution() {
            return Optional.of(new GroupSplit(1, order, field));
        }

        @Override
        public Traits traits() {
            return new Traits(true, false, false, Set.of());
        }

        @Override
        public <R> R accept(ReduceVisitor<R> visitor) throws Exception {
            return visitor.group(this);
        }
    }

    /**
     * Sorts the values by key, with a {@link KeyOrder} or a user's serializable comparator.
     *
     * @param isInParts whether equal keys only have to be adjacent, in any order. A reducer's rows may then be read in
     *     parts
     */
    record Sort(boolean isInParts, Comparator<Object> order, boolean isPartial) implements ReduceOperator {

        /** Creates a sort of all rows. */
        public Sort() {
            this(false);
        }

        /** Creates the operator for whole records. */
        public Sort(boolean isInParts) {
            this(isInParts, KeyOrder.ASCENDING, false);
        }

        /** Returns a sort of all rows. */
        public static Sort inOrder(Comparator<Object> order) {
            return new Sort(false, order, false);
        }

        @Override
        public ReduceOperator partial() {
            return new Sort(isInParts, order, true);
        }

        @Override
        public String describe() {
            if (isInParts) {
                return "cluster by key";
            } else if (!(order instanceof KeyOrder)) {
                return "sort by a comparator";
            }
            return order.equals(KeyOrder.ASCENDING) ? "sort" : "sort " + order;
        }

        @Override
        public Traits traits() {
            return new Traits(false, false, false, Set.of(0));
        }

        @Override
        public <R> R accept(ReduceVisitor<R> visitor) throws Exception {
            return visitor.sort(this);
        }
    }

    /** A join by key, with or without a further condition. */
    sealed interface AnyJoin extends ReduceOperator {

        JoinType type();
    }

    /**
     * A join whose rows must also satisfy a condition, with the output of a {@link Join}. Unlike there, a row may be
     * unmatched although the other side has its key.
     */
    record ConditionalJoin(JoinType type, JoinMatch match, boolean isPartial) implements AnyJoin {

        @Override
        public ReduceOperator partial() {
            return new ConditionalJoin(type, match, true);
        }

        @Override
        public String describe() {
            return match.describe(type);
        }

        @Override
        public Traits traits() {
            Traits ofKeys = new Join(type).traits();
            Set<Integer> splittable = new TreeSet<>(ofKeys.splittable());
            if (match.kind() == JoinMatch.Kind.AS_OF) {
                splittable.remove(1); // each part would have a latest row of its own
            }
            return new Traits(true, ofKeys.scattersNullKeys(), true, splittable);
        }

        @Override
        public <R> R accept(ReduceVisitor<R> visitor) throws Exception {
            return visitor.conditionalJoin(this);
        }
    }

    /** Joins two sides. Emits each key with a pair of values or with a left value, depending on the join type. */
    record Join(JoinType type, boolean isPartial) implements AnyJoin {

        /** Creates the operator for whole records. */
        public Join(JoinType type) {
            this(type, false);
        }

        @Override
        public ReduceOperator partial() {
            return new Join(type, true);
        }

        @Override
        public String describe() {
            return type.describe();
        }

        @Override
        public Traits traits() {
            Set<Integer> splittable = new TreeSet<>();
            if (!type.keepsRight()) {
                splittable.add(0); // a left row matches all right rows of its key within its part
            }
            if (type.emitsPairs() && !type.keepsLeft()) {
                splittable.add(1); // likewise for a right row; and no left row is emitted alone
            }
            boolean scattersNullKeys = !type.matchesNull() && (type.keepsLeft() || type.keepsRight());
            return new Traits(true, scattersNullKeys, true, splittable);
        }

        @Override
        public <R> R accept(ReduceVisitor<R> visitor) throws Exception {
            return visitor.join(this);
        }
    }

    /** One pair per key, with its values on every side as a {@link io.evenkeel.record.Groups}. */
    record Cogroup(int sides, boolean isPartial) implements ReduceOperator {

        /** Creates the operator for whole records. */
        public Cogroup(int sides) {
            this(sides, false);
        }

        @Override
        public ReduceOperator partial() {
            return new Cogroup(sides, true);
        }

        /** Rejects a number of sides for which there is no row type. */
        public Cogroup {
            if (sides < 2 || sides > 4) {
                throw new IllegalArgumentException("a cogroup has 2 to 4 sides: " + sides);
            }
        }

        @Override
        public String describe() {
            return "cogroup of " + sides;
        }

        @Override
        public Optional<Redistribution> redistribution() {
            return Optional.of(new GroupSplit(sides, null, null));
        }

        @Override
        public Traits traits() {
            return new Traits(true, false, false, Set.of());
        }

        @Override
        public <R> R accept(ReduceVisitor<R> visitor) throws Exception {
            return visitor.cogroup(this);
        }
    }

    /**
     * Emits the key hashes of one side of a join, batched in arrays; the join reads the same shuffle later.
     *
     * @param side 0 for the left side
     * @param allowsSubpartitions whether the job of the join could divide the shuffle, which this one writes for it
     */
    record KeyHashes(JoinType type, int side, boolean allowsSubpartitions) implements ReduceOperator {
        @Override
        public String describe() {
            return "read keys";
        }

        @Override
        public Traits traits() {
            return new Traits(false, false, true, Set.of());
        }

        @Override
        public <R> R accept(ReduceVisitor<R> visitor) throws Exception {
            return visitor.keyHashes(this);
        }
    }

    /** For each pair its key, its value and the results of window functions: {@code Pair(key, Pair(value, results))}. */
    record Window(WindowSpec spec, boolean isPartial) implements ReduceOperator {
        /** Returns the window with the {@link GroupLimit} of a chain of operators. A sample numbers the rows before any filter. */
        public Window readBy(List<Operator<?, ?>> readers) {
            if (readers.size() >= 2
                    && readers.get(0) instanceof MapOperator<?, ?> select
                    && readers.get(1) instanceof FilterOperator<?> filter
                    && readers.stream().noneMatch(RandomOperator.class::isInstance)) {
                return GroupLimit.of(spec, select.function(), filter.predicate())
                        .map(limit -> new Window(spec.limitedBy(limit), isPartial))
                        .orElse(this);
            }
            return this;
        }

        @Override
        public ReduceOperator partial() {
            return new Window(spec, true);
        }

        @Override
        public String describe() {
            return spec.describe();
        }

        @Override
        public Optional<Redistribution> redistribution() {
            return spec.redistribution();
        }

        @Override
        public Traits traits() {
            return new Traits(true, false, false, Set.of());
        }

        @Override
        public <R> R accept(ReduceVisitor<R> visitor) throws Exception {
            return visitor.window(this);
        }
    }
}
