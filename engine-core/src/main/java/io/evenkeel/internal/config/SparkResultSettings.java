package io.evenkeel.internal.config;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Spark settings that change the result of a job in Spark and that this engine does not implement. A {@link Configuration}
 * keeps them under their Spark names, and the operation that they would change rejects them, so that other jobs run with a
 * cluster's {@code spark-defaults.conf}. Settings that only tune, or only choose the layout of files, are in {@link SparkOnly}.
 * Stateless.
 */
public final class SparkResultSettings {

    /** When a setting is rejected. */
    public enum Use {
        START("when the session starts"),
        READ_FILES("when files are read"),
        READ_TEXT("when text is read"),
        READ_OTHER_CASE("when JSON or Parquet is read from a column in another case"),
        READ_PARQUET_TIMES("when Parquet with dates or timestamps is read"),
        READ_PARQUET_INT96("when Parquet with INT96 is read"),
        READ_PARQUET_BINARY("when Parquet with binary columns is read"),
        READ_PARQUET_NANOS("when Parquet with nanoseconds is read"),
        READ_PARQUET_IDS("when Parquet with field ids is read"),
        WRITE_CSV("when CSV is written"),
        WRITE_PARQUET("when Parquet is written"),
        WRITE_PARQUET_INSTANTS("when instants are written to Parquet"),
        BAD_INPUT("when the input has what Spark would tolerate");

        private final String when;

        Use(String when) {
            this.when = when;
        }

        /** Returns the phrase for the manual and for notices. */
        public String when() {
            return when;
        }
    }

    /**
     * A row of the table. Immutable.
     *
     * @param names a setting, with its older names and others of the same effect
     * @param accepted the values with which Spark behaves like this engine, as a regular expression that ignores case
     * @param remedy what this engine does, and what the user can do
     */
    public record Rule(List<String> names, String accepted, Use use, String remedy) {

        /** Copies the names. */
        public Rule {
            names = List.copyOf(names);
        }

        boolean accepts(String value) {
            return value.strip().matches("(?i)" + accepted);
        }
    }

    private static final Set<ErrorCode> BAD_INPUT_CODES =
            Set.of(ErrorCode.INPUT_NOT_FOUND, ErrorCode.INPUT_UNREADABLE, ErrorCode.MALFORMED_INPUT);

    /** The settings that change results and are implemented, as aliases of the engine's own. */
    private static final Set<String> HONOURED =
            Set.of("spark.sql.sources.partitionOverwriteMode", "spark.sql.session.timeZone");

    private static final List<Rule> RULES = List.of(
            rule(
                    "hadoop.fs.defaultFS hadoop.fs.default.name",
                    "file:.*",
                    Use.START,
                    "paths without a scheme are local files; write hdfs://… before the others"),
            rule(
                    "hadoop.mapreduce.input.pathFilter.class hadoop.mapred.input.pathFilter.class",
                    "",
                    Use.READ_FILES,
                    "path filters are not applied; select files with a pattern"),
            rule(
                    "sql.streaming.fileStreamSink.ignoreMetadata",
                    "false",
                    Use.READ_FILES,
                    "the log of a streaming output is always used; name files with a pattern to bypass it"),
            rule(
                    "hadoop.textinputformat.record.delimiter",
                    "|\\\\n",
                    Use.READ_TEXT,
                    "lines end at LF or CR LF; read whole files with session.binary(path).texts() and split them"),
            rule(
                    "hadoop.mapreduce.input.linerecordreader.line.maxlength hadoop.mapred.linerecordreader.maxlength",
                    "2147483647",
                    Use.READ_TEXT,
                    "long lines are not skipped; filter them by length"),
            rule(
                    "sql.caseSensitive",
                    "false",
                    Use.READ_OTHER_CASE,
                    "a column is also found if its case differs from the component's; maps() keeps exact names"),
            rule(
                    "sql.parquet.datetimeRebaseModeInRead sql.parquet.int96RebaseModeInRead"
                            + " sql.legacy.parquet.datetimeRebaseModeInRead sql.legacy.parquet.int96RebaseModeInRead",
                    "CORRECTED|EXCEPTION",
                    Use.READ_PARQUET_TIMES,
                    "values before 1900 are rebased only if the footer shows Spark's legacy calendar; rewrite other"
                            + " legacy files that have such values with Spark"),
            rule(
                    "sql.parquet.int96TimestampConversion",
                    "false",
                    Use.READ_PARQUET_INT96,
                    "INT96 timestamps are read as UTC; shift those that Impala wrote in the program"),
            rule(
                    "sql.parquet.int96AsTimestamp",
                    "true",
                    Use.READ_PARQUET_INT96,
                    "INT96 columns are always read as timestamps"),
            rule(
                    "sql.parquet.binaryAsString",
                    "false",
                    Use.READ_PARQUET_BINARY,
                    "binary columns are byte[] in rows and maps; read them into String components"),
            rule(
                    "sql.legacy.parquet.nanosAsLong",
                    "false",
                    Use.READ_PARQUET_NANOS,
                    "timestamps in nanoseconds are read as Instant or LocalDateTime; convert them in the program"),
            rule(
                    "sql.parquet.fieldId.read.enabled",
                    "false",
                    Use.READ_PARQUET_IDS,
                    "columns are found by name, not by field id; use @ColumnName for renamed ones"),
            rule(
                    "sql.legacy.nullValueWrittenAsQuotedEmptyStringCsv",
                    "false",
                    Use.WRITE_CSV,
                    "null is written as an empty field; map it to the empty string to get quotes"),
            rule(
                    "sql.parquet.outputTimestampType",
                    "TIMESTAMP_MICROS|INT96",
                    Use.WRITE_PARQUET_INSTANTS,
                    "timestamps are written as INT64 microseconds; truncate them with truncatedTo(ChronoUnit.MILLIS)"),
            rule(
                    "hadoop.parquet.crypto.factory.class",
                    "",
                    Use.WRITE_PARQUET,
                    "columns are not encrypted; use the encryption of the store"),
            rule(
                    "files.ignoreCorruptFiles sql.files.ignoreCorruptFiles files.ignoreMissingFiles"
                            + " sql.files.ignoreMissingFiles",
                    "false",
                    Use.BAD_INPUT,
                    "a corrupt or missing file fails the job; leave it out of the input"),
            rule(
                    "sql.files.ignoreInvalidPartitionPaths",
                    "false",
                    Use.BAD_INPUT,
                    "a non-partition subdirectory fails the job; select the partitions with a pattern"),
            rule(
                    "hadoop.mapreduce.input.fileinputformat.input.dir.recursive hadoop.mapred.input.dir.recursive"
                            + " hadoop.mapreduce.input.fileinputformat.input.dir.nonrecursive.ignore.subdirs",
                    "false",
                    Use.BAD_INPUT,
                    "a non-partition subdirectory fails the job; select files with a pattern"),
            rule(
                    "sql.legacy.timeParserPolicy",
                    "CORRECTED|EXCEPTION",
                    Use.BAD_INPUT,
                    "dates are parsed strictly; read others as strings and parse them in the program"),
            rule(
                    "sql.legacy.json.allowEmptyString.enabled sql.legacy.csv.enableDateTimeParsingFallback"
                            + " sql.legacy.json.enableDateTimeParsingFallback",
                    "false",
                    Use.BAD_INPUT,
                    "a value that is not of its type is a bad row; read it as a string, or use skipBadRows()"));

    private SparkResultSettings() {}

    private static Rule rule(String names, String accepted, Use use, String remedy) {
        return new Rule(
                Stream.of(names.split(" ", -1))
                        .map(name -> SettingCatalog.SPARK_FAMILY + name)
                        .toList(),
                accepted,
                use,
                remedy);
    }

    /** Returns the table. */
    public static List<Rule> rules() {
        return RULES;
    }

    /** Returns the rule for a setting, if it has one. */
    public static Optional<Rule> find(String name) {
        return RULES.stream().filter(rule -> rule.names().contains(name)).findFirst();
    }

    /** Returns whether a setting is honoured, or is rejected by an operation. */
    static boolean changesOperation(String name) {
        return HONOURED.contains(name)
                || find(name).filter(rule -> rule.use() != Use.START).isPresent();
    }

    /**
     * Checks that no setting would change the result of an operation.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_CONFIGURATION}, naming the settings and their remedies
     */
    public static void check(Configuration configuration, Use... uses) {
        String violations = violations(configuration, List.of(uses));
        if (!violations.isEmpty()) {
            throw new EngineException(ErrorCode.INVALID_CONFIGURATION, violations + ". Remove the setting to continue");
        }
    }

    /** Checks a use that depends on the data. {@code applies} is called only if a setting would be rejected. */
    public static void check(Configuration configuration, Use use, BooleanSupplier applies) {
        if (!violations(configuration, List.of(use)).isEmpty() && applies.getAsBoolean()) {
            check(configuration, use);
        }
    }

    /** Returns a failure, extended by the settings with which Spark might have tolerated the input. */
    public static EngineException explain(Configuration configuration, EngineException failure) {
        String violations =
                BAD_INPUT_CODES.contains(failure.code()) ? violations(configuration, List.of(Use.BAD_INPUT)) : "";
        String message = String.valueOf(failure.getMessage());
        return violations.isEmpty() || message.contains(violations)
                ? failure
                : new EngineException(failure.code(), message + "\nNote: " + violations, failure);
    }

    private static String violations(Configuration configuration, List<Use> uses) {
        return configuration.values().entrySet().stream()
                .flatMap(setting -> find(setting.getKey())
                        .filter(rule -> uses.contains(rule.use()) && !rule.accepts(setting.getValue()))
                        .map(rule ->
                                setting.getKey() + "=" + setting.getValue() + " is not supported: " + rule.remedy())
                        .stream())
                .collect(Collectors.joining(". "));
    }
}
