package io.evenkeel.perf.skew;

import java.io.Serializable;

/**
 * The inputs of the shapes, as functions of a row's number. Key 0 is the hot one. Immutable.
 *
 * @param rows the size of a fact table
 */
@SuppressWarnings("NullAway") // keys and the values of outer joins may be null
record SkewedData(int rows) implements Serializable {

    /** The gap between two sessions, in seconds. */
    static final int GAP = 1800;

    /** A table of keys; its values are the row numbers. */
    enum Table {
        EVEN,
        /** 30 % on one key. */
        HOT,
        /** 90 % on one key. */
        DOMINANT,
        /** 30 % null. */
        NULLS,
        ZIPF,
        /** 5 % on one key. */
        WARM,
        /** 0.2 % on one key. */
        TEPID,
        /** Unique keys, of which a tenth matches nothing. */
        DIMENSION,
        DIMENSION_NULLS,
        DIMENSION_40,
        DIMENSION_1000
    }

    static long mix(long number) {
        long mixed = (number + 0x9E3779B97F4A7C15L) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 29)) * 0x94D049BB133111EBL;
        return (mixed ^ (mixed >>> 32)) >>> 1;
    }

    /** Hashes a result row. The digest of a shape is the sum of these. */
    static long hash(Long first, Long second, Long third) {
        return mix(
                mix(mix(first == null ? -1 : first) + (second == null ? -1 : second)) + (third == null ? -1 : third));
    }

    int keys() {
        return rows / 5;
    }

    int dimensionRows() {
        return keys() + keys() / 10;
    }

    int size(Table table) {
        return table.compareTo(Table.DIMENSION) >= 0 ? dimensionRows() : rows;
    }

    Long key(Table table, long row) {
        long hash = mix(row);
        long even = 1 + hash / 1000 % keys();
        return switch (table) {
            case EVEN -> even;
            case HOT -> hash % 100 < 30 ? 0 : even;
            case DOMINANT -> hash % 100 < 90 ? 0 : even;
            case NULLS -> hash % 100 < 30 ? null : (Long) even;
            case ZIPF -> (long) Math.pow(keys(), (hash % 1_000_003) / 1_000_003.0) - 1;
            case WARM -> hash % 100 < 5 ? 0 : even;
            case TEPID -> hash % 500 == 0 ? 0 : even;
            case DIMENSION -> row % 10 == 9 ? 2L * keys() + row : row;
            case DIMENSION_NULLS -> row % 3 == 2 ? null : (Long) row;
            case DIMENSION_40 -> row % Math.max(1, dimensionRows() / 40) == 0 ? 0 : row;
            case DIMENSION_1000 -> row % Math.max(1, dimensionRows() / 1000) == 0 ? 0 : row;
        };
    }

    long secondKey(long row) {
        return key(Table.HOT, row + 7L * rows);
    }

    long country(long row) {
        long hash = mix(row + 3L * rows);
        return hash % 100 < 60 ? 0 : 1 + hash / 100 % 19;
    }

    long item(long row) {
        return mix(row + 5L * rows) % rows;
    }

    int fanOut(long row) {
        return row % (rows / 4) == 17 ? rows / 4 : 1;
    }

    /** Returns how many times as expensive as others a row is. */
    int turns(long row) {
        return row < rows / 100 ? 100 : 1;
    }

    long costly(long row) {
        long result = row;
        for (int turn = 20 * turns(row); turn > 0; turn--) {
            result = mix(result);
        }
        return result;
    }

    /** Returns a string that is a thousand times as long for the hot key of {@link Table#TEPID}. */
    String text(long row) {
        char[] text = new char[key(Table.TEPID, row) == 0 ? 16_000 : 16];
        for (int at = 0; at < text.length; at++) {
            text[at] = (char) ('0' + mix(row * 31 + at) % 64);
        }
        return new String(text);
    }

    long vertices() {
        return rows / 10;
    }

    int edges() {
        return rows / 4;
    }

    /** Returns an edge as {@code lower * vertices + higher}. One vertex is a hub. */
    long edge(long row) {
        long from = row % 125 == 0 ? vertices() / 2 : mix(row) % vertices();
        long to = (row % 2 == 0 ? mix(row + edges()) : from + 1 + mix(row + edges()) % 6) % vertices();
        return Math.min(from, to) * vertices() + Math.max(from, to);
    }

    static long sum(Iterable<Long> values) {
        long sum = 0;
        for (long value : values) {
            sum += value;
        }
        return sum;
    }

    /** Returns a sum that depends on the order. */
    static long weighted(Iterable<Long> values) {
        long sum = 0;
        long position = 0;
        for (long value : values) {
            sum += ++position * (value % 100);
        }
        return sum;
    }
}
