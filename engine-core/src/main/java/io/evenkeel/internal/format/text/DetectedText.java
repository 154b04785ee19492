package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.file.InputFile;

/**
 * A text file and its detected format. Immutable.
 *
 * @param text the whole file with its dialect
 * @param why a description of the evidence
 */
public record DetectedText(TextPiece text, String why) {

    /** Returns the format for a reader of JSON objects: the file may be one document instead of JSON Lines. */
    public DetectedText ofObjects(byte[] head) {
        return ObjectFeed.isDocument(text.dialect().asDocument().asUtf8(head))
                ? new DetectedText(new TextPiece(text.piece(), text.dialect().asDocument()), why + ", a JSON document")
                : this;
    }

    public InputFile file() {
        return text.piece().file();
    }

    /** Returns whether it has the default format. */
    public boolean isUsual() {
        return !file().isPacked() && text.dialect().isUsual();
    }

    /** Returns a description such as {@code gzip, UTF-16LE by its byte order mark}. */
    public String words() {
        String packed = file().packedAs();
        return (packed.isEmpty() ? "" : packed + ", ") + text.dialect().charsetName() + " " + why;
    }
}
