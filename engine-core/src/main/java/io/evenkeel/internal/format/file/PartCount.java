package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The number of parts of an output, in the name of an empty file such as {@code _parts-12}. Inputs skip that name, and an output
 * need not have the file. Stateless.
 */
public final class PartCount {

    private static final String PREFIX = "_parts-";
    private static final Pattern MARK = Pattern.compile(PREFIX + "\\d{1,9}");

    private PartCount() {}

    static String markOf(int parts) {
        return PREFIX + parts;
    }

    static boolean isMark(String name) {
        return MARK.matcher(name).matches();
    }

    /**
     * Checks that a directory has as many parts as its marker states, if it has one.
     *
     * @param found the number of leading parts that are known to exist
     * @throws EngineException naming the first missing part
     */
    public static void requireAll(FilePath directory, int found) {
        try {
            for (FileStatus mark : directory.store().list(directory, PartCount::isMark)) {
                int parts = Integer.parseInt(mark.path().name().substring(PREFIX.length()));
                if (found < parts) {
                    requireRest(directory, found, parts);
                }
            }
        } catch (IOException e) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE, directory + " can't be read: " + FileFailures.reason(e), e);
        }
    }

    /** A pattern may select only the first parts of a complete output. */
    private static void requireRest(FilePath directory, int found, int parts) throws IOException {
        Set<String> names = directory.store().list(directory, name -> !PathPattern.isHidden(name)).stream()
                .map(file -> file.path().name())
                .collect(Collectors.toSet());
        for (int part = found; part < parts; part++) {
            String name = WrittenPart.fileName(new PartitionIndex(part));
            if (!names.contains(name)) {
                throw new EngineException(
                        ErrorCode.INPUT_UNREADABLE,
                        directory + " was written with " + parts + " parts, but " + name
                                + " is missing; copy it again, or rerun the program that wrote it");
            }
        }
    }
}
