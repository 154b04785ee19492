package io.evenkeel.internal.format.text;

import io.evenkeel.config.ByteSize;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.packing.Packing;
import io.evenkeel.text.LineEnding;
import io.evenkeel.text.Malformed;
import java.io.Serializable;
import java.nio.charset.Charset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The explicit options of one text input; those that are null are detected for each file. Immutable.
 *
 * @param packing the files' compression
 * @param charsetName the charset's canonical name
 * @param malformed the handling of malformed bytes
 * @param lineEnding where a line ends
 * @param minPartitions how many partitions are wanted at least; small inputs and compressed files give fewer
 * @param minSplitBytes files are not split into pieces smaller than this
 * @param maxSplitBytes how much one partition reads at most
 * @param maxLineBytes a longer line fails the job
 */
public record TextOptions(
        @Nullable Packing packing,
        @Nullable String charsetName,
        Malformed malformed,
        @Nullable LineEnding lineEnding,
        int minPartitions,
        long minSplitBytes,
        long maxSplitBytes,
        int maxLineBytes)
        implements Serializable {

    /** Rejects invalid options: preserving malformed bytes in a charset that is transcoded, and sizes below 1. */
    public TextOptions {
        if (malformed == Malformed.KEEP
                && charsetName != null
                && !TextCharsets.hasAsciiLines(Charset.forName(charsetName))) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "invalid bytes can't be preserved in " + charsetName + "; use the mode 'replace' or 'refuse'");
        }
        if (minPartitions < 1 || minSplitBytes < 1 || maxSplitBytes < 1 || maxLineBytes < 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "partitions and sizes of a text input must be at least 1: " + minPartitions
                            + " partitions, splits of " + minSplitBytes + " to " + maxSplitBytes + " bytes, lines of "
                            + maxLineBytes + " bytes");
        }
    }

    /** Returns the options for lines, from the settings alone. */
    public static TextOptions of(TextSettings settings, int minPartitions) {
        return of(settings.malformed(), settings, minPartitions);
    }

    /** Returns the options for rows with fields, from the settings alone. */
    public static TextOptions ofFields(TextSettings settings, int minPartitions) {
        return of(settings.malformedFields(), settings, minPartitions);
    }

    private static TextOptions of(Malformed malformed, TextSettings settings, int minPartitions) {
        return new TextOptions(
                null,
                null,
                malformed,
                null,
                minPartitions,
                settings.minSplitSize().bytes(),
                settings.maxSplitSize().bytes(),
                Math.toIntExact(settings.maxLineLength().bytes()));
    }

    /** Returns the configured charset. */
    public Optional<Charset> charset() {
        return Optional.ofNullable(charsetName).map(Charset::forName);
    }

    public TextOptions withPacking(Packing changed) {
        return new TextOptions(
                changed, charsetName, malformed, lineEnding, minPartitions, minSplitBytes, maxSplitBytes, maxLineBytes);
    }

    public TextOptions withCharset(Charset changed) {
        return new TextOptions(
                packing,
                changed.name(),
                malformed,
                lineEnding,
                minPartitions,
                minSplitBytes,
                maxSplitBytes,
                maxLineBytes);
    }

    public TextOptions withMalformed(Malformed changed) {
        return new TextOptions(
                packing, charsetName, changed, lineEnding, minPartitions, minSplitBytes, maxSplitBytes, maxLineBytes);
    }

    public TextOptions withLineEnding(LineEnding changed) {
        return new TextOptions(
                packing, charsetName, malformed, changed, minPartitions, minSplitBytes, maxSplitBytes, maxLineBytes);
    }

    public TextOptions withMinPartitions(int changed) {
        return new TextOptions(
                packing, charsetName, malformed, lineEnding, changed, minSplitBytes, maxSplitBytes, maxLineBytes);
    }

    /** Sets the minimum and maximum split size; the maximum wins a conflict. */
    public TextOptions withSplitSizes(ByteSize min, ByteSize max) {
        return new TextOptions(
                packing, charsetName, malformed, lineEnding, minPartitions, min.bytes(), max.bytes(), maxLineBytes);
    }

    /** Longer lines fail the job; 1 GB is the most. */
    public TextOptions withMaxLineLength(ByteSize changed) {
        int bytes = Math.toIntExact(Math.min(
                changed.bytes(), TextSettings.MAX_LINE_LENGTH.defaultValue().bytes()));
        return new TextOptions(
                packing, charsetName, malformed, lineEnding, minPartitions, minSplitBytes, maxSplitBytes, bytes);
    }
}
