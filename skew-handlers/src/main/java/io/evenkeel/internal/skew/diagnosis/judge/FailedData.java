package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.FailedTask;
import java.util.Optional;

/**
 * Whether a task that died had more than its share of the data.
 *
 * @param skewed empty if the log does not show it
 */
record FailedData(Optional<Boolean> skewed, String evidence) {

    private static final double MORE = 2;

    /** Compares the partition of a failed task with the other partitions, by bytes and then by records. */
    static FailedData of(ApplicationLog application, StageFacts facts, FailedTask task) {
        int partitions = Math.max(facts.stage().declaredTasks(), facts.tasks().count());
        Optional<HotKey> key = facts.hotKeys().stream()
                .findFirst()
                .filter(hot -> hot.shareAtLeast() * Math.max(MORE * MORE, partitions) >= MORE);
        if (key.isPresent()) {
            return new FailedData(
                    Optional.of(true),
                    "that is skew: key " + Words.cut(key.get().key()) + " has "
                            + key.get().share() + " of the records");
        }
        StageTasks.Left total = Shuffles.total(application, facts.stage(), facts.plan());
        FailedData bytes = compare(facts.tasks(), true, task, total.bytes(), partitions);
        FailedData records = compare(facts.tasks(), false, task, total.records(), partitions);
        return bytes.skewed.isEmpty() || (!bytes.skewed.get() && records.skewed.orElse(false)) ? records : bytes;
    }

    private static FailedData compare(StageTasks tasks, boolean inBytes, FailedTask task, long total, int partitions) {
        long[] values = inBytes ? tasks.bytes() : tasks.records();
        double least = (double) (inBytes ? task.bytes() : task.records());
        boolean exact = false;
        double others = 0;
        int finished = 0;
        for (int i = 0; i < tasks.count() && tasks.reads(); i++) {
            if (tasks.hasEnded(i) && tasks.table().index(tasks.row(i)) == task.index()) {
                least = Math.max(least, (double) values[i]);
                exact = true;
            } else if (tasks.hasEnded(i)) {
                others += (double) values[i];
                finished++;
            }
        }
        // The unfinished partitions share what the finished ones left of the shuffle.
        double left = Math.max(least, (double) total - others);
        if (!exact && total > 0) {
            least = Math.max(least, left / Math.max(1, partitions - finished));
        }
        double usual = total > 0 && partitions > 1
                ? Math.max(1, ((double) total - least) / (partitions - 1))
                : finished > 0 ? others / finished : 0;
        String amounts = amount(least, inBytes) + " against an even share of " + amount(usual, inBytes);
        if (usual > 0 && least >= MORE * usual) {
            return new FailedData(Optional.of(true), "that is skew: the failed partition has at least " + amounts);
        }
        if (usual > 0 && (exact || (total > 0 && left < MORE * usual))) {
            return new FailedData(Optional.of(false), "that is not skew: the failed partition has " + amounts);
        }
        return new FailedData(
                Optional.empty(), "the log does not show whether the failed partition has more data than the others");
    }

    private static String amount(double value, boolean inBytes) {
        return inBytes ? Words.bytes(value) : Words.count(value) + " records";
    }
}
