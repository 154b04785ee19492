package io.evenkeel.internal.format.scan;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.DynamicFilter;
import io.evenkeel.internal.exec.project.RowFilter;
import io.evenkeel.internal.exec.project.RowProjection;
import io.evenkeel.internal.exec.project.StepSink;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pure filters that directly follow a scan, and a dynamic one after them. They determine for a reader which ranges
 * of rows it may skip by their statistics, and for which rows it must decode the columns that they do not read. The
 * pipeline still applies them to the rows that remain. Confined to the task's thread.
 */
public final class ScanFilter {
    /** The number of reads that skip selection after more than a third of the rows passed; it quadruples each time. */
    private static final int FIRST_PAUSE = 16;

    private static final int MAX_PAUSE = 1 << 12;

    private final ScanBatch target;
    private final List<Decision> decisions;
    private final Map<InputShape, List<Decision.Test>> testsByValue = new HashMap<>();

    private final BitSet componentsRead = new BitSet();

    /** Holds the components that are decoded first. */
    private final ScanBatch first;

    private final Selection selection;
    private final ColumnSink filters;
    private final Vector picked = new Vector();
    private int pause;
    private int nextPause = FIRST_PAUSE;

    ScanFilter(ScanBatch target, List<SerializablePredicate<Object>> predicates, @Nullable DynamicFilter dynamic) {
        ComponentReads reads = target.loops().reads();
        this.target = target;
        this.decisions = predicates.stream()
                .map(predicate ->
                        LambdaAnalyzer.decision(predicate, target.loops().form()))
                .toList();
        decisions.stream().flatMap(Decision::tests).forEach(test -> {
            InputShape value = valueOf(test);
            if (value != null) {
                testsByValue
                        .computeIfAbsent(value, unknown -> new ArrayList<>())
                        .add(test);
            }
        });
        this.first = target.sibling();
        this.selection = new Selection(dynamic);
        ColumnSink chain = selection;
        BitSet read = dynamic == null ? new BitSet() : reads.components(dynamic.key());
        for (int i = predicates.size() - 1; i >= 0; i--) {
            chain = new StepSink.Filtering(predicates.get(i), chain);
            read = ComponentReads.union(read, reads.components(predicates.get(i)));
        }
        this.filters = chain;
        for (int component = 0; component < target.components(); component++) {
            componentsRead.set(
                    component,
                    read == null
                            || read.intersects(target.column(component).form().columns()));
        }
    }

    /** Returns the filter of a sink, or null if it does not start with a pure one. */
    static @Nullable ScanFilter of(ScanBatch target, ColumnSink sink) {
        List<SerializablePredicate<Object>> leading = sink.leadingFilters();
        List<SerializablePredicate<Object>> pure =
                leading.stream().takeWhile(filter -> isEligible(target, filter)).toList();
        DynamicFilter next = pure.size() == leading.size() ? sink.dynamicFilter() : null;
        DynamicFilter dynamic = next != null && isEligible(target, next.key()) ? next : null;
        return pure.isEmpty() && dynamic == null ? null : new ScanFilter(target, pure, dynamic);
    }

    /** A function must be pure, and not go through a list, which would cost too much to do twice. */
    private static boolean isEligible(ScanBatch target, Object function) {
        RecordLoops rows = target.loops();
        return rows.reads().isPure(function)
                && (!rows.form()
                                .hasScannedCollection(Objects.requireNonNullElseGet(
                                        rows.reads().components(function), rows.form()::columns))
                        || LambdaAnalyzer.isPure(function));
    }

    /** Returns whether statistics about a component may rule rows out. */
    public boolean tests(ComponentWriter component) {
        return testsByValue.containsKey(component.form());
    }

    private static @Nullable InputShape valueOf(Decision.Test test) {
        if (test instanceof Decision.Compared compared) {
            return compared.value();
        }
        return test instanceof Decision.IsNull isNull
                ? isNull.value()
                : test instanceof Decision.Matches matches ? matches.value() : null;
    }

    /** Returns false if the filters reject all rows whose components are in these ranges, without failing at any. */
    public boolean admits(Map<ComponentWriter, ValueRange> ranges) {
        IdentityHashMap<Decision.Test, ValueRange> byTest = new IdentityHashMap<>();
        ranges.forEach((component, range) ->
                testsByValue.getOrDefault(component.form(), List.of()).forEach(test -> byTest.put(test, range)));
        for (Decision decision : decisions) {
            if (mayReach(decision, Decision.Outcome.UNKNOWN, byTest)) {
                return true;
            } else if (!mayReach(decision, Decision.Outcome.TRUE, byTest)) {
                return false;
            }
        }
        return true;
    }

    private static boolean mayReach(
            Decision node, Decision.Outcome outcome, IdentityHashMap<Decision.Test, ValueRange> ranges) {
        if (!(node instanceof Decision.Branch branch)) {
            return node == outcome;
        }
        ValueRange range = ranges.getOrDefault(branch.test(), ValueRange.ANY);
        return (range.mayYield(branch.test(), true) && mayReach(branch.ifTrue(), outcome, ranges))
                || (range.mayYield(branch.test(), false) && mayReach(branch.ifFalse(), outcome, ranges));
    }

    /** Returns whether the filters read a component, or a part of it. */
    public boolean reads(int component) {
        return componentsRead.get(component);
    }

    /** Returns whether selecting the next rows is expected to pay. */
    public boolean selectsNext() {
        pause = Math.max(-1, pause - 1);
        return pause < 0;
    }

    /** Returns the empty batch into which the reader decodes at least the components that the filters read. */
    public ScanBatch begin() {
        first.clear();
        return first;
    }

    /** Stores the positions of the rows in that batch that may pass, and returns their number. All do if a filter fails. */
    public int select(int count, int[] into) {
        first.added(count);
        selection.positions = into;
        selection.size = -1;
        try {
            filters.acceptAll(first.rows());
        } catch (Exception e) {
            selection.size = -1; // the pipeline fails again, and reports the row
        }
        if (selection.size < 0) {
            Arrays.setAll(into, row -> row);
            selection.size = count;
        }
        pause = selection.size > count / 3 ? nextPause : 0;
        nextPause = Math.min(MAX_PAUSE, Math.max(FIRST_PAUSE, 4 * pause));
        return selection.size;
    }

    /** Writes the selected rows of a component that was decoded first after the rows of the scan's batch. */
    public void copy(int component, int[] positions, int count) {
        target.column(component).copy(first.column(component), positions, count, target.size(), picked);
    }

    /** The end of the chain of filters, which evaluates them. */
    private static final class Selection implements ColumnSink {
        private int[] positions = {};
        private int size;
        private @Nullable ColumnRows planned;
        private @Nullable RowFilter filter;
        private final @Nullable DynamicFilter dynamic;
        private @Nullable RowProjection key;

        Selection(@Nullable DynamicFilter dynamic) {
            this.dynamic = dynamic;
        }

        @Override
        public int acceptAll(ColumnRows rows) throws Exception {
            if (!rows.isLike(planned)) {
                planned = rows;
                filter = RowFilter.of(rows).orElse(null);
                key = dynamic == null
                        ? null
                        : RowProjection.of(rows, dynamic.key()).orElse(null);
            }
            size = filter == null ? -1 : filter.find(rows, 0, rows.size(), positions);
            if (size > 0 && dynamic != null && key != null) {
                size = dynamic.narrow(rows, key, positions, size);
                size = keepAdmitted(rows, key, dynamic.admits());
            }
            return rows.size();
        }

        private int keepAdmitted(ColumnRows rows, RowProjection keys, Predicate<Object> admits) throws Exception {
            int kept = 0;
            for (int i = 0; i < size; i++) {
                positions[kept] = positions[i];
                kept += admits.test(keys.make(rows, positions[i])) ? 1 : 0;
            }
            return kept;
        }

        @Override
        public boolean accept(Object row) {
            return false; // no loop can hold the filters, so all rows stay selected
        }
    }
}
