package io.evenkeel.internal.scheduler.spark.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A standalone Spark cluster. Host 0 runs the master and submits programs. Each of the two workers has its own network and
 * mount namespace, an empty environment and a private disk; the project, the Maven repository and the files of the other hosts
 * are hidden from it. Ports are fixed because the network is private.
 *
 * <p>Closing, or the end of the JVM, ends all its processes and removes the namespaces. Confined to one thread.
 */
final class NamespaceCluster implements AutoCloseable {

    static final int WORKERS = 2;
    static final String MASTER = "spark://" + NamespaceNetwork.address(0) + ":7077";

    /** Serves {@link #published}. */
    static final String HTTP = "http://" + NamespaceNetwork.address(0) + ":8000/";

    private static final int CLOCK_TICKS_PER_SECOND = 100;

    /** Arguments: the disk, its mount point, Spark's jars, the directories to hide, "--" and the command. */
    private static final String ISOLATE = """
        set -e
        mount --bind "$1" "$2"
        mount --bind "$3" "$2/spark/jars"
        cd "$2"
        shift 3
        while [ "$1" != -- ]; do [ ! -d "$1" ] || mount -t tmpfs hidden "$1"; shift; done
        shift
        exec "$@"
        """;

    private final SparkRelease release;
    private final Path root;
    private final Path sparkHome;
    private final NamespaceNetwork network;
    private final List<Process> processes = new ArrayList<>();
    private final List<Process> workers = new ArrayList<>();
    private final Thread onExit = new Thread(this::stop, "stop the cluster");
    private int submissions;

    /** @param root an empty directory outside the project */
    NamespaceCluster(SparkRelease release, Path root) throws IOException, InterruptedException {
        this.release = release;
        this.root = root;
        this.sparkHome = release.home();
        this.network = new NamespaceNetwork(root.resolve("ip.log"));
        for (String name : List.of("submitter/published", "submitter/hadoop", "shared", "node")) {
            Files.createDirectories(root.resolve(name));
        }
    }

    static Path project() {
        return Path.of(Objects.requireNonNull(System.getProperty("evenkeel.root")));
    }

    /** Returns the distribution's jars, which an earlier build must have made. */
    static Path library() {
        Path library = project().resolve("examples/target/dist/lib");
        assertThat(library).as("the result of 'mvn -Pquick package'").isDirectory();
        return library;
    }

    /** Returns a directory of host 0 whose files the workers can get only from {@link #HTTP}. */
    Path published() {
        return root.resolve("submitter/published");
    }

    /** Returns the submitter's {@code HADOOP_CONF_DIR}. */
    Path hadoopConfiguration() {
        return root.resolve("submitter/hadoop");
    }

    /** Returns the only directory that all hosts share. */
    Path shared() {
        return root.resolve("shared");
    }

    /** Starts the daemons with the given Spark settings, and waits for the workers to register. */
    void start(Map<String, String> settings) throws Exception {
        Runtime.getRuntime().addShutdownHook(onExit);
        int first = network.addHost();
        Path log = root.resolve("submitter/master.log");
        List<String> master = onSubmitter();
        master.addAll(daemon(sparkHome, settings, "master.Master", first));
        master.addAll(List.of("--port", "7077"));
        processes.add(Commands.start(master, log));

        Files.createSymbolicLink(published().resolve("lib"), library());
        List<String> server = onSubmitter();
        server.addAll(Commands.smallJava(ProgramJar.locationOf(FileServer.class).toString()));
        server.addAll(List.of(FileServer.class.getName(), NamespaceNetwork.address(first), "8000"));
        server.add(published().toString());
        processes.add(Commands.start(server, root.resolve("submitter/http.log")));

        Commands.await("the master in " + log, () -> {
            requireAlive();
            return Commands.read(log).contains("New state: ALIVE");
        });
        for (int i = 0; i < WORKERS; i++) {
            startWorker(network.addHost(), settings);
        }
        Commands.await("the workers in " + log, () -> {
            requireAlive();
            return Commands.read(log).split("Registering worker", -1).length > WORKERS;
        });
    }

    private void requireAlive() {
        assertThat(processes).as("daemons, with logs in %s", root).allMatch(Process::isAlive);
    }

    private void startWorker(int host, Map<String, String> settings) throws IOException {
        Path disk = root.resolve("disks/" + host);
        Path node = root.resolve("node");
        for (String name : List.of("spark/jars", "local")) {
            Files.createDirectories(disk.resolve(name));
        }
        List<String> command = network.on(host);
        command.addAll(List.of("unshare", "--mount", "sh", "-c", ISOLATE, "sh"));
        Stream.of(
                        disk,
                        node,
                        sparkHome.resolve("jars"),
                        root.resolve("submitter"),
                        root.resolve("disks"),
                        project(),
                        Path.of(System.getProperty("user.home"), ".m2"))
                .forEach(path -> command.add(path.toString()));
        command.add("--");
        command.addAll(environment(node.resolve("spark")));
        command.add("SPARK_LOCAL_DIRS=" + node.resolve("local"));
        command.addAll(daemon(node.resolve("spark"), settings, "worker.Worker", host));
        command.addAll(List.of("--cores", "3", "--memory", "8g", "--work-dir", node + "/work", MASTER));
        Process worker = Commands.start(command, disk.resolve("worker.log"));
        processes.add(worker);
        workers.add(worker);
    }

    private List<String> environment(Path home) {
        return List.of(
                "env", "-i", "PATH=/usr/bin:/bin", "SPARK_HOME=" + home, "SPARK_SCALA_VERSION=" + release.scala());
    }

    private List<String> onSubmitter() {
        List<String> command = network.on(0);
        command.addAll(environment(sparkHome));
        command.add("HADOOP_CONF_DIR=" + hadoopConfiguration());
        return command;
    }

    private static List<String> daemon(Path home, Map<String, String> settings, String mainClass, int host) {
        List<String> command = Commands.smallJava(home + "/jars/*");
        settings.forEach((key, value) -> command.add("-D" + key + "=" + value));
        command.addAll(List.of("-Dspark.master.rest.enabled=false", "org.apache.spark.deploy." + mainClass));
        command.addAll(List.of("--host", NamespaceNetwork.address(host)));
        return command;
    }

    /** Submits a program through the engine's launcher, and returns the submitter's output. */
    String submit(Map<String, String> settings, List<String> arguments) throws IOException, InterruptedException {
        List<String> launcher = Commands.smallJava(ProgramJar.classPathOf(library()));
        launcher.addAll(List.of("io.evenkeel.internal.launcher.Launcher", "submit"));
        return submit(launcher, settings, arguments);
    }

    /** Submits a program of Spark's own, and returns the submitter's output. */
    String sparkSubmit(Map<String, String> settings, List<String> arguments) throws IOException, InterruptedException {
        List<String> submitter = Commands.smallJava(sparkHome + "/jars/*");
        submitter.replaceAll(option -> option.startsWith("-Xmx") ? "-Xmx1g" : option);
        submitter.add("org.apache.spark.deploy.SparkSubmit");
        return submit(submitter, settings, arguments);
    }

    private String submit(List<String> program, Map<String, String> settings, List<String> arguments)
            throws IOException, InterruptedException {
        List<String> command = onSubmitter();
        command.addAll(program);
        command.addAll(List.of("--master", MASTER));
        Map<String, String> all = new TreeMap<>(settings);
        all.put("spark.ui.enabled", "false");
        all.put("spark.master.rest.enabled", "false");
        all.put("spark.standalone.submit.waitAppCompletion", "true");
        all.forEach((key, value) -> command.addAll(List.of("--conf", key + "=" + value)));
        command.addAll(arguments);
        return Commands.run(command, root.resolve("submitter/submission-" + submissions++ + ".log"));
    }

    /** Returns the working directory of the latest driver that ran on a worker. */
    Path latestDriver() throws IOException {
        try (Stream<Path> found =
                Files.find(root.resolve("disks"), 3, (path, attributes) -> attributes.isDirectory())) {
            return found.filter(path -> path.getFileName().toString().startsWith("driver-"))
                    .max(Comparator.comparing(Path::getFileName))
                    .orElseThrow();
        }
    }

    /** Waits until no executor runs, and returns the CPU seconds that all executors so far have used. */
    double executorCpuSeconds() throws Exception {
        long ticks = 0;
        for (Process worker : workers) {
            Commands.await("executors to end", () -> worker.children().findAny().isEmpty());
            String status = Files.readString(Path.of("/proc/" + worker.pid() + "/stat"));
            String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
            ticks += Long.parseLong(fields[13]) + Long.parseLong(fields[14]); // cutime and cstime in proc(5)
        }
        return (double) ticks / CLOCK_TICKS_PER_SECOND;
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(onExit);
        stop();
    }

    private void stop() {
        try (network) {
            for (Process process : processes) {
                Commands.kill(process);
            }
            Files.deleteIfExists(published().resolve("lib"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
