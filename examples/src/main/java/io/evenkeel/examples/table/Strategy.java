package io.evenkeel.examples.table;

import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep;
import java.util.List;
import java.util.Optional;

/** The values of {@code --strategy}, which selects the handling of hot keys. Stateless. */
final class Strategy {

    /** The join strategies; the first is the default. */
    static final List<String> OF_JOINS = List.of("auto", "shuffle", "broadcast", "split", "salt", "replicate");

    /** The aggregation strategies; the first is the default. */
    static final List<String> OF_AGGREGATIONS = List.of("auto", "shuffle", "salt");

    private static final int PARTS = 10;

    private Strategy() {}

    /** Returns the skew strategy of a join; empty for an ordinary join. */
    static Optional<Skew> ofJoin(String word) {
        return switch (word) {
            case "auto" -> Optional.of(Skew.auto());
            case "broadcast" -> Optional.of(Skew.broadcast());
            case "split" -> Optional.of(Skew.splitKeys());
            case "salt" -> Optional.of(Skew.saltAndReplicate(SkewStep.Side.LEFT, PARTS));
            case "replicate" -> Optional.of(Skew.saltAndReplicate(SkewStep.Side.RIGHT, PARTS));
            default -> Optional.empty();
        };
    }

    /** Returns the skew strategy of an aggregation; empty for an ordinary aggregation. */
    static Optional<Skew> ofAggregation(String word) {
        return switch (word) {
            case "auto" -> Optional.of(Skew.auto());
            case "salt" -> Optional.of(Skew.twoStage(PARTS));
            default -> Optional.empty();
        };
    }
}
