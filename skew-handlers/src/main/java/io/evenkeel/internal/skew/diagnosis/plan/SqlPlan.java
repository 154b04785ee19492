package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.log.SqlExecution;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The plan of a SQL query, by stages. Confined to one thread. */
final class SqlPlan {

    /** The command, its path, a flag, then perhaps the columns that directories are made of, then the format. */
    private static final Pattern WRITE =
            Pattern.compile("Command ([^\\s,]+), (?:true|false), (?:\\[([^\\]]*)\\], )?[A-Za-z.@]");

    private static final Pattern COALESCE = Pattern.compile("Coalesce (\\d{1,9})");

    private final ApplicationLog application;
    private final SqlExecution query;
    private final PlanFragments fragments;

    SqlPlan(ApplicationLog application, SqlExecution query) {
        this.application = application;
        this.query = query;
        this.fragments = new PlanFragments(query.nodes());
    }

    /** Returns a stage's part of the plan; empty if it has none. */
    Optional<StagePlan> of(StageLog stage, boolean streaming, String callSite) {
        List<Integer> places = fragments.of(stage);
        if (places.isEmpty()) {
            return Optional.empty();
        }
        List<PlanNode> nodes = new ArrayList<>();
        places.forEach(place -> nodes.add(fragments.node(place)));
        JoinInputs inputs = new JoinInputs(fragments, stage, places);
        // The stage is described by its first shuffle, unless another one is skewed.
        List<Integer> skewedFirst = Stream.concat(inputs.skewedPlace().stream(), places.stream())
                .distinct()
                .toList();
        Reader reader = reader(skewedFirst);
        Partitioning partitioning = partitioning(skewedFirst, reader);
        String name = reader.node.name();
        return Optional.of(new StagePlan(
                name,
                reader.kind,
                reader.node.text(),
                callSite,
                stage.parents(),
                query.id(),
                streaming,
                query.description(),
                partitioning,
                nodes,
                inputs.all(),
                fragments.lineage(places.get(0)),
                write(nodes)));
    }

    /**
     * Returns the operator that required the shuffle; in a stage that reads no shuffle, the one that reads the input.
     */
    private Reader reader(List<Integer> places) {
        Optional<Reader> best = Optional.empty();
        for (int place : places) {
            if (fragments.exchangeAt(place).isPresent()) {
                Reader found = readerOf(place);
                if (best.isEmpty() || (found.kind.isJoin() && !best.get().kind.isJoin())) {
                    best = Optional.of(found);
                }
            }
        }
        if (best.isPresent()) {
            return best.get();
        }
        for (int i = places.size() - 1; i >= 0; i--) {
            PlanNode node = fragments.node(places.get(i));
            if (OperatorKind.of(node.name(), node.text()) == OperatorKind.SCAN) {
                return new Reader(node, OperatorKind.SCAN, Optional.empty());
            }
        }
        // Ordering for a limit moves rows without an exchange in the plan.
        for (int place : places) {
            PlanNode node = fragments.node(place);
            if (node.name().equals("TakeOrderedAndProject")) {
                return new Reader(node, OperatorKind.SORT, Optional.empty());
            }
        }
        return new Reader(fragments.node(places.get(places.size() - 1)), OperatorKind.OTHER, Optional.empty());
    }

    private Reader readerOf(int place) {
        PlanNode exchange = fragments.exchangeAt(place).orElseThrow();
        ExchangeText text = new ExchangeText(exchange.text());
        if (!text.isProgram() && !text.isRebalance()) {
            for (int above : fragments.ancestors(place)) {
                PlanNode node = fragments.node(above);
                OperatorKind kind = OperatorKind.of(node.name(), node.text());
                boolean limits = text.isSingle() && node.name().endsWith("Limit");
                boolean moves = limits
                        || kind.isJoin()
                        || kind == OperatorKind.AGGREGATION
                        || kind == OperatorKind.GROUP_BY_KEY
                        || kind == OperatorKind.WINDOW
                        || (kind == OperatorKind.SORT && text.isRange());
                if (moves) {
                    return new Reader(node, kind, Optional.of(text));
                }
            }
        }
        Optional<Integer> next = fragments.above(place);
        return text.isSingle() && next.isPresent()
                ? new Reader(fragments.node(next.get()), OperatorKind.OTHER, Optional.of(text))
                : new Reader(exchange, OperatorKind.REPARTITION, Optional.of(text));
    }

    private Partitioning partitioning(List<Integer> places, Reader reader) {
        Optional<Partitioning> coalesced = Optional.empty();
        Optional<Partitioning> shuffled = Optional.empty();
        boolean merged = false;
        for (int place : places) {
            PlanNode node = fragments.node(place);
            Matcher coalesce = COALESCE.matcher(node.text());
            if (coalesce.matches()) {
                int number = Integer.parseInt(coalesce.group(1));
                coalesced =
                        coalesced.or(() -> Optional.of(new Partitioning(PartitionedBy.COALESCE, number, List.of())));
            }
            boolean reads = node.name().equals("AQEShuffleRead") || node.name().equals("CustomShuffleReader");
            merged |= reads && node.text().contains("coalesced");
            Optional<PlanNode> exchange = fragments.exchangeAt(place);
            if (exchange.isPresent()) {
                Partitioning found = new ExchangeText(exchange.get().text()).partitioning();
                if (shuffled.isEmpty() || found.by() == PartitionedBy.PROGRAM) {
                    shuffled = Optional.of(found);
                }
            }
        }
        if (coalesced.isPresent()) {
            return coalesced.get();
        }
        if (shuffled.isPresent()) {
            Partitioning found = shuffled.get();
            return merged && found.by() == PartitionedBy.SETTING
                    ? new Partitioning(PartitionedBy.ADAPTIVE, found.number(), found.keys())
                    : found;
        }
        return source(places, reader);
    }

    private Partitioning source(List<Integer> places, Reader reader) {
        if (reader.node.name().equals("TakeOrderedAndProject")) {
            return new Partitioning(PartitionedBy.SINGLE, 1, List.of());
        }
        PartitionedBy by = PartitionedBy.SOURCE;
        for (int place : places) {
            PlanNode node = fragments.node(place);
            if (PlanFragments.isCache(node)) {
                return new Partitioning(PartitionedBy.CACHE, 0, List.of());
            }
            if (node.text().contains("JDBCRelation(")) {
                by = PartitionedBy.JDBC;
            } else if (node.text().contains("FileScan")
                    || node.name().contains("BatchScan")
                    || node.name().contains("HiveTable")
                    || node.text().contains("Location: ")) {
                by = PartitionedBy.FILES;
            }
        }
        return new Partitioning(by, 0, List.of());
    }

    private Optional<FileWrite> write(List<PlanNode> nodes) {
        for (PlanNode node : nodes) {
            boolean writes = (node.name().startsWith("Execute ") && node.text().contains("Command "))
                    || node.name().contains("AppendData")
                    || node.name().contains("OverwriteByExpression")
                    || node.name().contains("InsertInto");
            if (writes) {
                Matcher matcher = WRITE.matcher(node.text());
                boolean known = matcher.find();
                List<String> columns = known && matcher.group(2) != null
                        ? ExchangeText.columns(matcher.group(2))
                        : known ? List.of() : sortedBy(nodes);
                return Optional.of(new FileWrite(
                        known ? matcher.group(1) : "",
                        columns,
                        counted(node, "number of written files"),
                        counted(node, "written output")));
            }
        }
        return Optional.empty();
    }

    /** Spark itself sorts rows by the columns that directories are made of, right before it writes them. */
    private static List<String> sortedBy(List<PlanNode> nodes) {
        for (PlanNode node : nodes) {
            if (node.name().equals("Sort") && node.text().contains("], false")) {
                return ExchangeText.columns(node.text().substring(6, node.text().indexOf("], false")));
            }
            if (OperatorKind.of(node.name(), node.text()) != OperatorKind.OTHER) {
                return List.of();
            }
        }
        return List.of();
    }

    private long counted(PlanNode node, String metric) {
        return node.accumulator(metric).stream()
                .map(application::driverMetric)
                .findFirst()
                .orElse(0L);
    }

    /** An operator with the shuffle that it reads, if it reads one. */
    private record Reader(PlanNode node, OperatorKind kind, Optional<ExchangeText> exchange) {}
}
