package io.evenkeel.internal.scheduler.process;

import io.evenkeel.config.Configuration;
import io.evenkeel.id.ExecutorId;
import io.evenkeel.internal.config.ResolvedConfiguration;
import io.evenkeel.internal.launcher.ApplicationClassLoader;
import io.evenkeel.internal.launcher.LauncherSettings;
import io.evenkeel.internal.rpc.Secret;
import io.evenkeel.internal.storage.EncryptedFiles;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Starts the processes of executors: the driver's own Java and class path. Thread-safe. */
final class ExecutorCommand {

    /** Options of the driver that apply to an executor, too: how to compile, to log, and to read text and times. */
    private static final List<String> SHARED = List.of(
            "-XX:",
            "--add-opens=",
            "--add-exports=",
            "--add-modules=",
            "--enable-native-access=",
            "-Xlog:disable",
            "-Xlog:all=",
            "-Dlogback.",
            "-Dorg.slf4j.",
            "-Duser.timezone=",
            "-Duser.language=",
            "-Duser.country=",
            "-Dfile.encoding=",
            "-Djava.io.tmpdir=",
            "-Djdk.",
            "-Dio.netty.");

    /** The exceptions among them: the heap size, the ahead-of-time cache, and files that the driver writes. */
    private static final Pattern OWN = Pattern.compile(
            "-XX:.*(?:Heap|AOT|OnError|OnOutOfMemory|AtExit|FlightRecording|ErrorFile|LogFile|PidFile).*");

    private static final Pattern COLLECTOR =
            Pattern.compile("-XX:\\+Use(?:Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC\\b");

    /** The driver's collector and its tuning, which give way to that of the executors. A JVM refuses to start with two. */
    private static final Pattern OF_COLLECTOR =
            Pattern.compile(COLLECTOR + "|-XX:\\w*(?:NewSize|SurvivorRatio|TenuringThreshold)=.*");

    private static final String ARCHIVE = "-XX:SharedArchiveFile=";

    /** The driver's class data archive or ahead-of-time cache, and its path without the suffix. */
    private static final Pattern OF_DRIVER = Pattern.compile("-XX:(?:SharedArchiveFile|AOTCache)=(.*)\\.(?:jsa|aot)");

    private final ExecutorProcesses size;
    private final Configuration configuration;
    private final ClassLoader loader;
    private final byte @Nullable [] fileKey;

    ExecutorCommand(ExecutorProcesses size, Configuration configuration, ClassLoader loader) {
        this.size = size;
        this.configuration = configuration;
        this.loader = loader;
        this.fileKey = EncryptedFiles.newKey(configuration);
    }

    Process start() throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        String options =
                configuration.get(LauncherSettings.EXECUTOR_JAVA_OPTIONS).strip();
        boolean hasOwnCollector = COLLECTOR.matcher(options).find();
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .flatMap(option -> inherited(option, hasOwnCollector).stream())
                .forEach(command::add);
        command.add("-Xmx" + size.heap().bytes());
        if (!options.isEmpty()) {
            command.addAll(List.of(options.split("\\s+")));
        }
        command.add(ExecutorProcess.class.getName());
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        return builder.start();
    }

    /** Returns an executor's form of a driver's option. It uses the archive that {@code bin/evenkeel} has created for executors. */
    private static Optional<String> inherited(String option, boolean hasOwnCollector) {
        Matcher archive = OF_DRIVER.matcher(option);
        if (archive.matches() && Files.exists(Path.of(archive.group(1) + "-executors.jsa"))) {
            return Optional.of(ARCHIVE + archive.group(1) + "-executors.jsa");
        }
        boolean isShared = SHARED.stream().anyMatch(option::startsWith)
                && !OWN.matcher(option).matches()
                && !(hasOwnCollector && OF_COLLECTOR.matcher(option).matches());
        return isShared ? Optional.of(option) : Optional.empty();
    }

    /** Sends a new process its startup parameters; the pipe stays open as long as the driver lives. */
    void greet(Process process, ExecutorId id, String endpoint, Secret secret, int port) {
        try {
            ObjectOutputStream out = new ObjectOutputStream(process.getOutputStream());
            out.writeObject(new ExecutorStart(
                    id.value(),
                    size.executors(),
                    size.slots(),
                    secret.bytes(),
                    fileKey,
                    port,
                    endpoint,
                    new HashMap<>(configuration.values()),
                    ResolvedConfiguration.storesOfThisJvm(),
                    loader instanceof ApplicationClassLoader program ? program.places() : null));
            out.flush();
        } catch (IOException e) {
            LoggerFactory.getLogger(ExecutorCommand.class).debug("{} ended before the handshake", id, e);
        }
    }
}
