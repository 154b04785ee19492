package io.evenkeel.parquet.differential;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.parquet.differential.Tables.Table;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private final Tables tables;
    private final Coverage coverage;
    private final Map<Setup, EngineSession> sessions = new EnumMap<>(Setup.class);
    private final Map<Class<?>, List<List<Object>>> inputs = new HashMap<>();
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
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, Batch.class.getClassLoader())) {
            Thread.currentThread().setContextClassLoader(loader);
            try {
                for (Program program : programs) {
                    compare(Compiled.load(program, loader));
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

    private void compare(Compiled code) throws Exception {
        Program program = code.program();
        if (!inputs.containsKey(code.row())) {
            inputs.put(code.row(), List.of(Tables.rows(Table.LARGE, code.row()), Tables.rows(Table.SMALL, code.row())));
        }
        List<List<Object>> input = inputs.get(code.row());
        Outcome expected =
                Outcome.of(code, session(Setup.OPTIMIZER_OFF), () -> new Oracle(code, input.get(0), input.get(1)));
        coverage.add(
                expected, check(code, Setup.of(program.seed()), expected), check(code, Setup.OPTIMIZER_OFF, expected));
    }

    private Trace check(Compiled code, Setup setup, Outcome expected) throws ReflectiveOperationException {
        EngineSession session = session(setup);
        Trace trace = new Trace();
        session.addListener(trace);
        Outcome actual = Outcome.of(code, session, () -> new EnginePlan(code, session, tables));
        session.removeListener(trace);
        actual.differenceFrom(expected, code.program(), setup == Setup.ABANDONED_BROADCAST)
                .ifPresent(difference -> mismatches.add(new Mismatch(code.program(), setup, difference)));
        return trace;
    }

    private EngineSession session(Setup setup) {
        return sessions.computeIfAbsent(setup, unused -> setup.builder().build());
    }
}
