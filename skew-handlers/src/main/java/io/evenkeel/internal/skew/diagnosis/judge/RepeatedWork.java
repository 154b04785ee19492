package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.plan.Steps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds stages of SQL queries that did the same work. Each action is planned again, so repeated work shows as plans
 * with the same sources and computations, not as equal ids. Spark prunes columns that an action doesn't need, so most
 * steps must match, not all. Stateless.
 */
final class RepeatedWork {

    private static final long MIN_MILLIS = 1_000;

    private static final double SAME_TIME = 0.5;
    private static final int MAX_COMPARED = 500;
    private static final int MAX_SAID = 5;

    private RepeatedWork() {}

    static List<Repeat> find(List<JudgedStage> stages) {
        Map<Set<String>, List<Work>> bySource = new LinkedHashMap<>();
        stages.stream()
                .filter(stage -> stage.verdict().plan().sql()
                        && !stage.verdict().plan().streaming()
                        && stage.verdict().attempt() == 0)
                .filter(stage -> stage.verdict().millis() >= MIN_MILLIS
                        && stage.facts().stage().succeeded()
                        && !stage.facts().isPartial())
                .sorted(Comparator.comparingLong(stage -> -stage.verdict().millis()))
                .limit(MAX_COMPARED)
                .sorted(Comparator.comparingLong(stage -> stage.load().start()))
                .map(stage ->
                        new Work(stage, stage.verdict(), stage.verdict().plan().steps()))
                .filter(work -> work.steps.isWork())
                .forEach(work -> bySource.computeIfAbsent(work.steps.sources(), key -> new ArrayList<>())
                        .add(work));
        List<Group> groups = new ArrayList<>();
        bySource.values().forEach(works -> addGroups(works, groups));
        return groups.stream()
                .map(group ->
                        Repeat.measured(group.works.stream().map(Work::judged).toList(), group.text()))
                .toList();
    }

    /** Groups each stage with the first that did the same work; there are few, as they read the same sources. */
    private static void addGroups(List<Work> works, List<Group> groups) {
        List<Group> own = new ArrayList<>();
        for (Work work : works) {
            Optional<Group> same = own.stream()
                    .filter(group -> group.works.get(0).isSame(work))
                    .findFirst();
            if (same.isPresent()) {
                same.get().works.add(work);
            } else {
                own.add(new Group(new ArrayList<>(List.of(work))));
            }
        }
        own.stream().filter(group -> group.works.size() > 1).forEach(groups::add);
    }

    private record Work(JudgedStage judged, StageVerdict stage, Steps steps) {

        boolean isSame(Work other) {
            double shorter = Math.min(stage.millis(), other.stage.millis());
            double longer = Math.max(stage.millis(), other.stage.millis());
            boolean sharesCalls =
                    stage.plan().ownSteps().sharesCalls(other.stage.plan().ownSteps());
            // The earlier stage, which is this one, may also have started Python workers and compiled code.
            double least = sharesCalls && stage.millis() > other.stage.millis() ? SAME_TIME / 2 : SAME_TIME;
            return shorter >= least * longer
                    && (sharesCalls || steps.isLike(other.steps))
                    && (!steps.isGenerated() || (isLater(other) && steps.computesSame(other.steps)))
                    && stage.records().sum() <= 2 * other.stage.records().sum()
                    && other.stage.records().sum() <= 2 * stage.records().sum()
                    && judged.facts().tasks().readsShuffle()
                            == other.judged.facts().tasks().readsShuffle()
                    && !isAgain(other)
                    && !goesOnWith(other)
                    && !other.goesOnWith(this);
        }

        /** Both sides of a join may start from the same range; only another query repeats the work. */
        private boolean isLater(Work other) {
            return stage.plan().execution() != other.stage.plan().execution();
        }

        /** Returns whether it reads the other's output, so that the other's work is part of its own lineage. */
        private boolean goesOnWith(Work other) {
            return stage.plan().lineage().containsAll(other.stage.plan().nodes());
        }

        /**
         * Returns whether the same operators ran once more, as for a sample before a sort, or for the next rows of a
         * limit.
         */
        private boolean isAgain(Work other) {
            List<PlanNode> nodes = stage.plan().nodes();
            return nodes.equals(other.stage.plan().nodes());
        }
    }

    private record Group(List<Work> works) {

        List<Integer> stageIds() {
            return works.stream().map(work -> work.stage.stageId()).toList();
        }

        String text() {
            List<String> times = works.stream()
                    .limit(MAX_SAID)
                    .map(work -> Words.time(work.stage.millis()))
                    .toList();
            return "stages " + Words.list(stageIds()) + " do the same work (" + String.join(", ", times) + "): "
                    + works.stream()
                            .map(Work::steps)
                            .reduce(Steps::sharedWith)
                            .orElseThrow()
                            .text();
        }
    }
}
