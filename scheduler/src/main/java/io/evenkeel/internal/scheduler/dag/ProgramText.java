package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.internal.task.StageProgram;
import io.evenkeel.internal.task.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A stage's program in one line, in the order in which rows go through it. A step is decomposed into strings and the
 * indexes of the steps between them. Stateless.
 */
final class ProgramText implements Step.Visitor<List<Object>, RuntimeException> {

    /** Limits the text: merged steps may share inputs repeatedly, and a shared step is printed each time. */
    private static final int MOST_CHARACTERS = 100_000;

    private ProgramText() {}

    static String of(StageProgram program) {
        StringBuilder text = new StringBuilder();
        Deque<Object> open = new ArrayDeque<>();
        open.push(program.steps().size() - 1);
        while (!open.isEmpty()) {
            Object part = open.pop();
            if (part instanceof Integer place) {
                List<Object> parts = program.steps().get(place).accept(new ProgramText());
                for (int i = parts.size() - 1; i >= 0; i--) {
                    open.push(parts.get(i));
                }
            } else {
                text.append(part);
            }
            if (text.length() > MOST_CHARACTERS) {
                return text.append(" …").toString();
            }
        }
        return text.toString();
    }

    @Override
    public List<Object> source(Step.SourceStep step) {
        return List.of("read " + step.source().describe());
    }

    @Override
    public List<Object> pipe(Step.PipeStep step) {
        return List.of(step.input(), " → " + step.operator().name());
    }

    @Override
    public List<Object> cache(Step.CacheStep step) {
        return List.of(step.input(), " → persist " + step.level());
    }

    @Override
    public List<Object> union(Step.UnionStep step) {
        return joined(step.inputs(), ") ∪ (", ")");
    }

    @Override
    public List<Object> merge(Step.MergeStep step) {
        return joined(step.inputs(), ") with (", ") → " + step.operator().describe());
    }

    private static List<Object> joined(List<Integer> inputs, String between, String end) {
        List<Object> parts = new ArrayList<>();
        for (Integer input : inputs) {
            parts.add(parts.isEmpty() ? "(" : between);
            parts.add(input);
        }
        parts.add(end);
        return parts;
    }

    @Override
    public List<Object> reduce(Step.ReduceStep step) {
        return List.of(step.shuffles().stream()
                        .filter(shuffle -> !shuffle.isOfParts())
                        .map(Object::toString)
                        .collect(Collectors.joining(", "))
                + " → "
                + step.operator().describe());
    }
}
