package io.evenkeel.internal.format.text;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.file.FilePiece;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/** Reads the lines of JSON files at the driver, for checks that usually end at the first line. Stateless. */
public final class LineScan {

    private LineScan() {}

    /**
     * Passes each top-level object of a file to a visitor until that returns false.
     *
     * @return whether the visitor saw them all; false also if the file can't be read, which the job reports
     */
    public static boolean forEachObject(FilePiece file, TextOptions options, Predicate<String> visitor) {
        try {
            for (DetectedText found : TextDetector.look(List.of(file), options, DetectedText::ofObjects)) {
                try (LinesOfFile objects = new LinesOfFile(found.text(), options)) {
                    while (objects.advance()) {
                        if (!visitor.test(objects.line())) {
                            return false;
                        }
                    }
                }
            }
            return true;
        } catch (IOException | EngineException e) {
            LoggerFactory.getLogger(LineScan.class).debug("{} is not checked", file.name(), e);
            return false;
        }
    }
}
