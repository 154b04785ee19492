package io.evenkeel.internal.plan;

import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.StateSplitter;
import io.evenkeel.internal.exec.aggregate.TwoStageMerge;
import io.evenkeel.internal.exec.exchange.Redistribution;
import io.evenkeel.internal.exec.window.GroupSplit;
import io.evenkeel.internal.exec.window.WindowSpec;
import java.io.Serializable;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a reducer makes of the rows that exchanges bring it. Immutable.
 *
 * <p>A new kind says its {@link Traits} and gets a method in {@link ReduceVisitor}: nothing compiles before every place that
 * treats kinds differently has answered.
 */
public sealed interface ReduceOperator extends Serializable {

    String describe();

    Traits traits();

    /** Whether the records that it gives may lack what nobody looks at. */
    default boolean isPartial() {
        return false;
    }

    /** The same for records that may. */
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
     * What plans and rules ask of every kind.
     *
     * @param givesKeys whether its rows are pairs with the key by which they came, so that they lie by their keys behind it
     * @param scattersNullKeys whether rows without a key may lie in any partition behind it
     * @param orderDependsOnMemory whether its rows come in another order when memory is short
     * @param splittable inputs that may be read in parts: the parts of one, each with all of the others, make up the result
     */
    record Traits(boolean givesKeys, boolean scattersNullKeys, boolean orderDependsOnMemory, Set<Integer> splittable) {

        /** Copies the inputs. */
        public Traits {
            splittable = Set.copyOf(splittable);
        }
    }

    /** The values as they come, in map order; keys are not looked at. */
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

    /** Keys and values as they come, as pairs, in map order. */
    record Pairs(boolean isPartial) implements ReduceOperator {

        /** Of whole records. */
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

        /** Of whole records. */
        public Aggregate(Combiner<Object, Object> combiner, @Nullable StateSplitter splitter) {
            this(combiner, splitter, false);
        }

        /** Merges each state in one task. */
        public Aggregate(Combiner<Object, Object> combiner) {
            this(combiner, null);
        }

        @Override
        public ReduceOperator partial() {
            return combiner.keepsFirstValue() ? new Aggregate(combiner, splitter, true) : this;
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
     * @param order of the values; null for the one in which they come
     * @param field a pure function, if the order is the natural one of its results with nulls first; otherwise null
     */
    record Group(
            @Nullable SerializableComparator<Object> order,
            @Nullable SerializableFunction<Object, Object> field,
            boolean isPartial)
            implements ReduceOperator {

        /** Of whole records. */
        public Group(@Nullable SerializableComparator<Object> order) {
            this(order, null, false);
        }

        @Override
        public ReduceOperator partial() {
            return new Group(order, field, true);
        }

        /** Values as they come. */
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
     * The values in an order of their keys: a {@link KeyOrder}, or the serializable comparator of a user.
     *
     * @param isInParts whether the rows of a reducer may be read in parts of which each has an order of its own: equal keys are to
     *     lie together, and it does not matter in how many places
     */
    record Sort(boolean isInParts, Comparator<Object> order, boolean isPartial) implements ReduceOperator {

        /** An order of all rows. */
        public Sort() {
            this(false);
        }

        /** Of whole records. */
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
            if (!(order instanceof KeyOrder)) {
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

    /** Two sides joined: pairs of a key and a pair of values, or of a key and a left value, as the type says. */
    record Join(JoinType type, boolean isPartial) implements AnyJoin {

        /** Of whole records. */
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
                splittable.add(0); // a left row meets all right rows of its key in its one part
            }
            if (type.givesPairs() && !type.keepsLeft()) {
                splittable.add(1); // a right row, likewise; and no left row is given by itself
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

        /** One of whole rows. */
        public Cogroup(int sides) {
            this(sides, false);
        }

        @Override
        public ReduceOperator partial() {
            return new Cogroup(sides, true);
        }

        /** Refuses numbers of sides there are no rows for. */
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
     * The hashes of the keys that one side of a join has, in arrays of some at a time; the join reads the same shuffle later.
     *
     * @param side 0 for the left one
     */
    record KeyHashes(JoinType type, int side) implements ReduceOperator {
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
