package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.NodeId;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.CombinerInputs;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.RandomOperator;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.optimizer.rule.OptimizerSettings;
import io.evenkeel.internal.optimizer.rule.RuleName;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds which columns each scan of records reads, and why if it reads all. Stateless. */
final class ScanColumns {

    private ScanColumns() {}

    /** The columns that one scan reads. */
    record Scan(String text, List<String> pruned) {
        boolean isPruned() {
            return !pruned.isEmpty();
        }
    }

    /** Estimates the size of the columns that an exchange reads; empty unless it is in the stage of a file scan. */
    static OptionalLong bytes(PlanNode exchange) {
        if (!(InPlaceReductions.belowPipes(exchange.inputs().get(0)) instanceof SourceNode source
                && source.source() instanceof FileSource<?> files)) {
            return OptionalLong.empty();
        }
        Scan scan = of(exchange, true).getOrDefault(source.id(), all(""));
        return OptionalLong.of(
                files.scannedBytes(ScannedRows.of(files).map(ScannedRows::names).orElse(List.of()), scan.pruned()));
    }

    /** A consumer of rows, with the functions through which it reads them; none if it takes whole rows. */
    private record Reader(PlanNode node, List<Object> functions) {}

    /** Returns the scans of an optimized plan, by the id of their source node. */
    static Map<NodeId, Scan> of(PlanNode root, OptimizerSettings settings) {
        return of(root, settings.isEnabled(RuleName.PRUNE_COLUMNS) && settings.isEnabled(RuleName.VECTORIZE));
    }

    private static Map<NodeId, Scan> of(PlanNode root, boolean prunes) {
        List<PlanNode> nodes = PlanOrder.of(root);
        Map<PlanNode, List<Reader>> readers = new HashMap<>();
        Map<NodeId, Scan> scans = new HashMap<>();
        for (int i = nodes.size() - 1; i >= 0; i--) {
            PlanNode node = nodes.get(i);
            List<Reader> ofNode = readers.getOrDefault(node, List.of());
            node.inputs()
                    .forEach(input -> readers.computeIfAbsent(input, unknown -> new ArrayList<>())
                            .addAll(below(node, ofNode)));
            if (node instanceof SourceNode source) {
                ScannedRows.of(source.source())
                        .map(rows -> scan(rows, ofNode))
                        .ifPresent(scan -> scans.put(node.id(), prunes ? scan : all("")));
            }
        }
        return scans;
    }

    /** Returns the consumers of the input of a node. */
    private static List<Reader> below(PlanNode node, List<Reader> readers) {
        if (node instanceof ExchangeNode exchange) {
            List<Object> functions = new ArrayList<>(List.of(exchange.key()));
            Optional<Combiner<Object, Object>> combiner = exchange.combiner();
            List<RowWork.Input> inputs = combiner.flatMap(CombinerInputs::of).orElse(List.of());
            functions.add(new Combined(exchange.value(), inputs));
            return List.of(new Reader(node, functions));
        } else if (node instanceof PipeNode pipe
                && pipe.operator().isRowByRow()
                && readers.stream().anyMatch(ScanColumns::samples)) {
            return readers; // a sample asks the scan for the position of each row, whatever operators are in between
        } else if (node instanceof PipeNode pipe) {
            Optional<Reader> own = pipe.operator().rowFunction().map(function -> new Reader(node, List.of(function)));
            boolean forwardsRows = pipe.operator().forwardsRows();
            if (forwardsRows && !readers.isEmpty()) {
                return Stream.concat(readers.stream(), own.stream()).toList();
            } else if (pipe.operator() instanceof MapOperator<?, ?> map && !readers.isEmpty()) {
                PartsRead ofResults =
                        readers.stream().map(ScanColumns::partsRead).reduce(PartsRead.NOTHING, PartsRead::and);
                return List.of(new Reader(node, List.of(new Mapped(map.function(), map.partsRead(ofResults)))));
            } else if (!forwardsRows && own.isPresent()) {
                return List.of(own.get());
            }
        }
        return List.of(new Reader(node, List.of()));
    }

    private static boolean samples(Reader reader) {
        return reader.node() instanceof PipeNode pipe && pipe.operator() instanceof RandomOperator;
    }

    /** The value function of an exchange, with the inputs that its combiner derives from the value. */
    private record Combined(SerializableFunction<Object, Object> value, List<RowWork.Input> inputs) {}

    /** The function of a map, with the parts of its input that the readers of its results need. */
    private record Mapped(Object function, PartsRead read) {}

    private static PartsRead partsRead(Reader reader) {
        PartsRead all = reader.functions().isEmpty() ? PartsRead.ALL : PartsRead.NOTHING;
        for (Object function : reader.functions()) {
            if (function instanceof Combined combined) {
                all = all.and(CombinerInputs.partsRead(combined.value(), combined.inputs()));
            } else {
                all = all.and(
                        function instanceof Mapped map
                                ? map.read()
                                : FunctionReads.of(function).read(PartsRead.ALL));
            }
        }
        return all;
    }

    private static Scan all(String reason) {
        return new Scan("reads all columns" + reason, List.of());
    }

    private static Scan scan(ScannedRows rows, List<Reader> readers) {
        ComponentReads reads = rows.reads();
        BitSet read = new BitSet();
        for (Reader reader : readers) {
            BitSet some = new BitSet();
            for (Object function : reader.functions()) {
                BitSet more = function instanceof Combined combined
                        ? RowWork.componentsRead(reads, combined.value(), combined.inputs())
                        : function instanceof Mapped map
                                ? reads.both(reads.components(map.function()), map.read())
                                : reads.components(function);
                if (more == null) {
                    return all(", since " + reader.node().callSite() + " may read any");
                }
                some.or(more);
            }
            if (reader.functions().isEmpty()) {
                return all(", since " + reader.node().callSite() + " needs whole rows");
            }
            read.or(some);
        }
        if (readers.isEmpty() || read.cardinality() == rows.names().size()) {
            return all("");
        }
        String names = read.stream().mapToObj(rows.names()::get).collect(Collectors.joining(", "));
        return new Scan(
                read.isEmpty() ? "reads no columns, only the row count" : "reads " + names,
                IntStream.range(0, rows.names().size())
                        .filter(column -> !read.get(column))
                        .mapToObj(rows.names()::get)
                        .toList());
    }
}
