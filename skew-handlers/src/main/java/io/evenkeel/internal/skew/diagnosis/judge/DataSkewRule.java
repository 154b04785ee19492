package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.Measure;
import io.evenkeel.internal.skew.diagnosis.log.TaskTable;
import io.evenkeel.internal.skew.diagnosis.plan.PartitionedBy;
import io.evenkeel.internal.skew.diagnosis.plan.StagePlans;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Detects data skew: one task has far more than an even share of the data. The largest task is compared with the mean of the
 * others, which is their even share of the rest. The median would be 0 if most partitions are empty, and says nothing about
 * partitions that adaptive execution coalesced. Time alone is never skew, but confirms it where the data leaves doubt.
 */
final class DataSkewRule {

    static final int MIN_TASKS = 4;
    static final long MIN_BYTES = 1 << 20;
    static final long MIN_RECORDS = 10_000;

    private static final double STRONG_RATIO = 3;
    private static final double WEAK_RATIO = 2;

    /** Below this ratio a measure is even, and contradicts a strong ratio of the other one. */
    private static final double EVEN_RATIO = 1.3;

    /** How much longer than the others the largest task must take to confirm skew. */
    private static final double SLOWER = 1.5;

    private static final double NOTICEABLE = 1.2;

    /** Small data is skewed only if its largest task takes this much longer. */
    private static final long SMALL_DATA_MILLIS = 1_000;

    /** A partition with less than this share of the largest counts as empty. */
    private static final double EMPTY = 0.01;

    /** The output of a join or explode is the cause if it is at least this multiple of the input. */
    private static final double GROWTH = 5;

    /** Spark's default of {@code spark.sql.adaptive.coalescePartitions.minPartitionSize}, and a little more. */
    private static final double MIN_COALESCED_BYTES = 1.1 * (1 << 20);

    /** Spark's default of {@code spark.sql.adaptive.advisoryPartitionSizeInBytes}. */
    private static final double ADVISORY_BYTES = 64 << 20;

    private final StageFacts facts;
    private final StageTasks tasks;
    private final Candidate records;
    private final Candidate bytes;

    DataSkewRule(StageFacts facts) {
        this.facts = facts;
        this.tasks = facts.tasks();
        DataSide side = tasks.reads() ? DataSide.READ : DataSide.WRITTEN;
        this.records = candidate("records", side, tasks.records(), MIN_RECORDS);
        this.bytes = candidate("bytes", side, tasks.bytesUsable() ? tasks.bytes() : new long[tasks.count()], MIN_BYTES);
    }

    /** Returns the skew that the data shows. */
    Optional<DataSkew> find() {
        if (holdsHotKey()) {
            return Optional.of(records.skew());
        }
        if (tasks.count() < 2) {
            return Optional.empty();
        }
        Candidate made = candidate("records", DataSide.MADE, tasks.column(Measure.MADE_RECORDS), MIN_RECORDS);
        if (made.ratio >= STRONG_RATIO
                && made.ratio > records.ratio
                && made.most() >= GROWTH * records.most()
                && isConfirmed(made)) {
            return Optional.of(made.skew());
        }
        Optional<Candidate> found = ofInput();
        if (found.isPresent() || !tasks.reads() || tasks.count() < MIN_TASKS) {
            return found.map(Candidate::skew);
        }
        TaskTable table = tasks.table();
        long[] output = tasks.column(
                row -> table.get(row, Measure.SHUFFLE_WRITE_RECORDS) + table.get(row, Measure.OUTPUT_RECORDS));
        return Optional.of(candidate("records", DataSide.WRITTEN, output, MIN_RECORDS))
                .filter(written -> written.large && written.ratio >= STRONG_RATIO && isConfirmed(written))
                .map(Candidate::skew);
    }

    /** Returns skew that the data only hints at. Call it if no wait explains a slow task. */
    Optional<DataSkew> findHidden() {
        Candidate kept = candidate("records", DataSide.KEPT, tasks.column(Measure.KEPT_RECORDS), MIN_RECORDS);
        if (kept.ratio >= STRONG_RATIO && isConfirmed(kept)) {
            return Optional.of(kept.skew());
        }
        // No log counts the output of an RDD join, nor the rows in PySpark's compressed batches.
        boolean joins = facts.plan().kind().isJoin() && !StageTasks.any(tasks.column(Measure.MADE_RECORDS));
        boolean batches = StagePlans.runsPython(facts.stage()) && tasks.readsShuffle();
        Candidate read = batches ? bytes : records;
        boolean standsOut = read.most() > 0
                && read.most() >= NOTICEABLE * Distribution.of(read.values).upperQuartile();
        if ((joins || batches) && standsOut && isSlowest(read) && isSlower(read, WEAK_RATIO)) {
            return Optional.of(
                    new DataSkew(read.name, joins ? DataSide.PAIRED : read.side, read.most(), read.total, read.task));
        }
        return Optional.empty();
    }

    /** A key that was counted overrides all ratios, if it is most of the slowest task and more than a core's share. */
    private boolean holdsHotKey() {
        if (facts.hotKeys().isEmpty() || !tasks.reads() || records.most() == 0) {
            return false;
        }
        HotKey key = facts.hotKeys().get(0);
        boolean fillsTask = key.atLeast() <= records.most() && key.atMost() >= records.most() / 2;
        return fillsTask
                && key.shareAtLeast() * facts.cores() >= SLOWER
                && isSlowest(records)
                && (tasks.count() == 1
                        ? !facts.isPartial() && facts.scheduleMillis() >= SMALL_DATA_MILLIS
                        : isSlower(records, NOTICEABLE));
    }

    private Optional<Candidate> ofInput() {
        boolean few = tasks.count() < MIN_TASKS;
        if (tasks.count() == 2 && !tasks.readsShuffle()) {
            return Optional.empty(); // the last split of a file is smaller than the others
        }
        boolean bytesLead =
                bytes.ratio > records.ratio || (StagePlans.runsPython(facts.stage()) && tasks.readsShuffle());
        Candidate first = bytesLead ? bytes : records;
        Candidate second = bytesLead ? records : bytes;
        // The last coalesced task is smaller in both measures; a hot key's lists are more bytes in fewer records.
        boolean longRecords = records.most() > 0 && records.values[bytes.task] < records.total / tasks.count();
        double least = few && !longRecords ? STRONG_RATIO : WEAK_RATIO;
        for (Candidate candidate : List.of(first, second)) {
            if (candidate.ratio >= least && isConfirmed(candidate)) {
                return Optional.of(candidate);
            }
        }
        if (exceedsCoalescedSize()
                && isSlowest(bytes)
                && isSlower(bytes, bytes.ratio >= WEAK_RATIO ? NOTICEABLE : SLOWER)) {
            return Optional.of(records.task == bytes.task && records.ratio > bytes.ratio ? records : bytes);
        }
        boolean contradicted = second.most() > 0 && second.ratio < EVEN_RATIO;
        // Many records of a few bytes matter only if they take time.
        boolean matters = bytes.large || bytes.most() == 0 || isSlower(first, NOTICEABLE);
        return Optional.of(first)
                .filter(it -> it.large && it.ratio >= STRONG_RATIO && !contradicted && matters && !few);
    }

    /** Adaptive execution fills tasks up to a target size and adds at most a small rest, so a larger task is one partition. */
    private boolean exceedsCoalescedSize() {
        double byCores = Math.min(ADVISORY_BYTES, bytes.total / facts.cores());
        double target = Math.max(Math.max(MIN_COALESCED_BYTES, byCores), bytes.othersMean());
        return facts.plan().partitioning().by() == PartitionedBy.ADAPTIVE
                && bytes.most() > target + MIN_COALESCED_BYTES;
    }

    private boolean isConfirmed(Candidate candidate) {
        if (candidate.large) {
            return isSlower(candidate, SLOWER);
        }
        double usual = Math.max(usualMillis(candidate.task), firstWaveMillis(candidate.task));
        long millis =
                tasks.durations()[candidate.task] - tasks.table().get(tasks.row(candidate.task), Measure.GC_MILLIS);
        return isSlowest(candidate) && millis >= Math.max(WEAK_RATIO * usual, usual + SMALL_DATA_MILLIS);
    }

    private boolean isSlower(Candidate candidate, double ratio) {
        return tasks.durations()[candidate.task] >= ratio * Math.max(1, usualMillis(candidate.task));
    }

    /** Several hot keys make several slow tasks, in any order. */
    private boolean isSlowest(Candidate candidate) {
        return NOTICEABLE * tasks.durations()[candidate.task]
                >= Arrays.stream(tasks.durations()).max().orElse(0);
    }

    private double usualMillis(int task) {
        Distribution all = Distribution.of(tasks.durations());
        return Math.min(all.median(), (all.sum() - (double) tasks.durations()[task]) / Math.max(1, all.count() - 1));
    }

    /** The first task on each core also starts workers and loads classes, so it is compared with the other first ones. */
    private double firstWaveMillis(int task) {
        int wave = Math.min(facts.cores(), tasks.count());
        return task >= wave
                ? 0
                : Distribution.of(IntStream.range(0, wave)
                                .filter(i -> i != task)
                                .mapToLong(i -> tasks.durations()[i])
                                .toArray())
                        .median();
    }

    private Candidate candidate(String name, DataSide side, long[] values, long large) {
        int task = 0;
        double total = 0;
        for (int i = 0; i < values.length; i++) {
            task = values[i] > values[task] ? i : task;
            total += (double) values[i];
        }
        double most = (double) values[task];
        double others = (total - most) / Math.max(1, values.length - 1);
        double ratio =
                most == 0 ? 0 : isEvenWhereFilled(values, most) ? 1 : most / Math.max(others, EMPTY * EMPTY * most);
        return new Candidate(name, side, values, task, total, ratio, most >= large);
    }

    /** Few keys fill few partitions. That is no skew while these are even and keep all cores busy. */
    private boolean isEvenWhereFilled(long[] values, double most) {
        long[] filled =
                Arrays.stream(values).filter(value -> value >= EMPTY * most).toArray();
        return filled.length < values.length
                && filled.length >= Math.max(facts.cores(), MIN_TASKS)
                && most < WEAK_RATIO * Distribution.of(filled).median();
    }

    @SuppressWarnings("ArrayRecordComponent") // private, and never compared
    private record Candidate(
            String name, DataSide side, long[] values, int task, double total, double ratio, boolean large) {

        double most() {
            return (double) values[task];
        }

        double othersMean() {
            return (total - most()) / Math.max(1, values.length - 1);
        }

        DataSkew skew() {
            return new DataSkew(name, side, most(), total, task);
        }
    }
}
