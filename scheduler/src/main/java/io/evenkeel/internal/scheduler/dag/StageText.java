package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.internal.plan.adapt.ReadSite;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import io.evenkeel.internal.task.StageOutput;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The stages of a job as text: a stage a line, and below it what it does and the writer it gets. Stateless. */
public final class StageText {

    private StageText() {}

    /**
     * Returns the stages as text.
     *
     * @param writer describes which writer an exchange gets, and why
     * @param reading describes how shuffles were read, if not as planned, and why: a line each
     */
    public static String of(
            List<PlannedStage> stages,
            Function<ShuffleSpec, String> writer,
            Function<ReadSite.Name, List<String>> reading) {
        StringBuilder text = new StringBuilder();
        for (PlannedStage stage : stages) {
            StageSpec spec = stage.spec();
            if (stage.isAhead() && reading.apply(spec.reads().get(0).name()).isEmpty()) {
                continue;
            }
            text.append("  ").append(spec.id()).append(": ").append(spec.name());
            text.append("  [").append(spec.tasks()).append(spec.tasks() == 1 ? " task" : " tasks");
            text.append(", ")
                    .append(spec.determinism().name().toLowerCase(Locale.ROOT))
                    .append("]\n");
            text.append("    ").append(ProgramText.of(stage.program())).append('\n');
            for (ReadSite site : spec.reads()) {
                reading.apply(site.name())
                        .forEach(line -> text.append("    ").append(line).append('\n'));
            }
            if (stage.program().output() instanceof StageOutput.ToShuffle shuffle) {
                text.append("    writes ").append(shuffle.spec().shuffle()).append(" for ");
                int reducers = shuffle.spec().reducers();
                text.append(reducers).append(reducers == 1 ? " reducer by " : " reducers by ");
                text.append(writer.apply(shuffle.spec())).append('\n');
                if (shuffle.rule().subpartitions() > 1) {
                    text.append("    in ")
                            .append(shuffle.rule().subpartitions())
                            .append(" subpartitions for each reducer\n");
                }
            }
        }
        return text.toString();
    }
}
