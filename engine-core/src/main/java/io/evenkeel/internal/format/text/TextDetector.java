package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.file.CompressionDetector;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.InputFile;
import io.evenkeel.internal.format.file.WrongFormat;
import io.evenkeel.text.LineEnding;
import io.evenkeel.text.Malformed;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Detects the charset and line ending of text files from the first {@link CompressionDetector#HEAD_BYTES} decompressed
 * bytes of each. Stateless.
 */
public final class TextDetector {

    private static final Pattern JSON_LIST = Pattern.compile("\\[\\s*[{\\]]");

    private TextDetector() {}

    /** Detects further properties of a text file from the same read of its head. Thread-safe. */
    @FunctionalInterface
    public interface Look<T> {

        /**
         * Examines a file.
         *
         * @param head its first bytes as {@link CompressionDetector.Look} has them
         */
        T at(DetectedText file, byte[] head);
    }

    /**
     * Detects the format of each file, and examines it further.
     *
     * @throws io.evenkeel.error.EngineException naming a file that can't be read, or has a binary format
     */
    public static <T> List<T> look(List<FilePiece> files, TextOptions said, Look<T> look) {
        return CompressionDetector.look(
                files, Optional.ofNullable(said.packing()), (file, head) -> look.at(find(file, head, said), head));
    }

    /** Returns whether the first non-blank file of an input starts like JSON Lines or a list of objects. */
    public static boolean areJsonLines(String input) {
        return CompressionDetector.list(
                        input,
                        Optional.empty(),
                        (file, head) -> new String(
                                        head, CharsetDetector.find(head).charset())
                                .replace("\uFEFF", "")
                                .stripLeading())
                .stream()
                .filter(text -> !text.isEmpty())
                .findFirst()
                .filter(text -> text.startsWith("{") || JSON_LIST.matcher(text).lookingAt())
                .isPresent();
    }

    /** Returns the format of a file that starts with these bytes. */
    public static DetectedText find(InputFile file, byte[] head, TextOptions said) {
        CharsetDetector.Found charset = CharsetDetector.find(head);
        Optional<Charset> saidCharset = said.charset();
        // Programs that want the bytes as they are read them as ISO-8859-1.
        if (!saidCharset.equals(Optional.of(StandardCharsets.ISO_8859_1))) {
            WrongFormat.refuseAsText(head, file);
        }
        if (saidCharset.isPresent()) {
            charset = asSaid(file, saidCharset.get(), charset, head);
        }
        if (saidCharset.isEmpty() && said.malformed() == Malformed.REPLACE) {
            warnOfOtherCharset(file, head, charset);
        }
        boolean keepsMark =
                said.malformed() == Malformed.KEEP && charset.charsetName().equals("UTF-8");
        LineEnding ending = Optional.ofNullable(said.lineEnding()).orElse(LineEnding.LF_OR_CRLF);
        TextDialect dialect = TextDialect.of(charset.charset(), keepsMark ? 0 : charset.markBytes(), ending);
        String why = charset.why();
        if (said.lineEnding() == null) {
            dialect = dialect.withLineEndingOf(head);
            why += dialect.lineEnding() == LineEnding.ANY ? ", lines end at CR" : "";
        }
        return new DetectedText(new TextPiece(file.whole(), dialect), why);
    }

    /** Text in another charset would lose its non-ASCII letters, which would not be reported before the end. */
    private static void warnOfOtherCharset(InputFile file, byte[] head, CharsetDetector.Found found) {
        boolean isUnsure = found.markBytes() == 0 && found.charsetName().equals("UTF-8");
        if (isUnsure && CharsetDetector.isOtherThanUtf8(head)) {
            LoggerFactory.getLogger(TextDetector.class)
                    .warn(
                            "{} is not UTF-8; invalid bytes become \uFFFD. Set its charset with charset(…),"
                                    + " or on the command line --charset, such as windows-1252",
                            file.name());
        }
    }

    /** The configured charset wins. For UTF-16 and UTF-32, the byte order is still detected. */
    private static CharsetDetector.Found asSaid(
            InputFile file, Charset said, CharsetDetector.Found found, byte[] head) {
        String name = said.name();
        boolean isFound = name.equals(found.charsetName());
        boolean saysNoOrder = name.equals("UTF-16") || name.equals("UTF-32");
        if (isFound || (saysNoOrder && found.charsetName().startsWith(name))) {
            return new CharsetDetector.Found(found.charsetName(), found.markBytes(), "as configured");
        }
        boolean isSure = found.markBytes() > 0 || !found.charsetName().equals("UTF-8");
        boolean looksLikeUtf8 = !said.equals(StandardCharsets.ISO_8859_1) && CharsetDetector.isUtf8BeyondAscii(head);
        if (isSure || looksLikeUtf8) {
            LoggerFactory.getLogger(TextDetector.class)
                    .warn(
                            "{} is read as {} as configured, although it looks like {}",
                            file.name(),
                            name,
                            found.charsetName());
        }
        return new CharsetDetector.Found(saysNoOrder ? name + "BE" : name, 0, "as configured");
    }
}
