package io.evenkeel.internal.skew.spark.program;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.spark.SparkContext;
import org.apache.spark.TaskContext;
import org.apache.spark.api.plugin.DriverPlugin;
import org.apache.spark.api.plugin.ExecutorPlugin;
import org.apache.spark.api.plugin.PluginContext;
import org.apache.spark.api.plugin.SparkPlugin;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerStageSubmitted;
import org.apache.spark.scheduler.StageInfo;
import org.apache.spark.storage.RDDInfo;
import scala.collection.Iterator;

/**
 * Kills one executor of a {@code local-cluster} in each stage that has an RDD of the extension, when half of the
 * stage's tasks have started. The executor's shuffle files are lost with it. Each kill is one line of the log. Needs
 * {@code spark.eventLog.longForm.enabled}, to see which code created an RDD.
 */
public final class ExecutorKiller implements SparkPlugin {

    /** Starts the line for a kill, which continues with the extension's classes that built the stage. */
    public static final String KILLED = "killed an executor in a stage of ";

    private static final List<String> BUILDERS = List.of(
            "KeyCensus", "KeyedRewrite", "SortRewrite", "HotJoin", "HotWindow", "MatchFlags", "CollectionSizes");

    private record TaskStart(int stage, long pid) implements Serializable {}

    /** A stage is known by its last RDD, because it gets a new id in each job that has to run it again. */
    private record Stage(int rdd, int tasks, List<String> builders) {}

    @Override
    public DriverPlugin driverPlugin() {
        return new OnDriver();
    }

    @Override
    public ExecutorPlugin executorPlugin() {
        return new OnExecutor();
    }

    private static final class OnDriver extends SparkListener implements DriverPlugin {

        private final Map<Integer, CompletableFuture<Stage>> stages = new ConcurrentHashMap<>();
        private final Map<Integer, Integer> startedTasks = new HashMap<>();
        private final Map<Integer, Integer> fatalTask = new HashMap<>();

        @Override
        public Map<String, String> init(SparkContext context, PluginContext plugin) {
            context.addSparkListener(this);
            return Map.of();
        }

        @Override
        public void onStageSubmitted(SparkListenerStageSubmitted event) {
            StageInfo info = event.stageInfo();
            List<RDDInfo> rdds = new ArrayList<>();
            for (Iterator<RDDInfo> each = rdds(info); each.hasNext(); ) {
                rdds.add(each.next());
            }
            List<String> builders = BUILDERS.stream()
                    .filter(name -> rdds.stream().anyMatch(rdd -> rdd.callSite().contains(".sql." + name + ".")))
                    .toList();
            stage(info.stageId()).complete(new Stage(rdds.get(0).id(), info.numTasks(), builders));
        }

        /** The return type of the method depends on the version of Scala. */
        @SuppressWarnings("unchecked")
        private static Iterator<RDDInfo> rdds(StageInfo info) {
            try {
                return ((scala.collection.Iterable<RDDInfo>)
                                StageInfo.class.getMethod("rddInfos").invoke(info))
                        .iterator();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }

        private CompletableFuture<Stage> stage(int id) {
            return stages.computeIfAbsent(id, unused -> new CompletableFuture<>());
        }

        @Override
        public synchronized Object receive(Object message) {
            TaskStart task = (TaskStart) message;
            Stage stage = stage(task.stage()).join();
            int fatal = fatalTask.computeIfAbsent(stage.rdd(), unused -> stage.tasks() / 2 + 1);
            if (!stage.builders().isEmpty() && startedTasks.merge(stage.rdd(), 1, Integer::sum) == fatal) {
                boolean isKilled = ProcessHandle.current()
                        .descendants()
                        .filter(process -> process.pid() == task.pid())
                        .anyMatch(ProcessHandle::destroyForcibly);
                if (isKilled) {
                    System.err.println(KILLED + stage.builders());
                }
            }
            return true;
        }
    }

    private static final class OnExecutor implements ExecutorPlugin {

        private final CompletableFuture<PluginContext> context = new CompletableFuture<>();

        @Override
        public void init(PluginContext plugin, Map<String, String> settings) {
            context.complete(plugin);
        }

        /** The task waits for the reply, so it is running when its executor is killed. */
        @Override
        public void onTaskStart() {
            try {
                context.join()
                        .ask(new TaskStart(
                                TaskContext.get().stageId(),
                                ProcessHandle.current().pid()));
            } catch (Exception e) {
                throw new IllegalStateException("the driver did not reply", e);
            }
        }
    }
}
