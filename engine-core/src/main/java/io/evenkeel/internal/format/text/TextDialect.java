package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.file.CompressionDetector;
import io.evenkeel.internal.format.file.InputFile;
import io.evenkeel.internal.vector.ByteSearch;
import io.evenkeel.text.LineEnding;
import java.io.Serializable;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * The encoding of one text file, which its readers use unchanged. Immutable.
 *
 * @param charsetName the charset's canonical name
 * @param markBytes the length of the file's byte order mark; 0 if it has none, or it is read as text
 * @param lineEnding where lines end
 * @param isConverted whether the bytes become UTF-8 before anything looks for lines and fields in them
 * @param isDocument whether it is a JSON document, whose objects become lines
 */
public record TextDialect(
        String charsetName, int markBytes, LineEnding lineEnding, boolean isConverted, boolean isDocument)
        implements Serializable {

    /** UTF-8 without a mark. */
    public static final TextDialect USUAL = of(StandardCharsets.UTF_8, 0, LineEnding.LF_OR_CRLF);

    static TextDialect of(Charset charset, int markBytes, LineEnding lineEnding) {
        return new TextDialect(charset.name(), markBytes, lineEnding, !TextCharsets.hasAsciiLines(charset), false);
    }

    /** Returns the dialect for a range that does not start at the beginning of the file. */
    public TextDialect insideOfFile() {
        return new TextDialect(charsetName, 0, lineEnding, isConverted, isDocument);
    }

    private TextDialect withLineEnding(LineEnding changed) {
        return new TextDialect(charsetName, markBytes, changed, isConverted, isDocument);
    }

    /**
     * Returns the dialect with the line ending that the first bytes indicate: carriage returns only if there is no
     * other.
     */
    TextDialect withLineEndingOf(byte[] head) {
        byte[] text = asUtf8(head);
        int firstReturn = ByteSearch.find((byte) '\r', text, 0, text.length);
        boolean mayBeCut = head.length == CompressionDetector.HEAD_BYTES && firstReturn == text.length - 1;
        boolean hasOthers = firstReturn < 0 || mayBeCut || ByteSearch.find((byte) '\n', text, 0, text.length) >= 0;
        return withLineEnding(hasOthers ? LineEnding.LF_OR_CRLF : LineEnding.ANY);
    }

    TextDialect asDocument() {
        return new TextDialect(charsetName, markBytes, LineEnding.LF_OR_CRLF, true, true);
    }

    boolean isUsual() {
        return !isDocument && charsetName.equals(USUAL.charsetName) && markBytes == 0 && lineEnding == USUAL.lineEnding;
    }

    public Charset charset() {
        return Charset.forName(charsetName);
    }

    /**
     * Returns the first bytes of a file as {@link TextPiece#open} returns them: those of a converted file as UTF-8,
     * without the mark.
     */
    public byte[] asUtf8(byte[] head) {
        return isConverted
                ? new String(head, markBytes, head.length - markBytes, charset()).getBytes(StandardCharsets.UTF_8)
                : head;
    }

    /** Returns whether a file in this dialect is splittable; a compressed one only if its format allows it. */
    boolean canBeCut(InputFile file) {
        int unit = unitBytes();
        return file.isPacked() ? unit == 1 && file.hasParts() : unit > 0;
    }

    /** Returns the size of a code unit, so that the file can be split between characters; 0 if it is unknown. */
    int unitBytes() {
        if (isDocument) {
            return 0;
        }
        return switch (charsetName) {
            case "UTF-16LE", "UTF-16BE" -> 2;
            case "UTF-32LE", "UTF-32BE" -> 4;
            default -> isConverted ? 0 : 1;
        };
    }
}
