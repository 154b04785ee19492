package io.evenkeel.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.file.FilePiece;
import io.evenkeel.internal.text.WantedFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** What the files of an input say of themselves. Those that are left out are opened only if somebody asks. Confined to one thread. */
final class Footers {

    private final WantedFiles files;
    private final List<Footer> read;
    private Optional<List<Footer>> skipped = Optional.empty();

    private Footers(WantedFiles files, List<Footer> read) {
        this.files = files;
        this.read = read;
    }

    /** @param needsBounds whether somebody asks between which values those of a row group lie */
    static Footers of(WantedFiles files, boolean needsBounds) {
        return new Footers(
                files,
                files.read().parallelStream()
                        .map(needsBounds ? Footer::withBounds : Footer::read)
                        .toList());
    }

    /** Those of files that are read. */
    List<Footer> read() {
        return read;
    }

    /** Those of files that are left out, as far as they can be read. */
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
            LoggerFactory.getLogger(Footers.class).debug("{} is left out", file.name(), e);
            return Stream.empty();
        }
    }

    /** The columns of all files, in the order in which they occur. */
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
