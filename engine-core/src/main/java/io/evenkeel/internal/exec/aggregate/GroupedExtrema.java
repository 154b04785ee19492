package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowValues;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The {@link Extremum} of each group. The states are words until a value arrives that is not in a {@link RankColumn}. */
final class GroupedExtrema<V, C> extends GroupedAccumulator<V, C> {

    /** Null once the states are objects. */
    private @Nullable BestRanks words;

    private final GroupedObjects<V, C> objects;

    GroupedExtrema(Combiner<V, C> combiner, boolean isMax) {
        this.words = new BestRanks(isMax);
        this.objects = new GroupedObjects<>(combiner);
    }

    /** Returns the states as objects, which they then remain. */
    private GroupedObjects<V, C> objects() {
        if (words != null) {
            objects.resize(words.capacity());
            for (int group = 0; group < words.size(); group++) {
                objects.put(group, get(group));
            }
            words = null;
        }
        return objects;
    }

    @Override
    int addAll(int[] groups, RowValues rows, int input) throws Exception {
        LateValues late = rows.late(input);
        BestRanks best = words;
        if (best != null && late != null) {
            Optional<RankColumn> column =
                    RankColumn.of(late.copied(), rows.columns()).filter(best::accepts);
            if (column.isPresent()) {
                best.add(column.get(), rows.positions(), groups, rows.size());
                return input + 1;
            }
        }
        return objects().addAll(groups, rows, input);
    }

    @Override
    void create(int group, @Nullable V value) throws Exception {
        objects().create(group, value);
    }

    @Override
    void add(int group, @Nullable V value) throws Exception {
        objects().add(group, value);
    }

    @Override
    void put(int group, @Nullable C state) {
        objects().put(group, state);
    }

    @Override
    void merge(int group, @Nullable C state) throws Exception {
        objects().merge(group, state);
    }

    @Override
    @SuppressWarnings("unchecked") // a state is one of the values
    @Nullable
    C get(int group) {
        return words == null ? objects.get(group) : (C) words.get(group);
    }

    @Override
    void prefetch(int[] groups, int count) {
        objects().prefetch(groups, count);
    }

    @Override
    void resize(int groups) {
        if (words == null) {
            objects.resize(groups);
        } else {
            words.resize(groups);
        }
    }

    @Override
    long groupBytes() {
        return words == null ? objects.groupBytes() : BestRanks.GROUP_BYTES;
    }

    @Override
    long variableBytes() {
        return objects.variableBytes();
    }

    @Override
    boolean holdsObjects() {
        return objects.holdsObjects();
    }

    @Override
    boolean holdsSmallValues() {
        return objects.holdsSmallValues();
    }
}
