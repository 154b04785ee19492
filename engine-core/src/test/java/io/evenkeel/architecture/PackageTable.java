package io.evenkeel.architecture;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The allowed dependencies between packages. Each row names a component, followed by those that it may use; every
 * component needs a row. A component is a package below {@code io.evenkeel.internal} together with the public package of
 * the same name, if there is one. {@code x.**} includes all packages below {@code x}. Immutable.
 */
final class PackageTable {

    private static final String ROOT = "io.evenkeel.";

    private static final String INTERNAL = ROOT + "internal.";

    /** What everything may use: names, errors, functions, records. */
    private static final String BASE = "id error function record";

    private static final String[] PROJECT = {
        // shared types
        "id:",
        "error: id",
        "function:",
        "record: error function",
        "config: error",
        "optimizer.rule: config " + BASE,
        "stats: codec error function id",
        "command:",
        "preload:",
        "codec.compression:",
        // run by the build
        "prelink: codec",
        // resources of an executor
        "codec: config " + BASE,
        "shuffle.sketch: codec config " + BASE,
        "memory: config " + BASE,
        "storage: memory config stats " + BASE,
        "lambda: sort preload broadcast stats codec " + BASE,
        "vector: codec memory " + BASE,
        "hash: vector memory codec " + BASE,
        "spill: codec.compression vector storage memory codec config stats " + BASE,
        "codegen: lambda optimizer.rule hash vector codec memory config " + BASE,
        "exec.project: codegen lambda hash vector codec memory stats " + BASE,
        "intrinsic: exec.project lambda codec",
        "format.scan: operator exec.project codegen lambda vector codec memory " + BASE,
        "cache: lambda exec.project codegen spill hash vector storage memory codec config stats " + BASE,
        "broadcast: " + BASE,
        "exec.broadcast: broadcast codec.compression storage memory codec config " + BASE,
        // structures that grow with data
        "sort: hash spill vector memory codec " + BASE,
        "exec.aggregate: exec.merge exec.exchange lambda spill hash vector exec.project codegen operator exec.operator memory codec "
                + BASE,
        "aggregate: sort lambda codec exec.aggregate " + BASE,
        // between two stages
        "shuffle: shuffle.sketch spill storage memory codec config stats " + BASE,
        "shuffle.format: codec.compression shuffle storage memory codec config stats " + BASE,
        "shuffle.segment: shuffle.format shuffle storage memory codec config stats " + BASE,
        "shuffle.read: shuffle.format shuffle sort storage memory codec config stats " + BASE,
        // within a stage
        "operator: codec stats " + BASE,
        "exec.operator: operator lambda exec.project codegen memory codec config stats " + BASE,
        "exec.sort: exec.exchange exec.project codegen lambda sort vector codec " + BASE,
        "exec.group: exec.sort exec.exchange exec.project sort spill hash vector memory codec " + BASE,
        "exec.window: exec.sort exec.operator codegen hash memory shuffle.sketch exec.group exec.exchange exec.aggregate exec.project lambda operator sort spill vector codec "
                + BASE,
        "exec.exchange: lambda exec.project codegen spill hash vector operator exec.operator shuffle.sketch shuffle.read shuffle sort memory codec stats "
                + BASE,
        "storage.store: " + BASE,
        "packing: " + BASE,
        "format.compression: packing codec.compression storage.store " + BASE,
        "format.table: " + BASE,
        "format.predicate: " + BASE,
        "file: format.predicate " + BASE,
        "format.file: exec.project codegen vector file packing format.compression codec.compression storage.store operator exec.operator storage codec config stats "
                + BASE,
        "text: " + BASE,
        "format.text: format.scan exec.project codegen memory vector format.predicate text packing format.compression file format.file storage.store operator exec.operator codec config stats "
                + BASE,
        "jdbc: " + BASE,
        "format.jdbc: jdbc format.scan codegen text format.text operator exec.operator codec config stats " + BASE,
        "format.json: format.predicate format.scan codegen vector packing format.compression text format.text file format.file storage.store operator exec.operator codec config stats "
                + BASE,
        "format.csv: format.predicate format.scan codegen vector packing format.compression text format.text file format.file storage.store operator exec.operator codec config stats "
                + BASE,
        "checkpoint: file format.file packing format.compression storage.store operator exec.operator storage codec stats "
                + BASE,
        // events
        "event: shuffle storage codec config stats " + BASE,
        "event.log: codec.compression event storage config stats " + BASE,
        // plans and tasks
        "plan: exec.window exec.exchange lambda optimizer.rule operator exec.operator exec.aggregate shuffle storage event codec config stats "
                + BASE,
        "plan.adapt: exec.exchange plan operator exec.operator shuffle.sketch exec.aggregate shuffle storage event codec config stats "
                + BASE,
        "exec.join: sort exec.exchange plan operator exec.operator broadcast exec.broadcast lambda exec.project codegen vector spill hash memory codec "
                + BASE,
        "exec.merge: exec.project spill vector operator exec.operator memory codec " + BASE,
        "exec.result: format.file memory codec " + BASE,
        "straggler: plan lambda operator exec.operator exec.aggregate memory codec config " + BASE,
        "task: aggregate straggler exec.window exec.merge exec.result exec.join exec.group exec.sort exec.exchange lambda optimizer.rule spill hash vector exec.project codegen broadcast exec.broadcast plan.adapt plan operator exec.operator shuffle.sketch exec.aggregate shuffle.read shuffle.format shuffle sort cache"
                + " storage memory codec config event stats "
                + BASE,
        "optimizer: config codec format.scan exec.window optimizer.rule lambda plan checkpoint file format.file packing format.compression operator exec.operator exec.aggregate exec.project codegen storage "
                + BASE,
        // the public API
        "dataset: preload codegen exec.project exec.window exec.join sort format.predicate exec.group optimizer lambda optimizer.rule aggregate broadcast exec.broadcast checkpoint task exec.result plan jdbc format.jdbc format.csv format.json text format.text packing format.compression file format.file storage.store operator exec.operator shuffle.sketch"
                + " exec.aggregate shuffle codec memory storage config event.log event stats "
                + BASE,
        "inspect: command dataset format.text format.file " + BASE,
        // formats with libraries of their own
        "parquet: preload memory format.table inspect format.predicate format.scan exec.project codegen vector packing format.compression codec.compression dataset text format.text file format.file storage.store operator exec.operator codec config stats "
                + BASE,
        "iceberg: format.jdbc format.table parquet broadcast inspect dataset format.predicate format.text file format.file storage.store operator exec.operator config stats "
                + BASE,
        "delta: format.table parquet inspect dataset format.predicate format.text file format.file storage.store operator exec.operator config stats "
                + BASE,
        "avro: format.table format.compression inspect dataset format.predicate format.text file format.file storage.store operator exec.operator config stats "
                + BASE,
        "kafka: dataset format.json file format.file operator exec.operator storage codec config stats " + BASE,
        // stores with libraries of their own
        "storage.hadoop: storage.store " + BASE,
        // writer families: the core's interfaces, never each other
        "shuffle.sort: shuffle.format shuffle sort storage memory codec config stats " + BASE,
        "shuffle.bypass: shuffle.segment shuffle.format shuffle sort storage memory codec config stats " + BASE,
        "shuffle.hash: shuffle.segment shuffle.format shuffle sort storage memory codec config stats " + BASE,
        // skew
        "skew.**: exec.exchange skew.** codec.compression command plan.adapt plan task exec.result format.csv format.json text format.text packing format.compression file format.file operator exec.operator broadcast exec.broadcast"
                + " shuffle shuffle.sketch exec.aggregate memory codec event.log event config stats "
                + BASE,
        "skew.strategy: exec.result exec.join lambda dataset broadcast exec.broadcast plan operator exec.operator shuffle.sketch memory codec config stats "
                + BASE,
        // in Apache Spark's own jobs
        "spark: skew.spark",
        // the scheduler
        "scheduler.dag: optimizer format.file format.compression exec.exchange task exec.result plan.adapt plan operator exec.operator exec.aggregate shuffle storage codec config event "
                + BASE,
        "scheduler.task: scheduler.dag task exec.result plan.adapt plan shuffle event config stats " + BASE,
        "scheduler.job: exec.operator scheduler.task scheduler.dag task exec.result plan.adapt plan shuffle.sketch shuffle cache codec config"
                + " event stats "
                + BASE,
        "scheduler.driver: optimizer optimizer.rule scheduler.job scheduler.task scheduler.dag broadcast exec.broadcast task exec.result plan.adapt plan operator exec.operator shuffle.sketch"
                + " shuffle cache storage memory codec config event stats "
                + BASE,
        "scheduler.local: straggler scheduler.driver scheduler.job scheduler.task scheduler.dag broadcast exec.broadcast task exec.result plan.adapt plan"
                + " operator exec.operator shuffle.sketch shuffle.read shuffle.format shuffle sort cache storage memory codec config"
                + " event stats "
                + BASE,
        "scheduler.spark: optimizer scheduler.job scheduler.task scheduler.dag broadcast exec.broadcast task exec.result plan.adapt plan operator exec.operator shuffle.sketch"
                + " shuffle.read file format.file storage.store exec.aggregate shuffle.format shuffle cache storage memory codec config event stats "
                + BASE,
        "launcher: memory intrinsic command event.log event config " + BASE,
        "rpc: " + BASE,
        "scheduler.process: straggler rpc launcher scheduler.driver scheduler.local scheduler.job scheduler.task scheduler.dag"
                + " broadcast exec.broadcast task exec.result plan.adapt plan operator exec.operator shuffle.read shuffle cache storage memory codec config"
                + " event stats "
                + BASE,
        "packages: command",
        // programs
        "perf.**: straggler  exec.exchange perf.** exec.project codegen aggregate command examples.** parquet skew.** scheduler.task scheduler.dag dataset task exec.result"
                + " plan.adapt plan jdbc format.jdbc format.csv format.json text format.text file format.file operator exec.operator exec.aggregate spill hash vector shuffle.read shuffle.format shuffle sort shuffle.sketch"
                + " broadcast exec.broadcast cache storage memory codec config event stats "
                + BASE,
        "examples.demo: skew.diagnosis aggregate command dataset event stats " + BASE,
        "examples.**: examples.** sort aggregate command launcher kafka iceberg parquet dataset jdbc format.jdbc format.csv format.json text format.text packing format.compression file format.file exec.aggregate"
                + " storage codec config "
                + BASE,
    };

    private final Map<String, Set<String>> rows = new TreeMap<>();

    private PackageTable(String... rows) {
        for (String row : rows) {
            int colon = row.indexOf(':');
            Set<String> allowed = new TreeSet<>();
            Arrays.stream(row.substring(colon + 1).split(" "))
                    .filter(word -> !word.isEmpty())
                    .forEach(allowed::add);
            if (this.rows.put(row.substring(0, colon), allowed) != null) {
                throw new IllegalArgumentException("two rows for " + row.substring(0, colon));
            }
        }
    }

    static PackageTable ofTheProject() {
        return new PackageTable(PROJECT);
    }

    static PackageTable of(String... rows) {
        return new PackageTable(rows);
    }

    /** The component that a package belongs to, by its whole name. */
    static String component(String packageName) {
        return packageName.startsWith(INTERNAL) ? ROOT + packageName.substring(INTERNAL.length()) : packageName;
    }

    /** What is wrong with one package using another, both with their whole names; empty if nothing is. */
    Optional<String> problem(String userPackage, String usedPackage) {
        String from = component(userPackage);
        String to = component(usedPackage);
        if (from.equals(to)) {
            return Optional.empty();
        }
        Optional<String> row = rowOf(from);
        if (row.isEmpty()) {
            return Optional.of(from + " is in no row of the table");
        }
        Set<String> allowed = rows.getOrDefault(row.get(), Set.of());
        return allowed.stream().anyMatch(name -> covers(name, to))
                ? Optional.empty()
                : Optional.of(from + " must not use " + to);
    }

    /** The row of a package, the most exact one. */
    private Optional<String> rowOf(String packageName) {
        return rows.keySet().stream()
                .filter(name -> covers(name, packageName))
                .max((one, other) -> Integer.compare(one.length(), other.length()));
    }

    private static boolean covers(String name, String packageName) {
        if (!name.endsWith(".**")) {
            return packageName.equals(ROOT + name);
        }
        String family = ROOT + name.substring(0, name.length() - 3);
        return packageName.equals(family) || packageName.startsWith(family + ".");
    }

    /** The packages of a circle in the table itself, in order; empty if there is none. */
    Optional<String> circle() {
        for (String start : rows.keySet()) {
            Set<String> reached = new TreeSet<>();
            reach(start, start, reached);
            if (reached.contains(start)) {
                return Optional.of(start + " reaches itself through " + reached);
            }
        }
        return Optional.empty();
    }

    private void reach(String start, String from, Set<String> reached) {
        for (String next : rows.getOrDefault(from, Set.of())) {
            // A family may use itself: circles between its packages are another test's business.
            if (!next.equals(from) && reached.add(next)) {
                reach(start, next, reached);
            }
        }
    }
}
