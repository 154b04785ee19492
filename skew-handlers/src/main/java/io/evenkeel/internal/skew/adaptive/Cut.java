package io.evenkeel.internal.skew.adaptive;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Into how many parts each input of a {@link Load} is split. Immutable.
 *
 * @param parts for each input
 * @param perTask the load of each task
 * @param again how many bytes are read that other tasks read too
 */
record Cut(List<Integer> parts, double perTask, double again) {

    /** A split pays if it shrinks the tasks by this factor. */
    static final double WORTHWHILE = 1.3;

    /** The most parts of the right side of a grid. */
    private static final int MAX_GRID_SIDE = 64;

    /**
     * Returns the split that brings a load down to a level with the least reading; empty if none helps.
     *
     * @param mayBeSplit selects the inputs that may be read in parts
     */
    static Optional<Cut> of(Load load, IntPredicate mayBeSplit, double level, AdaptiveSettings settings) {
        List<Cut> candidates = new ArrayList<>();
        for (int input = 0; input < load.inputs() && load.total() > WORTHWHILE * level; input++) {
            if (mayBeSplit.test(input)) {
                candidates.add(alongOne(load, input, level, settings.maxParts()));
            }
        }
        if (candidates.size() == 2 && load.inputs() == 2 && settings.grid()) {
            long most = Math.min(
                    Math.min(MAX_GRID_SIDE, settings.maxParts()),
                    load.maxParts().applyAsLong(1));
            for (int right = 2; right <= most; right++) {
                grid(load, right, level, settings.maxParts()).ifPresent(candidates::add);
            }
        }
        return candidates.stream()
                .filter(cut -> cut.perTask < load.total() / WORTHWHILE)
                .min((one, other) -> one.compareTo(other, level));
    }

    /** Prefers the one whose tasks are nearer to the level, and among those that reach it the one that reads less. */
    private int compareTo(Cut other, double level) {
        double reached = 1.1 * level;
        int byLoad = Double.compare(Math.max(reached, perTask), Math.max(reached, other.perTask));
        return byLoad == 0 ? Double.compare(again, other.again) : byLoad;
    }

    private static Cut alongOne(Load load, int input, double level, int maxParts) {
        double own = load.input(input) + load.produced();
        double others = load.total() - own;
        double room = Math.max(Math.max(level - others, others), level / 4);
        int number = bounded(own / room, Math.min(maxParts, load.maxParts().applyAsLong(input)));
        List<Integer> parts = new ArrayList<>(Collections.nCopies(load.inputs(), 1));
        parts.set(input, number);
        double otherBytes = (double) load.allBytes() - load.bytes()[input];
        return new Cut(List.copyOf(parts), own / number + others, otherBytes * (number - 1));
    }

    private static Optional<Cut> grid(Load load, int right, double level, int maxParts) {
        double room = level - load.input(1) / right;
        if (room <= 0) {
            return Optional.empty();
        }
        double leftShare = load.input(0) + load.produced() / right;
        int left = bounded(
                leftShare / room, Math.min(maxParts / right, load.maxParts().applyAsLong(0)));
        double again = (left - 1.0) * load.bytes()[1] + (right - 1.0) * load.bytes()[0];
        return Optional.of(new Cut(List.of(left, right), leftShare / left + load.input(1) / right, again));
    }

    /** Rounds a number of parts up, to at least 1 and at most a limit. */
    static int bounded(double wanted, long most) {
        return (int) Math.max(1.0, Math.min(Math.ceil(wanted - 1e-9), (double) Math.max(1, most)));
    }

    boolean isGrid() {
        return parts.stream().filter(number -> number > 1).count() > 1;
    }

    @Override
    public String toString() {
        if (isGrid()) {
            return "a grid of " + parts.get(0) + " × " + parts.get(1) + " splits";
        }
        int input = parts.get(0) > 1 ? 0 : parts.size() - 1;
        String side = parts.size() == 1 ? "" : input == 0 ? " of the left side" : " of the right side";
        return parts.get(input) + " splits" + side;
    }
}
