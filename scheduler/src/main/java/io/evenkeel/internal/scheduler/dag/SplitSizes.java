package io.evenkeel.internal.scheduler.dag;

import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.SourceNode;
import java.util.Arrays;
import java.util.List;

/** Finds the sizes by which the tasks of a scan are ordered. Stateless. */
final class SplitSizes {
    /** Smaller inputs are read in the order of their files. */
    private static final long MIN_FILE_BYTES = 32 << 20;

    /** Sizes are rounded to this many steps, so that about equal splits stay in that order too. */
    private static final double STEPS = 8;

    private SplitSizes() {}

    /** Returns {@link StageSpec#splitSizes} for the stage that ends with a node. */
    static List<Long> of(PlanNode last) {
        PlanNode first = last;
        while (first instanceof PipeNode pipe) {
            first = pipe.input();
        }
        if (!(first instanceof SourceNode scan && scan.source() instanceof FileSource<?> source)
                || source.files().stream().mapToLong(StoredFile::size).sum() < MIN_FILE_BYTES) {
            return List.of();
        }
        long[] sizes = source.boundaries();
        long largest = Arrays.stream(sizes).reduce(1, Math::max);
        return sizes.length == last.partitions()
                ? Arrays.stream(sizes)
                        .mapToObj(size -> Math.round(STEPS * size / largest))
                        .toList()
                : List.of();
    }
}
