package io.evenkeel.internal.shuffle;

import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.stats.TaskCounters;

/**
 * The context of a shuffle writer: its attempt and the executor's services. Immutable; its contents are confined to the
 * task.
 *
 * @param attempt names the files
 * @param directories where files go
 * @param files file system access
 * @param groups the executor's files that several map outputs share
 * @param memory the task's execution memory
 * @param settings sizes, codec and thresholds
 * @param raw the quota of uncompressed output
 * @param counters where writes and spills are counted
 */
public record ShuffleWriteContext(
        TaskAttemptId attempt,
        LocalDirectories directories,
        BlockFiles files,
        FileGroups groups,
        TaskMemory memory,
        ShuffleSettings settings,
        RawQuota raw,
        TaskCounters counters) {}
