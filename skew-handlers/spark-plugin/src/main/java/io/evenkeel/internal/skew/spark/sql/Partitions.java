package io.evenkeel.internal.skew.spark.sql;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.apache.spark.SparkContext;
import org.apache.spark.api.java.function.Function2;
import org.apache.spark.rdd.RDD;
import org.apache.spark.rdd.UnionRDD;
import org.apache.spark.sql.catalyst.InternalRow;
import org.jspecify.annotations.Nullable;
import scala.reflect.ClassTag$;

/**
 * Rearranges and processes the partitions of RDDs. Functions that run in tasks are named classes, because serialized
 * lambdas do not survive the relocation of packages in the jar. Stateless.
 */
final class Partitions {

    private Partitions() {}

    /** Turns the rows of a partition, given with its index, into other rows. Rows are reused, as in Spark. */
    interface Mapper extends Function2<Integer, Iterator<InternalRow>, Iterator<InternalRow>> {
        @Override
        Iterator<InternalRow> call(Integer partition, Iterator<InternalRow> rows);
    }

    /** Reduces the rows of a partition to a small result for the driver. */
    interface Summarizer<T extends Serializable> extends Serializable {
        T summarize(Iterator<InternalRow> rows);
    }

    static RDD<InternalRow> map(RDD<InternalRow> rows, Mapper mapper) {
        return rows.toJavaRDD().mapPartitionsWithIndex(mapper, false).rdd();
    }

    /** Runs a job and returns one result for each partition. */
    static <T extends Serializable> List<T> summarize(RDD<InternalRow> rows, Summarizer<T> summarizer) {
        List<byte[]> results = rows.toJavaRDD()
                .mapPartitionsWithIndex(new Serializing(summarizer), false)
                .collect();
        return results.stream()
                .map(bytes -> Partitions.<T>deserialize(bytes).get(0))
                .toList();
    }

    /** Returns an RDD whose partition i is the partition {@code indexes[i]}, or empty for -1. Indexes may repeat. */
    static RDD<InternalRow> select(RDD<InternalRow> rows, List<Integer> indexes) {
        return new SelectedPartitions(rows, indexes);
    }

    /** Returns empty partitions that depend on no other RDD. */
    static RDD<InternalRow> empty(SparkContext context, int partitions) {
        RDD<InternalRow> none = context.emptyRDD(ClassTag$.MODULE$.apply(InternalRow.class));
        return select(none, Collections.nCopies(partitions, -1));
    }

    @SuppressWarnings("unchecked") // the class of a generic type
    static RDD<InternalRow> union(List<RDD<InternalRow>> parts) {
        RDD<InternalRow> first = parts.get(0);
        return parts.size() == 1
                ? first
                : Reflection.create(UnionRDD.class, first.context(), parts, first.elementClassTag());
    }

    /** Returns the results of a function that are not null. */
    static Iterator<InternalRow> transform(Iterator<InternalRow> rows, RowFunction function) {
        return new Iterator<>() {
            private @Nullable InternalRow next;

            @Override
            public boolean hasNext() {
                while (next == null && rows.hasNext()) {
                    next = function.apply(rows.next());
                }
                return next != null;
            }

            @Override
            public InternalRow next() {
                InternalRow row = hasNext() ? next : null;
                if (row == null) {
                    throw new NoSuchElementException();
                }
                next = null;
                return row;
            }
        };
    }

    /** Returns the row that replaces a row, or null to drop it. */
    interface RowFunction {
        @Nullable
        InternalRow apply(InternalRow row);
    }

    @SuppressWarnings("unchecked") // written by Serializing
    private static <T> List<T> deserialize(byte[] bytes) {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            return List.of((T) in.readObject());
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("cannot read the result of a task", e);
        }
    }

    /** Returns results as bytes, which need no registration with the job's serializer. */
    private record Serializing(Summarizer<?> summarizer)
            implements Function2<Integer, Iterator<InternalRow>, Iterator<byte[]>> {
        @Override
        public Iterator<byte[]> call(Integer partition, Iterator<InternalRow> rows) throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(summarizer.summarize(rows));
            }
            return List.of(bytes.toByteArray()).iterator();
        }
    }
}
