package io.evenkeel.internal.scheduler.process;

import io.evenkeel.internal.launcher.ProgramLocations;
import java.io.Serializable;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The startup parameters of an executor, passed through its standard input. Immutable by convention.
 *
 * @param executor its number
 * @param executors how many there are on this machine
 * @param slots how many tasks it runs at a time
 * @param secret proves that it belongs to the application
 * @param fileKey for files on local disks; null if they are not encrypted
 * @param driverPort where the driver listens
 * @param endpoint the driver's endpoint for it
 * @param settings of the session
 * @param stores the settings of remote file systems
 * @param program the locations of the program's classes; null if that is the class path
 */
@SuppressWarnings("ArrayRecordComponent") // handed over
record ExecutorStart(
        String executor,
        int executors,
        int slots,
        byte[] secret,
        byte @Nullable [] fileKey,
        int driverPort,
        String endpoint,
        Map<String, String> settings,
        Map<String, String> stores,
        @Nullable ProgramLocations program)
        implements Serializable {}
