package io.evenkeel.internal.scheduler.spark;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.spark.SparkEnv;
import org.apache.spark.deploy.DeployMessages;
import org.apache.spark.deploy.master.WorkerInfo;
import org.apache.spark.rpc.RpcEndpointRef;
import org.apache.spark.rpc.RpcTimeout;
import org.slf4j.LoggerFactory;
import scala.concurrent.duration.FiniteDuration;
import scala.reflect.ClassTag$;

/** Asks the application's standalone master for the size of its cluster, which no setting contains. Stateless. */
final class StandaloneWorkers {

    private static final String SCHEME = "spark://";
    private static final long TIMEOUT_SECONDS = 10;

    private StandaloneWorkers() {}

    /** Returns the cores of each worker, or an empty list if no master answers. Standby masters report no workers. */
    static List<Integer> cores(String masters) {
        for (String master : masters.substring(SCHEME.length()).split(",", -1)) {
            try {
                List<Integer> cores = ask(master.strip());
                if (!cores.isEmpty()) {
                    return cores;
                }
            } catch (Exception | LinkageError e) { // Spark throws undeclared exceptions, and this message is internal
                LoggerFactory.getLogger(StandaloneWorkers.class)
                        .warn("Cannot get the number of cores from {}: {}", master, e.toString());
            }
        }
        return List.of();
    }

    private static List<Integer> ask(String master) {
        RpcTimeout timeout = new RpcTimeout(new FiniteDuration(TIMEOUT_SECONDS, TimeUnit.SECONDS), "(fixed)");
        RpcEndpointRef endpoint =
                timeout.awaitResult(SparkEnv.get().rpcEnv().asyncSetupEndpointRefByURI(SCHEME + "Master@" + master));
        DeployMessages.MasterStateResponse state = endpoint.askSync(
                DeployMessages.RequestMasterState$.MODULE$,
                timeout,
                ClassTag$.MODULE$.<DeployMessages.MasterStateResponse>apply(DeployMessages.MasterStateResponse.class));
        return Arrays.stream(state.workers()).map(WorkerInfo::cores).toList();
    }
}
