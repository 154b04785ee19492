package io.evenkeel.internal.format.csv;

/**
 * The result of scanning all bytes of a piece. Immutable.
 *
 * @param function its state transition function, as {@link CsvTransitions} packs it
 * @param lines the number of lines that end in it
 */
public record PieceScan(long function, long lines) {}
