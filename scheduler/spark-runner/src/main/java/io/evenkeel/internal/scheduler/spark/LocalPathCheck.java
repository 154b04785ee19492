package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.exec.operator.CollectionSource;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.LocalTarget;
import io.evenkeel.internal.scheduler.dag.PlannedStage;
import io.evenkeel.internal.storage.store.LocalPath;
import io.evenkeel.internal.task.JavaBytes;
import io.evenkeel.internal.task.StageOutput;
import io.evenkeel.internal.task.StageProgram;
import io.evenkeel.internal.task.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.api.java.function.FlatMapFunction;

/**
 * Checks before a job starts that executors can see the paths without a scheme that it uses. A few short tasks check
 * one input file of each source and at the output directory; each parent directory is checked once. Thread-safe: a
 * concurrent set.
 */
final class LocalPathCheck {

    private static final int MAX_TASKS = 8;

    private final JavaSparkContext context;
    private final Set<Path> shared = ConcurrentHashMap.newKeySet();

    LocalPathCheck(JavaSparkContext context) {
        this.context = context;
    }

    /**
     * Checks the paths of some stages.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_ARGUMENT} if an executor cannot see one
     */
    void check(List<PlannedStage> stages) {
        if (context.isLocal()) {
            return;
        }
        Map<Path, Path> byParent = new LinkedHashMap<>();
        stages.forEach(stage -> collect(stage.program(), byParent));
        byParent.keySet().removeAll(shared);
        byParent.values().removeIf(path -> !Files.exists(path)); // also missing at the driver; its reader reports that
        if (byParent.isEmpty()) {
            return;
        }
        List<String> paths = byParent.values().stream().map(Path::toString).toList();
        int tasks = Math.min(MAX_TASKS, context.defaultParallelism());
        List<String> missing = context.parallelize(Collections.nCopies(tasks, 0), tasks)
                .flatMap(new MissingPaths(paths))
                .collect();
        if (!missing.isEmpty()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    missing.get(0) + " exists on the driver's machine, but Spark's executors cannot see it. A path"
                            + " without a scheme is a local path and must be on a disk that all machines mount. Use a"
                            + " path such as hdfs:///... or s3a://... instead.");
        }
        shared.addAll(byParent.keySet());
    }

    private static void collect(StageProgram program, Map<Path, Path> byParent) {
        Consumer<Object> collector = part -> {
            if (part instanceof FilePiece piece && piece.path() instanceof LocalPath file) {
                byParent.putIfAbsent(parent(file.path()), file.path());
            } else if (part instanceof LocalTarget target) {
                Path output = Path.of(target.directory());
                byParent.put(parent(output), output);
            }
        };
        for (Step step : program.steps()) {
            if (step instanceof Step.SourceStep read && !(read.source() instanceof CollectionSource)) {
                JavaBytes.writeWatching(read.source().split(0), collector);
            }
        }
        if (program.output() instanceof StageOutput.ToAnswer answer) {
            JavaBytes.writeWatching(answer.action(), collector);
        }
    }

    private static Path parent(Path path) {
        return Objects.requireNonNullElse(path.getParent(), path);
    }

    private record MissingPaths(List<String> paths) implements FlatMapFunction<Integer, String> {

        @Override
        public Iterator<String> call(Integer unused) {
            return paths.stream().filter(path -> !Files.exists(Path.of(path))).iterator();
        }
    }
}
