package io.evenkeel.internal.task;

import io.evenkeel.id.ExecutorId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The reports of the subtasks of one attempt, by executor and limited in number. Confined to the task's thread. */
final class SubtaskReports {

    /** Subtasks of one executor beyond this number, or four for each slot, are added to the reports of earlier ones. */
    private static final int MAX_REPORTS = 1 << 8;

    private final int limit;
    private final Map<ExecutorId, List<TaskSplit.Subtask>> byExecutor = new LinkedHashMap<>();
    private final Map<ExecutorId, Long> counts = new LinkedHashMap<>();

    SubtaskReports(int slots) {
        this.limit = Math.max(MAX_REPORTS, 4 * slots);
    }

    void add(TaskSplit.Subtask report) {
        List<TaskSplit.Subtask> reports = byExecutor.computeIfAbsent(report.executor(), executor -> new ArrayList<>());
        int index = (int) ((counts.merge(report.executor(), 1L, Long::sum) - 1) % limit);
        if (index == reports.size()) {
            reports.add(report);
        } else {
            reports.set(index, reports.get(index).plus(report));
        }
    }

    List<TaskSplit.Subtask> all() {
        return byExecutor.isEmpty()
                ? List.of()
                : byExecutor.values().stream().flatMap(List::stream).toList();
    }
}
