package io.evenkeel.internal.skew.diagnosis.plan;

import io.evenkeel.internal.skew.diagnosis.log.PlanNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Follows the shuffles that a SQL stage reads to their joins. Confined to one thread. */
final class JoinInputs {

    private final PlanFragments fragments;

    JoinInputs(PlanFragments fragments) {
        this.fragments = fragments;
    }

    /** Returns the inputs among a stage's operators, from left to right. */
    List<JoinInput> of(List<Integer> places) {
        List<Route> routes =
                places.stream().flatMap(place -> route(place).stream()).toList();
        return routes.stream().map(route -> input(route, routes)).toList();
    }

    private JoinInput input(Route route, List<Route> routes) {
        List<Route> ofJoin =
                routes.stream().filter(other -> other.join == route.join).toList();
        boolean isPair = ofJoin.size() == 2 && ofJoin.get(0).isRight != ofJoin.get(1).isRight;
        return new JoinInput(
                route.exchange,
                JoinText.of(fragments.node(route.join).text()),
                route.isRight,
                isPair ? ofJoin.stream().map(Route::exchange).toList() : List.of(),
                isPair && ofJoin.stream().allMatch(Route::isDirect),
                consumersOf(route.join));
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
                return Optional.of(new Route(exchange.get(), place, !fragments.isFirstChild(child), isDirect));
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
    private record Route(PlanNode exchange, int join, boolean isRight, boolean isDirect) {}
}
