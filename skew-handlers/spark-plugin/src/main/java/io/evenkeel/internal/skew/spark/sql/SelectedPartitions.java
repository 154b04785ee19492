package io.evenkeel.internal.skew.spark.sql;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.spark.Dependency;
import org.apache.spark.NarrowDependency;
import org.apache.spark.Partition;
import org.apache.spark.TaskContext;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.jspecify.annotations.Nullable;

/**
 * An RDD whose partitions are chosen from another's, in any order and any number of times.
 *
 * <p>Methods that return a {@code Seq} are declared with the immutable one. That is Spark's signature in Scala 2.13,
 * and the compiler adds a bridge method for Scala 2.12.
 */
final class SelectedPartitions extends RDD<InternalRow> {

    private static final long serialVersionUID = 1;

    private final Selection selection;

    /** Partition i is the parent's partition {@code indexes[i]}, or empty for -1. */
    SelectedPartitions(RDD<InternalRow> parent, List<Integer> indexes) {
        super(parent, parent.elementClassTag());
        this.selection = new Selection(
                parent, indexes.stream().mapToInt(Integer::intValue).toArray());
    }

    @Override
    public scala.collection.immutable.Seq<Dependency<?>> getDependencies() {
        return Reflection.scalaList(List.<Dependency<?>>of(selection));
    }

    @Override
    public Partition[] getPartitions() {
        Partition[] parents = selection.rdd().partitions();
        int[] indexes = selection.indexes;
        return IntStream.range(0, indexes.length)
                .mapToObj(i -> new Selected(i, indexes[i] < 0 ? null : parents[indexes[i]]))
                .toArray(Partition[]::new);
    }

    @Override
    public scala.collection.Iterator<InternalRow> compute(Partition partition, TaskContext context) {
        Partition parent = ((Selected) partition).parent();
        scala.collection.Iterable<InternalRow> none = Reflection.scalaList(List.of());
        return parent == null ? none.iterator() : selection.rdd().iterator(parent, context);
    }

    private record Selected(int index, @Nullable Partition parent) implements Partition {}

    private static final class Selection extends NarrowDependency<InternalRow> {

        private static final long serialVersionUID = 1;

        private final int[] indexes;

        Selection(RDD<InternalRow> parent, int[] indexes) {
            super(parent);
            this.indexes = indexes;
        }

        @Override
        public scala.collection.immutable.Seq<Object> getParents(int partition) {
            return Reflection.scalaList(indexes[partition] < 0 ? List.of() : List.<Object>of(indexes[partition]));
        }
    }
}
