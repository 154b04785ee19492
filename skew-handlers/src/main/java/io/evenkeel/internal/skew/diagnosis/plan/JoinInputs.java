package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.PlanMetric;
import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import io.evenkeel.internal.skew.diagnosis.plan.JoinInput.Load;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Follows the shuffles that a SQL stage reads to their joins. Confined to one thread. */
final class JoinInputs {

    private final PlanFragments fragments;
    private final StageLog stage;
    private final List<Route> routes;
    private final Optional<Route> skewed;

    /** Finds the inputs among the operators of a stage. */
    JoinInputs(PlanFragments fragments, StageLog stage, List<Integer> places) {
        this.fragments = fragments;
        this.stage = stage;
        this.routes = places.stream().flatMap(place -> route(place).stream()).toList();
        long mean = routes.stream().mapToLong(this::meanRecords).sum();
        this.skewed = routes.stream()
                .max(Comparator.comparingLong(this::excessRecords))
                .filter(route -> isCounted(route) && excessRecords(route) > mean / 2);
    }

    /** Returns the inputs from left to right. */
    List<JoinInput> all() {
        return routes.stream().map(this::input).toList();
    }

    /** Returns the place of the skewed input's exchange. */
    Optional<Integer> skewedPlace() {
        return skewed.map(Route::start);
    }

    private JoinInput input(Route route) {
        List<Route> ofJoin =
                routes.stream().filter(other -> other.join == route.join).toList();
        boolean isPair = ofJoin.size() == 2 && ofJoin.get(0).isRight != ofJoin.get(1).isRight;
        return new JoinInput(
                route.exchange,
                JoinText.of(fragments.node(route.join).text()),
                route.isRight,
                isPair ? ofJoin.stream().map(Route::exchange).toList() : List.of(),
                isPair && ofJoin.stream().allMatch(Route::isDirect),
                consumersOf(route.join),
                load(route));
    }

    private Load load(Route route) {
        if (skewedPlace().equals(Optional.of(route.start))) {
            return Load.SKEWED;
        }
        return isCounted(route) ? Load.EVEN : Load.UNKNOWN;
    }

    private boolean isCounted(Route route) {
        return stage.succeeded() && mostRecords(route) > 0;
    }

    private long excessRecords(Route route) {
        return mostRecords(route) - meanRecords(route);
    }

    private long mostRecords(Route route) {
        return route.exchange.accumulator(PlanMetric.RECORDS_READ).stream()
                .map(stage::mostRecordsRead)
                .sum();
    }

    private long meanRecords(Route route) {
        long total = route.exchange.accumulator(PlanMetric.RECORDS_READ).stream()
                .map(stage::accumulated)
                .sum();
        return total / Math.max(1, stage.declaredTasks());
    }

    /** Returns the route from an operator to the first join above it; empty if it is no exchange or there is no join. */
    private Optional<Route> route(int start) {
        Optional<PlanNode> exchange = fragments.exchangeAt(start);
        if (exchange.isEmpty()) {
            return Optional.empty();
        }
        ExchangeText text = new ExchangeText(exchange.get().text());
        boolean isDirect = !text.isProgram() && !text.isRebalance();
        int child = start;
        for (int place : fragments.ancestors(start)) {
            PlanNode node = fragments.node(place);
            if (OperatorKind.of(node.name(), node.text()).isJoin()) {
                return Optional.of(new Route(start, exchange.get(), place, !fragments.isFirstChild(child), isDirect));
            }
            isDirect &= KeyConsumer.of(node, Optional.empty()).isEmpty();
            child = place;
        }
        return Optional.empty();
    }

    private List<KeyConsumer> consumersOf(int join) {
        List<KeyConsumer> consumers = new ArrayList<>();
        for (int place : fragments.ancestors(join)) {
            Optional<ExchangeText> output =
                    fragments.outputOf(place).map(exchange -> new ExchangeText(exchange.text()));
            KeyConsumer.of(fragments.node(place), output).ifPresent(consumers::add);
        }
        return consumers;
    }

    /** A route is direct if the shuffle was made for the join, and not for the program or an operator on the way. */
    private record Route(int start, PlanNode exchange, int join, boolean isRight, boolean isDirect) {}
}
