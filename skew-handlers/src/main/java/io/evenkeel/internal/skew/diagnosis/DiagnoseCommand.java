package io.evenkeel.internal.skew.diagnosis;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.command.Command;
import io.evenkeel.internal.command.CommandStreams;
import io.evenkeel.internal.format.file.ColumnFormat;
import io.evenkeel.internal.format.file.TableFormat;
import io.evenkeel.internal.skew.diagnosis.data.DataDiagnosis;
import io.evenkeel.internal.skew.diagnosis.input.FoundLogs;
import io.evenkeel.internal.skew.diagnosis.input.LogSource;
import io.evenkeel.internal.skew.diagnosis.judge.ApplicationJudge;
import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Severity;
import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.LogReader;
import io.evenkeel.internal.skew.diagnosis.report.Comparison;
import io.evenkeel.internal.skew.diagnosis.report.ComparisonPage;
import io.evenkeel.internal.skew.diagnosis.report.ComparisonReport;
import io.evenkeel.internal.skew.diagnosis.report.HtmlReport;
import io.evenkeel.internal.skew.diagnosis.report.JsonReport;
import io.evenkeel.internal.skew.diagnosis.report.Report;
import io.evenkeel.internal.skew.diagnosis.report.TextReport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/**
 * The subcommand {@code diagnose}: reads event logs of Apache Spark or of this engine and reports their failures and bottlenecks. Confined to
 * one thread.
 */
public final class DiagnoseCommand implements Command {

    private static final int DONE = 0;
    private static final int WRONG_INPUT = 2;
    private static final int SEVERITY_REACHED = 4;

    private static final String USAGE = """
        usage: diagnose [options] PATH...
               diagnose --data [options] --key COLUMN FILE...

        Reads event logs and reports whether the application failed, where its time went and what to change.
        PATH is a log file (plain, lz4, zstd, snappy, lzf, gzip or zip), a rolling or Databricks log directory,
        a directory of many logs, or '-' for standard input.

          --format text|json|html             format of the report (text)
          -o, --output FILE                   file to write it to (standard output)
          --compare BEFORE AFTER              what changed between two runs
          --fail-on minor|moderate|severe     exit code 4 if an application reaches it; a failure is severe
          --data                              the files are CSV, JSON lines or Parquet: how their keys would spread
          --key COLUMN                        the key column; a dotted path for a nested one
          --charset NAME                      charset, if it is not detected, such as windows-1252
          --compression NAME                  compression, if it is not detected, such as gzip or none
          --packing NAME                      deprecated alias of --compression
          --separator CHARACTER               CSV delimiter, or tab
          --quote CHARACTER                   CSV quote character, or none
          --escape CHARACTER                  CSV escape character
          --comment CHARACTER                 starts lines of CSV that are skipped
          --skip-lines N                      lines to skip before the header
          --skip-last N                       lines to skip at the end
          --header yes|no                     whether CSV has one; else there are column1, column2, …
          --null WORD                         string that means null, besides an empty field
          --short-rows fail|fill              what happens to rows of CSV with too few fields; fill adds nulls
          --bad-rows fail|skip                what happens to rows of CSV that can't be read
          --partitions N                      partitions of the join or aggregation (200)
          --redact-keys                       hashes instead of hot keys
          --max-line SIZE                     longer lines are skipped (32m)
          --max-tasks N                       tasks measured per application (1000000)

        Exit codes: 0 done, 2 wrong usage or not an event log, 4 --fail-on reached.
        """;

    /** For the service loader. */
    public DiagnoseCommand() {}

    @Override
    public String name() {
        return "diagnose";
    }

    @Override
    public String summary() {
        return "find skew in event logs, and how to fix it";
    }

    @Override
    public int run(List<String> arguments, CommandStreams streams) {
        DiagnoseOptions options;
        try {
            options = DiagnoseOptions.parse(arguments);
        } catch (IllegalArgumentException e) {
            streams.err().println("diagnose: " + e.getMessage());
            streams.err().println("Try 'diagnose --help'.");
            return WRONG_INPUT;
        }
        if (options.help()) {
            streams.out().print(USAGE);
            return DONE;
        }
        try {
            return run(options, streams);
        } catch (EngineException e) {
            streams.err().println("diagnose: " + e.getMessage());
            return WRONG_INPUT;
        }
    }

    /** Returns the formats of data files that modules on the class path of this command provide. */
    private static <T> List<T> formats(Class<T> service) {
        List<T> found = new ArrayList<>();
        ServiceLoader.load(service, DiagnoseCommand.class.getClassLoader()).forEach(found::add);
        return found;
    }

    private static int diagnoseData(DiagnoseOptions options, CommandStreams streams) {
        DataDiagnosis diagnosis = DataDiagnosis.of(
                options.paths(),
                options.key(),
                options.partitions(),
                options.redactKeys(),
                options.input(),
                formats(ColumnFormat.class),
                formats(TableFormat.class));
        String text = switch (options.format()) {
            case TEXT -> diagnosis.text();
            case JSON -> diagnosis.json();
            case HTML -> diagnosis.html();
        };
        if (options.output().isEmpty()) {
            streams.out().print(text);
        } else {
            writeFile(options.output(), text.getBytes(StandardCharsets.UTF_8));
        }
        return DONE;
    }

    private static int run(DiagnoseOptions options, CommandStreams streams) {
        if (options.data()) {
            return diagnoseData(options, streams);
        }
        List<ApplicationVerdict> applications = new ArrayList<>();
        List<Report.Refusal> refused = new ArrayList<>();
        boolean overview = false;
        boolean failed = false;
        for (String path : options.paths()) {
            int before = applications.size();
            try (FoundLogs found = path.equals("-") ? FoundLogs.in(streams.in()) : FoundLogs.under(toPath(path))) {
                overview |= found.manyExpected();
                for (LogSource source : found.sources()) {
                    readOne(source, options, applications, refused);
                }
                if (applications.size() == before) {
                    failed = true;
                    streams.err().println("diagnose: " + refusal(path, found, refused));
                }
            } catch (EngineException e) {
                failed = true;
                streams.err().println("diagnose: " + e.getMessage());
            }
        }
        if (applications.isEmpty()) {
            return WRONG_INPUT;
        }
        boolean severe = write(options, new Report(applications, refused, overview), streams);
        return failed ? WRONG_INPUT : severe ? SEVERITY_REACHED : DONE;
    }

    private static void readOne(
            LogSource source,
            DiagnoseOptions options,
            List<ApplicationVerdict> applications,
            List<Report.Refusal> refused) {
        try {
            for (ApplicationLog application : new LogReader(options.limits()).read(source)) {
                applications.add(new ApplicationJudge(options.redactKeys()).judge(application, source.name()));
            }
        } catch (EngineException e) {
            if (e.code() != ErrorCode.MALFORMED_INPUT && e.code() != ErrorCode.INPUT_UNREADABLE) {
                throw e;
            }
            refused.add(new Report.Refusal(source.name(), String.valueOf(e.getMessage())));
        }
    }

    private static String refusal(String path, FoundLogs found, List<Report.Refusal> refused) {
        if (found.sources().isEmpty()) {
            return "no event log in " + path;
        }
        return found.manyExpected()
                ? "none of the " + found.sources().size() + " files in " + path + " is an event log"
                : refused.get(refused.size() - 1).reason();
    }

    /** Writes the report; true if the severity to fail on was reached. */
    private static boolean write(DiagnoseOptions options, Report report, CommandStreams streams) {
        if (options.output().isEmpty()) {
            write(options, report, streams.out(), streams.terminal(), streams.columns());
        } else {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (PrintStream out = new PrintStream(bytes, false, StandardCharsets.UTF_8)) {
                write(options, report, out, false, streams.columns());
            }
            writeFile(options.output(), bytes.toByteArray());
        }
        Severity limit = options.failOn().orElse(Severity.NONE);
        return limit != Severity.NONE
                && report.applications().stream()
                        .anyMatch(application -> application.severity().compareTo(limit) >= 0);
    }

    private static void writeFile(String file, byte[] bytes) {
        try {
            Files.write(toPath(file), bytes);
        } catch (IOException e) {
            throw new EngineException(ErrorCode.OUTPUT_NOT_WRITABLE, "cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    private static void write(DiagnoseOptions options, Report report, PrintStream out, boolean colours, int columns) {
        if (options.compare()) {
            if (report.applications().size() != 2) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "--compare needs one application on each side, found "
                                + report.applications().size());
            }
            Comparison comparison = Comparison.of(
                    report.applications().get(0), report.applications().get(1));
            switch (options.format()) {
                case TEXT -> ComparisonReport.text(comparison, out);
                case JSON -> out.print(ComparisonReport.json(comparison));
                case HTML -> out.print(ComparisonPage.of(comparison));
            }
            return;
        }
        switch (options.format()) {
            case TEXT -> new TextReport(out, colours, columns).write(report);
            case JSON -> out.print(JsonReport.of(report));
            case HTML -> out.print(HtmlReport.of(report));
        }
    }

    private static Path toPath(String path) {
        try {
            return Path.of(path);
        } catch (InvalidPathException e) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, "not a path: " + path, e);
        }
    }
}
