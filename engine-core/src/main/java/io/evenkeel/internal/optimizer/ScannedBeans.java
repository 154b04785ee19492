package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.format.scan.ScanLayout;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.Purity;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows beans from the scans and maps that create them through pure filters and maps. A getter can be overridden and reads a mutable
 * field, so it is pure only where the bean is known to be new, and of exactly that class. The unmodifiable lists of a scan are followed too, since reading any other list may run a user's code. Immutable.
 */
final class ScannedBeans {

    private static final RowForm ANY_OBJECT = new RowForm.Column(0, Object.class);

    /** The classes of the beans that maps create, also where the form of their results is unknown. */
    private final List<Class<?>> classes = new ArrayList<>();

    /** The forms that have beans or such lists. */
    private final Map<PlanNode, RowForm> forms = new HashMap<>();

    /**
     * @param nodes in {@link PlanOrder}
     * @param isPersisted the beans of a persisted dataset are not new: jobs share them, and may change them
     */
    ScannedBeans(List<PlanNode> nodes, Predicate<PlanNode> isPersisted) {
        this(nodes, isPersisted, false);
    }

    private ScannedBeans(List<PlanNode> nodes, Predicate<PlanNode> isPersisted, boolean followsJoins) {
        for (PlanNode node : nodes) {
            derive(node)
                    .or(() -> followsJoins ? joined(node) : Optional.empty())
                    .filter(form -> (form.beans().findAny().isPresent() || form.hasScannedCollection(form.columns()))
                            && !isPersisted.test(node))
                    .ifPresent(form -> forms.put(node, form));
        }
    }

    /**
     * Returns forms that also follow the probe side of a broadcast join, whose columns a task passes on. They tell what is
     * vectorised, but prove no purity: the output rows of one probe row may share its beans.
     */
    static ScannedBeans throughBroadcastJoins(List<PlanNode> nodes) {
        return new ScannedBeans(nodes, node -> false, true);
    }

    /** Returns whether all functions of a plan are proven pure. */
    static boolean isPure(List<PlanNode> nodes, CacheRegistry caches) {
        return nodes.stream().allMatch(new ScannedBeans(nodes, caches::isPersisted)::hasPureFunctions);
    }

    /** Returns whether the functions in the map stage of an exchange are proven pure, except for its combiner. */
    static boolean hasPureRowFunctions(ExchangeNode exchange) {
        List<PlanNode> nodes =
                PlanOrder.of(exchange.input(), node -> node instanceof ReduceNode ? List.of() : node.inputs());
        ScannedBeans beans = new ScannedBeans(nodes, node -> false);
        return nodes.stream().allMatch(beans::hasPureFunctions)
                && Purity.hasPureKeyAndValue(exchange, beans.formOf(exchange.input()));
    }

    /** Works like {@link #hasPureRowFunctions}, and includes the combiner. */
    static boolean hasPureMapStage(ExchangeNode exchange) {
        return exchange.combiner().stream().allMatch(Purity::isPureCombiner) && hasPureRowFunctions(exchange);
    }

    private Optional<RowForm> derive(PlanNode node) {
        if (node instanceof SourceNode source) {
            return ScannedRows.layout(source.source()).map(ScanLayout::form);
        }
        if (!(node instanceof PipeNode pipe)) {
            return Optional.empty();
        }
        RowForm input = forms.get(pipe.input());
        if (pipe.operator() instanceof MapOperator<?, ?> map) {
            List<Class<?>> created =
                    beansIn(FunctionReads.of(map.function()).result()).toList();
            classes.addAll(created);
            if ((input == null && created.isEmpty()) || !hasPureFunctions(pipe)) {
                return Optional.empty();
            }
            return input != null
                    ? ComputedColumns.formOf(map.function(), input)
                    : ComputedColumns.formOf(map.function(), ANY_OBJECT).filter(ScannedBeans::isComplete);
        }
        boolean keepsRows = pipe.operator() instanceof FilterOperator || pipe.operator() instanceof NameOperator;
        return Optional.ofNullable(input).filter(form -> keepsRows && hasPureFunctions(pipe));
    }

    private Optional<RowForm> joined(PlanNode node) {
        return node instanceof PipeNode pipe
                ? Optional.ofNullable(forms.get(pipe.input())).flatMap(pipe.operator()::joinedForm)
                : Optional.empty();
    }

    /** Returns whether a form has no column of objects, in which further beans could be. */
    private static boolean isComplete(RowForm form) {
        return Arrays.stream(form.types()).allMatch(type -> type == null || RecordShape.isImmutable(type));
    }

    /** Returns the classes of the new beans in a function's result. */
    private static Stream<Class<?>> beansIn(Value result) {
        if (!(result instanceof Value.Struct struct)) {
            return Stream.empty();
        }
        Stream<Class<?>> inParts = struct.parts().stream().flatMap(ScannedBeans::beansIn);
        return struct.type().isRecord() ? inParts : Stream.concat(Stream.of(struct.type()), inParts);
    }

    /** Returns the form of a node's rows; null if it is unknown or has neither beans nor scanned lists. */
    @Nullable
    RowForm formOf(PlanNode node) {
        return forms.get(node);
    }

    /** Returns the classes of all beans. */
    List<Class<?>> classes() {
        Stream<Class<?>> inForms =
                forms.values().stream().flatMap(RowForm::beans).map(RowForm::valueType);
        return Stream.concat(inForms, classes.stream()).distinct().toList();
    }

    /** Returns whether the functions that a node itself calls are pure. */
    boolean hasPureFunctions(PlanNode node) {
        // A node has a form only if they are.
        return (node instanceof PipeNode && forms.containsKey(node))
                || Purity.hasPureFunctions(
                        node,
                        node.inputs().size() == 1 ? forms.get(node.inputs().get(0)) : null);
    }
}
