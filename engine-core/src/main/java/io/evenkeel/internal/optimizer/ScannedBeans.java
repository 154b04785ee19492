package io.evenkeel.internal.optimizer;

import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.NameOperator;
import io.evenkeel.internal.format.scan.ScanLayout;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PipeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.Purity;
import io.evenkeel.internal.plan.ReduceNode;
import io.evenkeel.internal.plan.SourceNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Follows beans from the scans of a plan through pure filters and projections. A getter can be overridden and reads a mutable
 * field, so it is pure only where the bean is known to be new, and of exactly the scanned class. Immutable.
 */
final class ScannedBeans {

    /** The forms that have beans. */
    private final Map<PlanNode, RowForm> forms = new HashMap<>();

    /**
     * @param nodes in {@link PlanOrder}
     * @param isPersisted the beans of a persisted dataset are not new: jobs share them, and may change them
     */
    ScannedBeans(List<PlanNode> nodes, Predicate<PlanNode> isPersisted) {
        for (PlanNode node : nodes) {
            derive(node)
                    .filter(form -> form.beans().findAny().isPresent() && !isPersisted.test(node))
                    .ifPresent(form -> forms.put(node, form));
        }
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
        if (!(node instanceof PipeNode pipe) || !forms.containsKey(pipe.input()) || !hasPureFunctions(pipe)) {
            return Optional.empty();
        }
        Optional<RowForm> input = Optional.ofNullable(forms.get(pipe.input()));
        return pipe.operator() instanceof MapOperator<?, ?> map
                ? input.map(form -> new ComponentReads(form, ColumnRules.DEFAULT)
                        .of(map.function())
                        .part())
                : input.filter(
                        form -> pipe.operator() instanceof FilterOperator || pipe.operator() instanceof NameOperator);
    }

    /** Returns the form of a node's rows; null if it is unknown or has no beans. */
    @Nullable
    RowForm formOf(PlanNode node) {
        return forms.get(node);
    }

    /** Returns the classes of all beans. */
    List<Class<?>> classes() {
        return forms.values().stream()
                .flatMap(RowForm::beans)
                .<Class<?>>map(RowForm::valueType)
                .distinct()
                .toList();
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
