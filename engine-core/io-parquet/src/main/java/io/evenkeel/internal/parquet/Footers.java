package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.text.PrunedFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** The footers of an input. Those of pruned files are read only on demand. Confined to one thread. */
public final class Footers {

    private final PrunedFiles files;
    private final List<Footer> read;
    private Optional<List<Footer>> skipped = Optional.empty();

    private Footers(PrunedFiles files, List<Footer> read) {
        this.files = files;
        this.read = read;
    }

    /**
     * @param needsBounds whether the min/max statistics of the row groups are needed
     */
    static Footers of(PrunedFiles files, boolean needsBounds) {
        return new Footers(
                files,
                files.read().parallelStream()
                        .map(needsBounds ? Footer::withBounds : Footer::read)
                        .toList());
    }

    /** Returns the footers of the files that are read. */
    List<Footer> read() {
        return read;
    }

    /** Returns the readable footers of the pruned files. */
    List<Footer> skipped() {
        if (skipped.isEmpty()) {
            skipped = Optional.of(
                    files.skipped().parallelStream().flatMap(Footers::readable).toList());
        }
        return skipped.get();
    }

    private static Stream<Footer> readable(FilePiece file) {
        try {
            return Stream.of(Footer.read(file));
        } catch (EngineException e) {
            LoggerFactory.getLogger(Footers.class).debug("{} is skipped", file.name(), e);
            return Stream.empty();
        }
    }

    /** Returns the column names of all files, in order of first occurrence. */
    List<String> names() {
        Map<FilePiece, Footer> known = new HashMap<>();
        Stream.concat(read.stream(), skipped().stream()).forEach(footer -> known.put(footer.file(), footer));
        return files.listed().stream()
                .map(known::get)
                .filter(Objects::nonNull)
                .flatMap(footer -> footer.names().stream())
                .distinct()
                .toList();
    }
}
