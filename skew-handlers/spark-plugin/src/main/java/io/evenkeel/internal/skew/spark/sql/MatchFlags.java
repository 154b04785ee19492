package io.evenkeel.internal.skew.spark.sql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.Attribute;
import org.apache.spark.sql.catalyst.expressions.Expression;
import org.apache.spark.sql.catalyst.expressions.GenericInternalRow;
import org.apache.spark.sql.catalyst.expressions.JoinedRow;
import org.apache.spark.sql.catalyst.expressions.SortOrder;
import org.apache.spark.sql.catalyst.expressions.UnsafeProjection;
import org.apache.spark.sql.catalyst.expressions.UnsafeRow;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.types.DataTypes;

/**
 * Combines the results of an existence join in which several tasks have tested the same rows, each against a part of
 * the other side. A row has a match if any task found one.
 *
 * <p>Rows are identified by their bytes, since their order can differ between tasks. Identical rows have identical
 * matches, and the first task that reads a partition reports how many of them there are. Stateless.
 */
final class MatchFlags {

    private static final int ROW = 0;
    private static final int IS_COPY = 1;
    private static final int IS_MATCHED = 2;

    private MatchFlags() {}

    /**
     * Returns each tested row once, with its flag.
     *
     * @param perTask an existence join, whose last column is the flag
     * @param sources for each of its tasks, which partition of rows it tests
     */
    static SparkPlan combine(SparkPlan perTask, List<Integer> sources, int partitions) {
        List<Attribute> output = Plans.output(perTask);
        List<Expression> columns = output.subList(0, output.size() - 1).stream()
                .map(column -> Expressions.bound(column, output))
                .toList();
        Set<Integer> seen = new HashSet<>();
        List<Boolean> isFirst = new ArrayList<>();
        sources.forEach(source -> isFirst.add(seen.add(source)));
        Attribute bytes = Expressions.attribute(DataTypes.BinaryType);
        SparkPlan votes = Plans.scan(
                Partitions.map(Plans.execute(perTask), new Vote(columns, isFirst)),
                List.of(
                        bytes,
                        Expressions.attribute(DataTypes.BooleanType),
                        Expressions.attribute(DataTypes.BooleanType)),
                List.of());
        // The votes for a match sort before the copies of their row, so one pass needs no buffer.
        SortOrder copiesLast = Expressions.ascending(Plans.output(votes).get(IS_COPY));
        SparkPlan sorted = Plans.sorted(
                Plans.hashed(votes, List.of(bytes), partitions), List.of(Expressions.ascending(bytes), copiesLast));
        return Plans.scan(Partitions.map(Plans.execute(sorted), new Decide(columns.size())), output, List.of());
    }

    private record Vote(List<Expression> columns, List<Boolean> isFirst) implements Partitions.Mapper {
        @Override
        public Iterator<InternalRow> call(Integer task, Iterator<InternalRow> rows) {
            UnsafeProjection withoutFlag = Expressions.projection(columns);
            boolean isCopy = isFirst.get(task);
            return Partitions.transform(rows, row -> {
                boolean isMatched = row.getBoolean(columns.size());
                return isCopy || isMatched
                        ? new GenericInternalRow(
                                new Object[] {withoutFlag.apply(row).getBytes(), isCopy, isMatched})
                        : null;
            });
        }
    }

    private record Decide(int columns) implements Partitions.Mapper {
        @Override
        public Iterator<InternalRow> call(Integer partition, Iterator<InternalRow> votes) {
            byte[][] lastMatched = new byte[1][];
            UnsafeRow row = new UnsafeRow(columns);
            return Partitions.transform(votes, vote -> {
                byte[] bytes = vote.getBinary(ROW);
                if (!vote.getBoolean(IS_COPY)) {
                    lastMatched[0] = bytes;
                    return null;
                }
                row.pointTo(bytes, bytes.length);
                boolean isMatched = vote.getBoolean(IS_MATCHED) || Arrays.equals(bytes, lastMatched[0]);
                return new JoinedRow(row, new GenericInternalRow(new Object[] {isMatched}));
            });
        }
    }
}
