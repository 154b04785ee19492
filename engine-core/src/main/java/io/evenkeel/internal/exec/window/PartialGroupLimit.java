package io.evenkeel.internal.exec.window;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.project.StatefulFilter;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.sort.KeyPrefixes;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a {@link GroupLimit} before the shuffle: drops a row if enough earlier rows of its key and its task have a
 * smaller prefix of the first sort field. Immutable.
 *
 * <p>Every attempt of a task must write the same rows, because a hot partition is divided by their positions. So the
 * result depends only on the sequence of rows, and the limits are constants rather than the available memory.
 *
 * @param keys returns the pair of a row's key and its sort key
 */
public record PartialGroupLimit(SerializableFunction<Object, Object> keys, KeyOrder order, int ranks, boolean isDense)
        implements Operator<Object, Object> {

    /** These first rows all pass. */
    private static final int TRIAL_ROWS = 1 << 15;

    /** Later rows are tested only if half of these last rows of the trial could have been dropped. Bounds tighten as rows come. */
    private static final int JUDGED_ROWS = TRIAL_ROWS / 4;

    /** Rows of further keys pass. A hot key is likely to be among the first. */
    private static final int MAX_KEYS = 1 << 12;

    private static final int MAX_PREFIXES = 1 << 17;
    private static final int MAX_KEY_BYTES = 1 << 20;

    /** The estimated size of a key's field without its characters. */
    private static final int FIELD_BYTES = 48;

    private static final Set<Class<?>> SMALL_KEYS =
            Set.of(Boolean.class, Integer.class, Long.class, LocalDate.class, Instant.class, UUID.class);

    /** Fails for a null row, about which nothing is proven. */
    private record Keys(SerializableFunction<Object, Object> key, SerializableFunction<Object, Object> sortKey)
            implements SerializableFunction<Object, Object> {
        @Override
        public Object apply(Object row) throws Exception {
            return new Pair<>(key.apply(Objects.requireNonNull(row)), sortKey.apply(row));
        }
    }

    /**
     * Returns the operator for a window with a limit, if its rows are records or {@link Row}s for which {@code select} cannot fail.
     *
     * @param proven the form of all rows that are not null, if the plan proves one
     */
    public static Optional<PartialGroupLimit> of(
            SerializableFunction<Object, Object> key, WindowSpec spec, Optional<RowForm> proven) {
        GroupLimit limit = spec.limit();
        // Without a branch, every row for which a function returns has passed its cast.
        Optional<RowForm> records = proven.or(() -> Stream.of(key, spec.order().key())
                .map(function -> LambdaAnalyzer.analyze(function, null))
                .filter(analysis -> !analysis.branches() && RecordShape.isPlain(analysis.rowType()))
                .findFirst()
                .map(analysis -> RowForm.Struct.of(RecordShape.of(analysis.rowType()))));
        Keys keys = new Keys(key, spec.order().key());

        return limit != null
                        && spec.order().comparator() instanceof KeyOrder order
                        && records.filter(limit::maySkip).isPresent()
                        && LambdaAnalyzer.isPure(keys)
                ? Optional.of(new PartialGroupLimit(keys, order, limit.ranks(), limit.isDense()))
                : Optional.empty();
    }

    @Override
    public String name() {
        return "partial top " + ranks + " per key";
    }

    @Override
    public boolean seesPartitions() {
        return false;
    }

    @Override
    public boolean isRowByRow() {
        return true;
    }

    @Override
    public boolean isBuiltInPure() {
        return true;
    }

    @Override
    public boolean acceptsBatches() {
        return true;
    }

    @Override
    public Optional<Object> rowFunction() {
        return Optional.of(keys);
    }

    @Override
    public boolean forwardsRows() {
        return true;
    }

    @Override
    public PartsRead partsRead(PartsRead ofOutput) {
        return ofOutput.and(FunctionReads.of(keys).read(PartsRead.ALL));
    }

    @Override
    public Records<Object> open(Records<Object> input, TaskContext context) {
        return new StatefulFilter(input, keys, new Bounds());
    }

    /** Returns the estimated size of a key, which is above the limit unless it is immutable and compared by value. */
    private static long bytesOf(@Nullable Object key) {
        if (key == null || key instanceof Enum<?> || SMALL_KEYS.contains(key.getClass())) {
            return FIELD_BYTES;
        } else if (key instanceof String text) {
            return FIELD_BYTES + (long) Character.BYTES * text.length();
        } else if (key instanceof Row row) {
            return FIELD_BYTES
                    + IntStream.range(0, row.schema().size())
                            .mapToLong(column -> bytesOf(row.get(column)))
                            .sum();
        } else if (!RecordShape.isPlain(key.getClass())) {
            return Integer.MAX_VALUE;
        }
        long bytes = FIELD_BYTES;
        for (RecordShape.Component component : RecordShape.of(key.getClass()).components()) {
            bytes += bytesOf(component.valueOf(key));
        }
        return bytes;
    }

    private final class Bounds implements StatefulFilter.Condition {
        private final Map<@Nullable Object, Integer> groups = new HashMap<>();
        private final LeadingPrefixes leading = new LeadingPrefixes(ranks, isDense);
        private final KeyPrefixes prefixes = new KeyPrefixes(order);
        private final long[] prefix = new long[1];
        private long keyBytes;
        private int tried;
        private int droppable;

        @Override
        public boolean hasGivenUp() {
            return tried == TRIAL_ROWS && droppable < JUDGED_ROWS / 2;
        }

        @Override
        public boolean admits(Object both) {
            Pair<?, ?> row = (Pair<?, ?>) both;
            Integer group = tried < TRIAL_ROWS || hasGivenUp() ? null : groups.get(row.key());
            return group == null || !prefixes.store(row.value(), prefix, 0) || !leading.excludes(group, prefix[0]);
        }

        @Override
        public boolean add(Object both) {
            Pair<?, ?> row = (Pair<?, ?>) both;
            Integer group = groupOf(row.key());
            boolean isExcluded = false;
            if (group != null && prefixes.store(row.value(), prefix, 0)) {
                isExcluded = leading.excludes(group, prefix[0]);
                leading.add(group, prefix[0]);
            }
            if (tried == TRIAL_ROWS) {
                return !isExcluded;
            }
            tried++;
            droppable += isExcluded && tried > TRIAL_ROWS - JUDGED_ROWS ? 1 : 0;
            return true;
        }

        private @Nullable Integer groupOf(@Nullable Object key) {
            Integer known = groups.get(key);
            int next = groups.size();
            if (known != null || keyBytes > MAX_KEY_BYTES || next == MAX_KEYS || next * ranks >= MAX_PREFIXES) {
                return known;
            }
            keyBytes += bytesOf(key);
            if (keyBytes > MAX_KEY_BYTES) {
                return null;
            } else if (next == leading.capacity()) {
                leading.grow(Math.max(1, 2 * next));
            }
            groups.put(key, next);
            return next;
        }
    }
}
