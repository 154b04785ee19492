package io.evenkeel.parquet.differential;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.parquet.differential.Tables.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Programs that share a run of the compiler, a class loader and sessions. Confined to one thread. */
final class Batch {

    /** A program whose outcome in a setup is not the oracle's. */
    record Mismatch(Program program, Setup setup, String difference) {
        @Override
        public String toString() {
            return "seed " + program.seed() + " with " + setup + ": " + difference + "\n    " + program;
        }
    }

    /** Detecting the format of a file takes as long as a job, so programs share their scans. */
    private record Scan(Setup setup, Program.Input input, Table table, Class<?> row) {}

    private final Tables tables;
    private final Coverage coverage;
    private final Map<Setup, EngineSession> sessions = new EnumMap<>(Setup.class);
    private final Map<Scan, Dataset<Object>> scans = new HashMap<>();
    private final Map<Class<?>, List<Object>> rows = new HashMap<>();
    private final List<Mismatch> mismatches = new ArrayList<>();

    Batch(Tables tables, Coverage coverage) {
        this.tables = tables;
        this.coverage = coverage;
    }

    List<Mismatch> run(List<Long> seeds) throws Exception {
        List<Program> programs = seeds.stream().map(ProgramGenerator::generate).toList();
        Path classes = Files.createTempDirectory(tables.directory(), "classes");
        Compiled.compile(programs, classes);
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (GeneratedClassLoader loader = new GeneratedClassLoader(classes);
                Outputs outputs = new Outputs(Files.createDirectory(classes.resolve("outputs")))) {
            Thread.currentThread().setContextClassLoader(loader);
            try {
                for (Program program : programs) {
                    compare(Compiled.load(program, loader), outputs);
                }
            } finally {
                sessions.values().forEach(EngineSession::close);
            }
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        return mismatches;
    }

    private void compare(Compiled code, Outputs outputs) throws Exception {
        Program program = code.program();
        if (!rows.containsKey(code.row())) {
            rows.put(code.row(), Tables.rows(code.row()));
        }
        List<Object> all = rows.get(code.row());
        List<Object> first = all.subList(0, program.table().size());
        List<Object> input = program.readsMaps() ? Tables.withMaps(first, code.tagged()) : first;
        Outcome expected = Outcome.of(
                code,
                session(Setup.OPTIMIZER_OFF),
                () -> new Oracle(code, input, all.subList(0, program.side().size())));
        coverage.add(
                expected,
                check(code, Setup.of(program.seed()), expected, outputs),
                check(code, Setup.OPTIMIZER_OFF, expected, outputs));
    }

    private Trace check(Compiled code, Setup setup, Outcome expected, Outputs outputs)
            throws ReflectiveOperationException {
        EngineSession session = session(setup);
        Trace trace = new Trace();
        session.addListener(trace);
        Outcome actual = Outcome.of(
                code,
                session,
                () -> new EnginePlan(code, table -> scan(code, setup, table), outputs, trace::explained));
        session.removeListener(trace);
        actual.differenceFrom(expected, code.program())
                .or(() -> actual.failure() == null ? trace.contradiction(code.program(), setup) : Optional.empty())
                .ifPresent(difference -> mismatches.add(new Mismatch(code.program(), setup, difference)));
        return trace;
    }

    private Dataset<Object> scan(Compiled code, Setup setup, Table table) {
        return scans.computeIfAbsent(
                new Scan(setup, code.program().input(), table, code.classOf(table)),
                unused -> tables.read(table, code, session(setup)));
    }

    private EngineSession session(Setup setup) {
        return sessions.computeIfAbsent(setup, unused -> setup.builder().build());
    }
}
