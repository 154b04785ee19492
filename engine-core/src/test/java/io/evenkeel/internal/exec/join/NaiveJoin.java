package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.StructuralEquality;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The oracle of the join tests, and random inputs with keys of every kind. */
@SuppressWarnings("NullAway") // keys and missing values are null
final class NaiveJoin {
    private NaiveJoin() {}

    record Point(int x, double y, String name) {}

    record Word(String text) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Word word && text.equalsIgnoreCase(word.text);
        }

        @Override
        public int hashCode() {
            return text.toLowerCase(Locale.ROOT).hashCode();
        }
    }

    record Colliding(int id) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Colliding colliding && id == colliding.id;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    /** Returns a function from ids to keys of one random kind. Keys of one id may be equal without being the same. */
    static IntFunction<Object> keys(Random random) {
        List<IntFunction<Object>> kinds = List.of(
                id -> id,
                id -> (long) id << 35,
                id -> "key " + id,
                id -> id == 0 && random.nextBoolean() ? -0.0 : id == 1 ? Double.NaN : (double) id,
                id -> new Point(id / 2, random.nextBoolean() ? 0.0 : -0.0, id % 2 == 0 ? null : "odd"),
                id -> new Word((random.nextBoolean() ? "w" : "W") + id),
                Colliding::new,
                id -> id % 3 == 0 ? List.of(id) : random.nextBoolean() ? (Object) id : (Object) (long) id);
        return kinds.get(random.nextInt(kinds.size()));
    }

    static List<Pair<Object, Object>> rows(Random random, IntFunction<Object> keys, int distinct, String side) {
        boolean hasNulls = random.nextInt(3) == 0;
        return IntStream.range(0, random.nextInt(random.nextInt(4) == 0 ? 3 : 80))
                .mapToObj(row -> new Pair<Object, Object>(
                        hasNulls && random.nextInt(8) == 0 ? null : keys.apply(random.nextInt(distinct)),
                        hasNulls && random.nextInt(8) == 0 ? null : side + row))
                .toList();
    }

    /** Returns the joined rows in the order of the left side. A row has the key of its left part if it has one. */
    static List<Object> join(JoinType type, List<Pair<Object, Object>> left, List<Pair<Object, Object>> right) {
        List<Object> rows = new ArrayList<>();
        for (Pair<Object, Object> row : left) {
            List<Pair<Object, Object>> matches = matches(type, row, right);
            if (type.emitsPairs()) {
                matches.forEach(match -> rows.add(new Pair<>(row.key(), new Pair<>(row.value(), match.value()))));
                if (matches.isEmpty() && type.keepsLeft()) {
                    rows.add(new Pair<>(row.key(), new Pair<>(row.value(), null)));
                }
            } else if (matches.isEmpty() == type.keepsLeft()) {
                rows.add(row);
            }
        }
        for (Pair<Object, Object> row : right) {
            if (type.keepsRight() && matches(type, row, left).isEmpty()) {
                rows.add(new Pair<>(row.key(), new Pair<>(null, row.value())));
            }
        }
        return rows;
    }

    private static List<Pair<Object, Object>> matches(
            JoinType type, Pair<Object, Object> row, List<Pair<Object, Object>> others) {
        return others.stream()
                .filter(other ->
                        (row.key() != null || type.matchesNull()) && StructuralEquality.equals(row.key(), other.key()))
                .toList();
    }
}
