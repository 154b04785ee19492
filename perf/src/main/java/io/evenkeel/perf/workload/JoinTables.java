package io.evenkeel.perf.workload;

import java.io.Serializable;

/**
 * The tables for the join queries of h2o.ai's db-benchmark: a fact table and three tables with one row per key, with
 * few keys, some keys, and as many keys as there are facts. Nine tenths of the keys on either side also occur on the
 * other. Stateless.
 */
public final class JoinTables {

    /** Summed values are multiples of 1/PARTS, so that their sums are exact in any order. */
    private static final int PARTS = 64;

    private static final long FACTS_PER_SMALL = 1_000_000;
    private static final long FACTS_PER_MEDIUM = 1_000;
    private static final long FEWEST = 10;

    private JoinTables() {}

    /** Returns the number of keys in the small table. */
    static long small(long facts) {
        return Math.max(FEWEST, facts / FACTS_PER_SMALL);
    }

    /** Returns the number of keys in the medium table. */
    static long medium(long facts) {
        return Math.max(FEWEST, facts / FACTS_PER_MEDIUM);
    }

    /** A row of the fact table: three keys, as integers and as strings. */
    public record Fact(int id1, int id2, int id3, String id4, String id5, String id6, double v1)
            implements Serializable {

        static Fact of(long row, long facts) {
            int id1 = (int) (1 + Mixing.below(Mixing.mix(3 * row), small(facts)));
            int id2 = (int) (1 + Mixing.below(Mixing.mix(3 * row + 1), medium(facts)));
            int id3 = (int) (1 + Mixing.permuted(row, facts));
            return new Fact(id1, id2, id3, "id" + id1, "id" + id2, "id" + id3, number(3 * row + 2));
        }

        /** Returns the row parsed from these fields. */
        public static Fact of(Fields fields) {
            return new Fact(
                    fields.whole(0),
                    fields.whole(1),
                    fields.whole(2),
                    fields.text(3),
                    fields.text(4),
                    fields.text(5),
                    fields.number(6));
        }
    }

    /** A row of the small table. */
    public record Small(int id1, String id4, double v2) implements Serializable {

        static Small of(long row, long facts) {
            int id1 = key(row, small(facts));
            return new Small(id1, "id" + id1, number(-1 - 3 * row));
        }

        /** Returns the row parsed from these fields. */
        public static Small of(Fields fields) {
            return new Small(fields.whole(0), fields.text(1), fields.number(2));
        }
    }

    /** A row of the medium table. */
    public record Medium(int id1, int id2, String id4, String id5, double v2) implements Serializable {

        static Medium of(long row, long facts) {
            int id1 = key(Mixing.below(Mixing.mix(-row), small(facts)), small(facts));
            int id2 = key(row, medium(facts));
            return new Medium(id1, id2, "id" + id1, "id" + id2, number(-2 - 3 * row));
        }

        /** Returns the row parsed from these fields. */
        public static Medium of(Fields fields) {
            return new Medium(fields.whole(0), fields.whole(1), fields.text(2), fields.text(3), fields.number(4));
        }
    }

    /** A row of the big table. */
    public record Big(int id1, int id2, int id3, String id4, String id5, String id6, double v2)
            implements Serializable {

        static Big of(long row, long facts) {
            int id1 = key(Mixing.below(Mixing.mix(-2 * row), small(facts)), small(facts));
            int id2 = key(Mixing.below(Mixing.mix(-2 * row - 1), medium(facts)), medium(facts));
            int id3 = key(row, facts);
            return new Big(id1, id2, id3, "id" + id1, "id" + id2, "id" + id3, number(-3 - 3 * row));
        }

        /** Returns the row parsed from these fields. */
        public static Big of(Fields fields) {
            return new Big(
                    fields.whole(0),
                    fields.whole(1),
                    fields.whole(2),
                    fields.text(3),
                    fields.text(4),
                    fields.text(5),
                    fields.number(6));
        }
    }

    /** Returns the key of a dimension row. Keys are unique and unordered; the highest tenth match no fact. */
    private static int key(long row, long keys) {
        long place = Mixing.permuted(row, keys);
        return (int) (1 + (place < keys - keys / 10 ? place : place + keys / 10));
    }

    private static double number(long seed) {
        return (double) (1 + Mixing.below(Mixing.mix(seed), 100 * PARTS)) / PARTS;
    }
}
