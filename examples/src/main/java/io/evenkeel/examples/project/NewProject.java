package io.evenkeel.examples.project;

import io.evenkeel.internal.command.Command;
import io.evenkeel.internal.command.CommandStreams;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The subcommand {@code new}: writes a Maven project with a program that runs. Confined to one thread. */
public final class NewProject implements Command {

    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int WRONG_USAGE = 2;

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");

    private static final String USAGE = """
        usage: new DIRECTORY

        Writes a Maven project with a small report, its data and a test. The last part of DIRECTORY, such as my-report, is
        its name: lower-case words joined by hyphens. DIRECTORY must be new or empty.
        """;

    private static final String NEXT = """
        DIRECTORY is a Maven project. This builds, tests and runs it:

          cd DIRECTORY
          mvn package
          java -jar target/NAME.jar

        'evenkeel submit target/NAME.jar' runs it with settings, a progress bar and a summary.
        """;

    private static final String NOT_INSTALLED = """
        Maven finds Evenkeel after 'mvn -Pquick install' in its sources, once.
        """;

    /** The line of the build file after which the repository is inserted. */
    private static final String PROPERTIES_END = "  </properties>\n";

    private static final String REPOSITORY = """

          <repositories>
            <repository>
              <!-- Part of the Evenkeel archive. Other machines need it at this path, or a mirror of it. -->
              <id>evenkeel</id>
              <url>URL</url>
            </repository>
          </repositories>
        """;

    /** The destination of each template file. */
    private static final Map<String, String> FILES = Map.of(
            "pom.xml", "pom.xml",
            "gitignore", ".gitignore",
            "Report.java", "src/main/java/com/example/Report.java",
            "ReportTest.java", "src/test/java/com/example/ReportTest.java",
            "orders.csv", "data/orders.csv",
            "customers.csv", "data/customers.csv");

    private final Optional<Path> repository;

    /** For the service loader. */
    public NewProject() {
        this(besideJars());
    }

    /**
     * @param repository a directory where Maven finds the engine, if there is one
     */
    NewProject(Optional<Path> repository) {
        this.repository = repository;
    }

    /** Returns the repository of an extracted distribution: {@code repository/} beside {@code lib/}. */
    private static Optional<Path> besideJars() {
        CodeSource source = NewProject.class.getProtectionDomain().getCodeSource();
        return Optional.ofNullable(source)
                .map(jar -> Path.of(URI.create(jar.getLocation().toString())))
                .map(jar -> jar.resolve("../../repository").normalize())
                .filter(Files::isDirectory);
    }

    @Override
    public String name() {
        return "new";
    }

    @Override
    public String summary() {
        return "Writes a Maven project with a program that runs.";
    }

    @Override
    public int run(List<String> arguments, CommandStreams streams) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            streams.out().print(USAGE);
            return DONE;
        }
        if (arguments.size() != 1) {
            return refuse(streams, "expected one argument, the project's directory", WRONG_USAGE);
        }
        Path directory = Path.of(arguments.get(0));
        Path last = directory.toAbsolutePath().normalize().getFileName();
        String name = last == null ? "" : last.toString();
        if (!NAME.matcher(name).matches()) {
            return refuse(
                    streams,
                    "a project's name must be lower-case words joined by hyphens, not '" + name + "'",
                    WRONG_USAGE);
        }
        try {
            write(directory, name);
        } catch (FileAlreadyExistsException e) {
            return refuse(streams, directory + " already exists and is not empty", WRONG_USAGE);
        } catch (IOException e) {
            return refuse(streams, "can't write the project: " + e, FAILED);
        }
        streams.out().print(NEXT.replace("NAME", name).replace("DIRECTORY", directory.toString()));
        if (repository.isEmpty()) {
            streams.out().print(NOT_INSTALLED);
        }
        return DONE;
    }

    private static int refuse(CommandStreams streams, String complaint, int exitCode) {
        streams.err().println("evenkeel: new: " + complaint + "; see 'evenkeel new --help'");
        return exitCode;
    }

    private void write(Path directory, String name) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> found = Files.list(directory)) {
                if (found.findAny().isPresent()) {
                    throw new FileAlreadyExistsException(directory.toString());
                }
            }
        }
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Path target = directory.resolve(file.getValue());
            Files.createDirectories(target.toAbsolutePath().getParent());
            Files.writeString(target, withRepository(template(file.getKey()).replace("my-report", name)));
        }
    }

    private String withRepository(String text) {
        return repository
                .map(directory ->
                        REPOSITORY.replace("URL", directory.toUri().toString().replace("&", "&amp;")))
                .map(element -> text.replace(PROPERTIES_END, PROPERTIES_END + element))
                .orElse(text);
    }

    /** Returns a template file with the engine's version filled in. */
    static String template(String file) throws IOException {
        try (InputStream in = NewProject.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IOException("the jar of the examples has no " + file);
            }
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            String version = NewProject.class.getPackage().getImplementationVersion();
            return version == null ? text : text.replace("0.1.0-SNAPSHOT", version);
        }
    }
}
