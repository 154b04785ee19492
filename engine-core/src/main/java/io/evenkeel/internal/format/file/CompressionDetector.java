package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.compression.DamagedFileException;
import io.evenkeel.internal.format.compression.MagicBytes;
import io.evenkeel.internal.format.compression.ZipArchive;
import io.evenkeel.packing.Packing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Detects the compression of files from the first {@link #HEAD_BYTES} bytes of each. A zip archive expands to its files
 * at any depth, except those that a directory listing would skip. Stateless.
 */
public final class CompressionDetector {

    /** The number of bytes examined per file. */
    public static final int HEAD_BYTES = 1 << 16;

    /** The maximum number of nested compression layers. */
    private static final int MAX_LAYERS = 4;

    private CompressionDetector() {}

    /** Detects further properties of a file from the same read of its head. Thread-safe. */
    @FunctionalInterface
    public interface Look<T> {

        /**
         * Examines a file.
         *
         * @param file with its detected compression
         * @param head its first {@link #HEAD_BYTES} decompressed bytes, or all if there are fewer; empty if
         *     decompression fails, which the file's reader reports
         */
        T at(InputFile file, byte[] head);
    }

    /** Lists an input as {@link InputListing} does, with the compression of its files. */
    public static List<FilePiece> list(String input, Optional<Packing> said) {
        return list(input, said, (file, head) -> file.whole());
    }

    /**
     * Lists an input, and examines each file.
     *
     * @param said the configured compression, which overrides detection
     * @throws EngineException naming the path
     */
    public static <T> List<T> list(String input, Optional<Packing> said, Look<T> look) {
        return look(InputListing.list(input), said, look);
    }

    /** Examines files that were already listed. */
    public static <T> List<T> look(List<FilePiece> files, Optional<Packing> said, Look<T> look) {
        return files.parallelStream()
                .flatMap(piece -> look(piece.file(), said, look))
                .toList();
    }

    private static <T> Stream<T> look(InputFile file, Optional<Packing> said, Look<T> look) {
        byte[] head = file.head(HEAD_BYTES);
        if (said.isPresent()) {
            if (MagicBytes.contradict(said.get(), head)) {
                LoggerFactory.getLogger(CompressionDetector.class)
                        .warn(
                                "{} is read as {} as configured, but its header indicates {}",
                                file.name(),
                                said.get().title(),
                                MagicBytes.of(head, "").title());
            }
            if (said.get() == Packing.NONE) {
                return Stream.of(look.at(file, head));
            }
            InputFile unpacked = file.withPackings(List.of(said.get()));
            return Stream.of(look.at(unpacked, unpacked.head(HEAD_BYTES)));
        }
        return ZipArchive.begins(head)
                ? entries(file).map(entry -> unpacked(entry, entry.head(HEAD_BYTES), look))
                : Stream.of(unpacked(file, head, look));
    }

    /** Detects the nested compression layers of a file, and examines its content. */
    private static <T> T unpacked(InputFile packed, byte[] firstBytes, Look<T> look) {
        String name = packed.name().substring(packed.name().lastIndexOf('/') + 1);
        InputFile file = packed;
        byte[] head = firstBytes;
        List<Packing> packings = new ArrayList<>();
        Packing packing = MagicBytes.of(head, name);
        Packing named = MagicBytes.ofName(name);
        if (packing != named && named != Packing.NONE) {
            LoggerFactory.getLogger(CompressionDetector.class)
                    .warn("{} is {}, not {} as its name suggests", packed.name(), packing.title(), named.title());
        }
        while (packing != Packing.NONE) {
            if (packings.size() == MAX_LAYERS) {
                throw new EngineException(
                        ErrorCode.INPUT_UNREADABLE,
                        packed.name() + " is compressed more than " + MAX_LAYERS + " times");
            }
            packings.add(packing);
            file = packed.withPackings(packings);
            head = file.head(HEAD_BYTES);
            name = name.substring(0, Math.max(0, name.lastIndexOf('.')));
            packing = head.length == 0 ? Packing.NONE : MagicBytes.of(head, name);
        }
        return look.at(file, head);
    }

    private static Stream<InputFile> entries(InputFile archive) {
        List<String> names;
        try (ZipArchive opened = ZipArchive.open(archive.stored())) {
            names = opened.files();
        } catch (DamagedFileException e) {
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT, archive.name() + " is not a complete zip file: " + e.getMessage(), e);
        } catch (IOException e) {
            throw archive.failed("byte 0", e);
        }
        refuseDocument(archive, names);
        List<String> seen = names.stream()
                .filter(name -> Arrays.stream(name.split("/", -1))
                        .noneMatch(part -> !part.equals(".") && PathPattern.isHidden(part)))
                .sorted()
                .toList();
        for (int i = 1; i < seen.size(); i++) {
            if (seen.get(i).equals(seen.get(i - 1))) {
                throw new EngineException(
                        ErrorCode.INPUT_UNREADABLE,
                        archive.name() + " has two files named " + seen.get(i)
                                + "; extract the one that you want first");
            }
        }
        if (seen.isEmpty()) {
            throw new EngineException(ErrorCode.INPUT_NOT_FOUND, "no files in the archive " + archive.name());
        }
        return seen.stream().map(archive::withEntry);
    }

    /** Office documents are zip archives too, but their entries are not useful input. */
    private static void refuseDocument(InputFile file, List<String> names) {
        boolean isSheet = names.contains("xl/workbook.xml") || names.contains("xl/workbook.bin");
        if (isSheet || names.contains("[Content_Types].xml") || names.contains("META-INF/manifest.xml")) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    file.name() + " is " + (isSheet ? "an Excel workbook" : "an office document")
                            + ", which can't be read; export it as CSV or text");
        }
    }
}
