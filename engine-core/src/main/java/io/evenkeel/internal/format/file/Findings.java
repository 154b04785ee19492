package io.evenkeel.internal.format.file;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * A one-line summary of the formats detected in an input's files. Confined to the driver's thread that defines the
 * input.
 */
public final class Findings {

    private static final int SHOWN = 3;

    /** The names of files by detected format. */
    private final Map<String, List<String>> files = new LinkedHashMap<>();

    private boolean areUsual = true;

    /**
     * Adds a file.
     *
     * @param what the detected format
     * @param isUsual whether it is the default format
     */
    public void add(InputFile file, String what, boolean isUsual) {
        areUsual &= isUsual;
        files.computeIfAbsent(what, same -> new ArrayList<>()).add(file.name());
    }

    /** Returns the summary for files of which only the compression is detected. */
    static String ofPackings(List<FilePiece> files) {
        Findings findings = new Findings();
        for (FilePiece piece : files) {
            InputFile file = piece.file();
            findings.add(file, file.isPacked() ? file.packedAs() + " from its magic bytes" : "uncompressed", true);
        }
        return findings.line();
    }

    /** Returns the summary, with files of the same format grouped; empty if there are none. */
    public String line() {
        if (files.size() == 1) {
            return files.keySet().iterator().next();
        }
        String shown = files.entrySet().stream()
                .limit(SHOWN)
                .map(entry -> entry.getKey() + " (" + names(entry.getValue()) + ")")
                .collect(Collectors.joining("; "));
        return shown + (files.size() > SHOWN ? "; …" : "");
    }

    /** Writes it to the log, unless there is nothing unusual. */
    public void log(String source) {
        if (!areUsual) {
            LoggerFactory.getLogger(Findings.class).info("{}: {}", source, line());
        }
    }

    private static String names(List<String> names) {
        String first = names.get(0).substring(names.get(0).lastIndexOf('/') + 1);
        return first + (names.size() == 1 ? "" : " and " + (names.size() - 1) + " more");
    }
}
