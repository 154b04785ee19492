package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.compression.MagicBytes;
import io.evenkeel.packing.Packing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reports files that are read as the wrong format, with advice on how to read them. Stateless. */
public final class WrongFormat {

    /** The start of a Git LFS pointer, which replaces a large file that was not fetched. */
    private static final String LFS_POINTER = "version https://git-lfs.github.com/spec/";

    private static final int SHOWN_BYTES = 200;

    /** The starts of text files that are not tables, with their descriptions. */
    private static final Map<Pattern, String> NO_TABLES = Map.of(
            Pattern.compile("(?i)<(?:!doctype|html|head|body|table|div|meta)\\b"),
            "an HTML page, not a table. A login or error page may have been saved instead of the"
                    + " data; if it contains a table, convert that to CSV with a spreadsheet",
            Pattern.compile("<\\?xml\\b"),
            "XML, which can't be read; export it as CSV, JSON lines or Parquet",
            Pattern.compile("\\{\\s*\"(?:[^\"\\\\]|\\\\.)*\"\\s*:|\\[\\s*\\{\\s*\""),
            "JSON, not a table; read it with session.json(…), or on the command line with --format json",
            Pattern.compile("\\{\\\\rtf"),
            "formatted text (RTF); save it as plain text",
            Pattern.compile(Pattern.quote(LFS_POINTER)),
            "only a Git LFS pointer to the file; fetch that with 'git lfs pull'");

    private WrongFormat() {}

    /**
     * Rejects a file that is not text.
     *
     * @param head its first decompressed bytes
     */
    public static void refuseAsText(byte[] head, InputFile file) {
        Optional<FileKind> kind = FileKind.of(head);
        if (kind.isPresent()) {
            String advice = kind.get().advice();
            boolean isHidden = file.isPacked() && !advice.startsWith("unpack");
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    file.name() + " is " + kind.get().title() + ", which can't be read as text; "
                            + (isHidden ? "decompress it first, and " : "") + advice);
        }
    }

    /**
     * Rejects a text file that is not a table.
     *
     * @param head its first bytes as UTF-8
     */
    public static void refuseAsTable(byte[] head, InputFile file) {
        String start = new String(head, 0, Math.min(head.length, SHOWN_BYTES), StandardCharsets.UTF_8)
                .replace("\uFEFF", "")
                .stripLeading();
        for (Map.Entry<Pattern, String> kind : NO_TABLES.entrySet()) {
            if (kind.getKey().matcher(start).lookingAt()) {
                throw new EngineException(ErrorCode.INPUT_UNREADABLE, file.name() + " is " + kind.getValue());
            }
        }
    }

    /**
     * Returns a file's actual kind and advice if it is not the expected kind; empty if it starts like that kind, and so
     * is corrupt.
     *
     * @param wanted a kind whose files are read as stored, never decompressed
     */
    public static Optional<String> insteadOf(FileKind wanted, InputFile file) {
        if (file.stored().size() == 0) {
            return Optional.of("empty, and not " + wanted.title() + "; write or copy it again, or leave it out");
        }
        byte[] head = file.head(CompressionDetector.HEAD_BYTES);
        if (wanted.mayBe(head)) {
            return Optional.empty();
        }
        Packing packing = MagicBytes.of(head, "");
        if (packing == Packing.NONE) {
            return Optional.of(found(head, wanted));
        }
        byte[] unpacked = file.withPackings(List.of(packing)).head(CompressionDetector.HEAD_BYTES);
        return Optional.of("compressed with " + packing.title() + "; it contains "
                + (wanted.mayBe(unpacked)
                        ? wanted.title() + ", which can be read only after it is decompressed"
                        : found(unpacked, wanted)));
    }

    private static String found(byte[] head, FileKind wanted) {
        Optional<FileKind> kind = FileKind.of(head);
        if (kind.isPresent()) {
            return kind.get().title() + ", and not " + wanted.title() + "; "
                    + kind.get().advice();
        }
        if (head.length == 0 || !MagicBytes.isText(head)) {
            return "not " + wanted.title() + ", nor any other known format; it may be corrupt or encrypted";
        }
        String text =
                new String(head, StandardCharsets.UTF_8).replace("\uFEFF", "").stripLeading();
        if (text.startsWith(LFS_POINTER)) {
            return "only a Git LFS pointer to the file; fetch that with 'git lfs pull'";
        }
        return "text, and not " + wanted.title() + "; read it with "
                + (text.startsWith("{") ? "session.json(…)" : "session.csv(…) or session.textFile(…)");
    }
}
