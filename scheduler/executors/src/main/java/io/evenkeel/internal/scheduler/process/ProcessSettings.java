package io.evenkeel.internal.scheduler.process;

import io.evenkeel.internal.config.Setting;
import java.time.Duration;

/** The settings of executor processes. Stateless. */
final class ProcessSettings {

    static final Setting<Duration> HEARTBEAT_TIMEOUT = Setting.duration(
                    "evenkeel.executor.heartbeatTimeout",
                    Duration.ofSeconds(60),
                    "An executor that sends no heartbeat for this long is killed and replaced.")
            .withAliases("spark.network.timeout")
            .withoutEffectInLocalMode();

    private ProcessSettings() {}
}
