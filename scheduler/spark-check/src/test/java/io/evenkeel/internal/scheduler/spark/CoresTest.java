package io.evenkeel.internal.scheduler.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.spark.SparkConf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoresTest {

    private static SparkConf settings(String master, String settings) {
        SparkConf spark = new SparkConf(false).setMaster(master);
        for (String setting : settings.split(" ", -1)) {
            if (!setting.isEmpty()) {
                String[] pair =
                        setting.replace("dynamic.", "dynamicAllocation.").split("=", 2);
                spark.set("spark." + pair[0], pair[1]);
            }
        }
        return spark;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            yarn                   | ''                                                             | 2
            yarn                   | executor.instances=20 executor.cores=4                         | 80
            k8s://https://host     | executor.instances=20 executor.cores=4 task.cpus=2             | 40
            yarn                   | dynamic.enabled=true dynamic.maxExecutors=5 executor.cores=4   | 20
            yarn                   | dynamic.enabled=true                                           | 100
            yarn                   | dynamic.enabled=true dynamic.minExecutors=50 executor.cores=4  | 200
            spark://host:1         | ''                                                             | 12
            spark://host:1         | executor.cores=3                                               | 9
            spark://host:1         | cores.max=5                                                    | 5
            spark://host:1         | dynamic.enabled=true                                           | 12
            spark://host:1         | dynamic.enabled=true dynamic.maxExecutors=2 executor.cores=2   | 4
            local-cluster[3,2,512] | ''                                                             | 6
            """)
    void jobsArePlannedForTheRequestedCores(String master, String settings, int slots) {
        assertThat(Cores.requestedSlots(settings(master, settings), () -> List.of(4, 8)))
                .isEqualTo(slots);
    }

    @Test
    void anExecutorHasTheCoresThatItWasGranted() {
        String command = "org.apache.spark.executor.CoarseGrainedExecutorBackend --executor-id 0 --cores 12 --app-id a";

        assertThat(Cores.slotsOfExecutor(settings("spark://host:1", ""), command))
                .isEqualTo(12);
        assertThat(Cores.slotsOfExecutor(settings("yarn", ""), "")).isEqualTo(1);
        assertThat(Cores.slotsOfExecutor(settings("local[3,4]", ""), "")).isEqualTo(3);
    }
}
