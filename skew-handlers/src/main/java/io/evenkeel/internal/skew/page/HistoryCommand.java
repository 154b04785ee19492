package io.evenkeel.internal.skew.page;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.command.ArgumentParser;
import io.evenkeel.internal.command.Command;
import io.evenkeel.internal.command.CommandStreams;
import io.evenkeel.internal.event.log.LivePageSettings;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** The subcommand {@code history}: shows event logs in the web UI, until it is interrupted. Confined to one thread. */
public final class HistoryCommand implements Command {

    private static final int DONE = 0;
    private static final int WRONG_INPUT = 2;
    private static final int MAX_PORT = 65_535;

    private static final String USAGE = """
        usage: history [--port N] PATH

        Starts a history server on the loopback interface, until Ctrl-C. PATH is an event log or
        a directory of them, written by this engine or by Apache Spark, compressed or not.

          --port N        the port to listen on (default: a free port)

        The setting evenkeel.ui.token protects the server with a token. As for 'submit', settings
        come from evenkeel-defaults.conf, a properties file or the command line.

        Exit codes: 2 wrong usage or no event log, 130 interrupted.
        """;

    /** For the service loader. */
    public HistoryCommand() {}

    @Override
    public String name() {
        return "history";
    }

    @Override
    public String summary() {
        return "start a history server: the web UI for event logs";
    }

    @Override
    public boolean usesSettings() {
        return true;
    }

    @Override
    public int run(List<String> arguments, CommandStreams streams) {
        return run(arguments, streams, Map.of());
    }

    @Override
    public int run(List<String> arguments, CommandStreams streams, Map<String, String> settings) {
        String token = settings.getOrDefault(LivePageSettings.TOKEN.key(), "");
        if (arguments.contains("--help") || arguments.contains("-h")) {
            streams.out().print(USAGE);
            return DONE;
        }
        AtomicInteger port = new AtomicInteger();
        List<String> paths;
        try {
            paths = new ArgumentParser()
                    .option(value -> port.set(port(value)), "--port")
                    .parse(arguments, HistoryCommand::checkOperand);
        } catch (IllegalArgumentException e) {
            return refuse(streams, String.valueOf(e.getMessage()));
        }
        paths = paths.stream().dropWhile(String::isEmpty).toList();
        if (paths.size() != 1) {
            return refuse(
                    streams, paths.isEmpty() ? "a directory or a log is missing" : "one directory or log at a time");
        }
        return show(paths.get(0), port.get(), token, streams);
    }

    private static int port(String value) {
        int port = Request.count(value);
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("--port needs a number up to " + MAX_PORT + ", not '" + value + "'");
        }
        return port;
    }

    private static void checkOperand(String argument) {
        if (argument.startsWith("-") && argument.length() > 1) {
            throw new IllegalArgumentException("unknown flag " + argument);
        }
    }

    private static int refuse(CommandStreams streams, String reason) {
        streams.err().println("history: " + reason);
        streams.err().println("Try 'history --help'.");
        return WRONG_INPUT;
    }

    private static int show(String path, int port, String token, CommandStreams streams) {
        try {
            LoggedApplications applications = new LoggedApplications(Path.of(path));
            int found = applications.list().size();
            if (found == 0) {
                return refuse(streams, "no event log in " + path);
            }
            try (SiteServer server = SiteServer.start(port, token, new Site(applications))) {
                streams.out().println(found + (found == 1 ? " application: " : " applications: ") + server.address());
                streams.out().flush();
                new CountDownLatch(1).await(); // until the process is interrupted
            }
            return DONE;
        } catch (InvalidPathException e) {
            return refuse(streams, "not a path: " + path);
        } catch (EngineException e) {
            return refuse(streams, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return DONE;
        }
    }
}
