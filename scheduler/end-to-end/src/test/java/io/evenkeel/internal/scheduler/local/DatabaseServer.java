package io.evenkeel.internal.scheduler.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** A database server from Debian's packages, on a free loopback port and in a temporary directory. Confined to the test's thread. */
final class DatabaseServer implements AutoCloseable {

    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    private final Path directory = Files.createTempDirectory("evenkeel-database");
    private final int port = freePort();
    private @Nullable Process process;

    private DatabaseServer() throws IOException {}

    /** Has the user {@code test} without a password. */
    static DatabaseServer postgres() throws Exception {
        Path bin;
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            bin = versions.map(version -> version.resolve("bin"))
                    .filter(each -> Files.exists(each.resolve("initdb")))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
        DatabaseServer server = new DatabaseServer();
        String prefix = "";
        if (IS_ROOT) { // PostgreSQL refuses to run as root.
            Files.setOwner(
                    server.directory,
                    FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
            prefix = "setpriv --reuid nobody --regid nogroup --clear-groups ";
        }
        if (server.launch(prefix + bin + "/initdb -N -D data -U test -A trust -E UTF8 --locale C", "UTC")
                        .waitFor()
                != 0) {
            throw new IllegalStateException(server.log());
        }
        server.start(
                prefix + bin + "/postgres -D data -h 127.0.0.1 -c unix_socket_directories= -c fsync=off -p "
                        + server.port,
                "UTC",
                server.url("postgresql", "postgres?user=test"));
        return server;
    }

    /** Accepts any user. Its time zone is that of its system, which is {@code zone}. */
    static DatabaseServer mariaDb(String zone) throws Exception {
        DatabaseServer server = new DatabaseServer();
        server.start(
                "/usr/sbin/mariadbd --no-defaults" + (IS_ROOT ? " --user=root" : "") + " --datadir=" + server.directory
                        + " --socket=socket --skip-grant-tables --skip-name-resolve --bind-address=127.0.0.1"
                        + " --innodb-log-file-size=8M --innodb-use-native-aio=0 --port=" + server.port,
                zone,
                server.url("mariadb", "?user=root"));
        return server;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    String url(String driver, String path) {
        // The server has no certificate, and MariaDB's driver asks for TLS by default.
        String options = driver.equals("mariadb") ? "&sslMode=disable" : "";
        return "jdbc:" + driver + "://127.0.0.1:" + port + "/" + path + options;
    }

    private Process launch(String command, String zone) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command.split(" ", -1))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("log").toFile()));
        builder.environment().put("TZ", zone);
        return builder.start();
    }

    private void start(String command, String zone, String url) throws IOException {
        try {
            DriverManager.getDriver(url);
        } catch (SQLException e) {
            close();
            throw new IllegalStateException("the drivers come with -Dsuite=databases", e);
        }
        Process started = launch(command, zone);
        process = started;
        try {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .ignoreExceptionsInstanceOf(SQLException.class)
                    .until(() -> {
                        if (!started.isAlive()) {
                            throw new IllegalStateException(log());
                        }
                        DriverManager.getConnection(url).close();
                        return true;
                    });
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private String log() throws IOException {
        return Files.readString(directory.resolve("log"));
    }

    @Override
    public void close() throws IOException {
        Process running = process;
        if (running != null) {
            // PostgreSQL waits for its clients after SIGTERM, and a failed test may have left some.
            running.destroy();
            running.onExit().completeOnTimeout(running, 20, TimeUnit.SECONDS).join();
            running.descendants().forEach(ProcessHandle::destroyForcibly);
            running.destroyForcibly().onExit().join();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
