package io.evenkeel.internal.format.text;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;
import io.evenkeel.text.Malformed;

/**
 * The defaults for reading text files. Immutable.
 *
 * @param malformed the handling of malformed bytes and unmappable characters
 * @param malformedFields the same for the fields of rows, which may be keys
 * @param maxLineLength a longer line fails the job
 * @param minSplitSize files are not split into pieces smaller than this
 * @param maxSplitSize how much of the input one partition reads at most
 */
public record TextSettings(
        Malformed malformed,
        Malformed malformedFields,
        ByteSize maxLineLength,
        ByteSize minSplitSize,
        ByteSize maxSplitSize) {

    public static final Setting<Malformed> MALFORMED = Setting.choice(
            "evenkeel.text.malformed",
            Malformed.REPLACE,
            "Handling of bytes that are invalid in the charset: replace substitutes U+FFFD and"
                    + " counts the line, keep passes them through to text output unchanged, and refuse fails"
                    + " the job. If this is not set, the CSV and JSON readers and writers fail.");

    public static final Setting<ByteSize> MAX_LINE_LENGTH = Setting.size(
            "evenkeel.text.maxLineLength",
            ByteSize.ofMib(1024),
            "b",
            ByteSize.ofKib(1),
            ByteSize.ofMib(1024),
            "Maximum length of a line, also limited to an eighth of the heap. A longer line fails" + " the job.");

    public static final Setting<ByteSize> MIN_SPLIT_SIZE = Setting.size(
                    "evenkeel.text.minSplitSize",
                    ByteSize.ofKib(16),
                    "b",
                    new ByteSize(1),
                    new ByteSize(1L << 50),
                    "Minimum size of a split of text input, however many partitions are requested.")
            .withAliases(Alias.of("spark.hadoop.mapreduce.input.fileinputformat.split.minsize")
                    .meaning("0", "1"));

    public static final Setting<ByteSize> MAX_SPLIT_SIZE = Setting.size(
                    "evenkeel.text.maxSplitSize",
                    ByteSize.ofMib(128),
                    "b",
                    new ByteSize(1),
                    new ByteSize(1L << 50),
                    "Maximum size of the text input of one partition. Compressed files are split only if"
                            + " their format allows it.")
            .withAliases(
                    Alias.of("spark.sql.files.maxPartitionBytes"),
                    Alias.of("spark.files.maxPartitionBytes").givingWay());

    public static TextSettings from(Configuration configuration) {
        return new TextSettings(
                configuration.get(MALFORMED),
                configuration.isSet(MALFORMED) ? configuration.get(MALFORMED) : Malformed.REFUSE,
                configuration.get(MAX_LINE_LENGTH),
                configuration.get(MIN_SPLIT_SIZE),
                configuration.get(MAX_SPLIT_SIZE));
    }
}
