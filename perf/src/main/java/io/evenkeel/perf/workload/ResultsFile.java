package io.evenkeel.perf.workload;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * The recorded runs of this machine, one JSON line each. A run is appended as soon as it ends, so that an interrupted
 * series can resume. Confined to one thread.
 */
final class ResultsFile {

    private final Path file;

    ResultsFile(Path file) {
        this.file = file;
    }

    /** Appends a run. */
    void append(Measurement measurement, double canary) throws IOException {
        Recorded run =
                new Recorded(Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(), canary, measurement);
        Files.writeString(
                file,
                run.toJson() + "\n",
                StandardCharsets.UTF_8,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /**
     * Returns all runs, oldest first.
     *
     * @throws IOException if a line is not a run; the message identifies the line
     */
    List<Recorded> read() throws IOException {
        List<Recorded> runs = new ArrayList<>();
        if (Files.exists(file)) {
            int number = 0;
            for (String line : Files.readAllLines(file)) {
                number++;
                try {
                    runs.add(Recorded.ofJson(line));
                } catch (RuntimeException e) {
                    throw new IOException(file + ", line " + number + " is not a run: " + line, e);
                }
            }
        }
        return runs;
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
