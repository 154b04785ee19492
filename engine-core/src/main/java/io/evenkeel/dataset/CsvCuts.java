package io.evenkeel.dataset;

import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.format.csv.CsvFileSource;
import io.evenkeel.internal.format.csv.PieceScan;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Runs a one-time job that determines whether the split points of CSV files are inside quotes. Stateless. */
final class CsvCuts {

    private CsvCuts() {}

    /** Resolves the split points of every CSV source in a plan. */
    static void settle(EngineSession session, PlanNode plan) {
        for (PlanNode node : PlanOrder.of(plan)) {
            if (node instanceof SourceNode source && source.source() instanceof CsvFileSource<?> csv) {
                Optional<RowSource<PieceScan>> scan = csv.scan();
                if (scan.isPresent()) {
                    csv.settle(look(session, scan.get(), node.callSite()));
                }
            }
        }
    }

    private static List<PieceScan> look(EngineSession session, RowSource<PieceScan> scan, CallSite site) {
        TreeMap<PartitionIndex, List<PieceScan>> parts = new TreeMap<>();
        CallSite looking = new CallSite("find splits inside quotes of " + site.operation(), site.place());
        session.run(
                new SourceNode(session.newNode(), looking, scan), Actions.<PieceScan>collect(), looking, parts::put);
        List<PieceScan> scans = new ArrayList<>();
        parts.values().forEach(scans::addAll);
        return scans;
    }
}
