package io.evenkeel.internal.format.jdbc;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The metadata that a {@link CommitLedger} stores for a named run, beside its partitions and in the same column:
 *
 * <pre>
 * 0 | partition (31 bits)
 * 1 | kind of note (3 bits) | value (28 bits)
 * </pre>
 */
enum RunNote {
    /** It was begun. Always of the same value, so that only one of several programs that begin it can write its notes. */
    BEGUN(0),
    /** The number of partitions of the run. */
    PARTITIONS(1),
    /** A hash of the run's plan and inputs. */
    PLAN(2),
    /** A hash of the statement that writes them. */
    STATEMENT(3),
    /** A hash of the table's exact name, which the run's key has in lower case. Missing in ledgers of earlier releases. */
    TABLE(4),
    /** A random number for each program that may write the run; see {@link CommitLedger#claim}. */
    CLAIM(5),
    /** A hash of the schema that a {@link NamedRun} writes to; such a run has no claims. Missing in ledgers of earlier releases. */
    SCHEMA(5),
    /** A hash of where the partitions of its sources begin and end. Missing in ledgers of earlier releases. */
    SPLITS(6),
    /** For each written partition one or two for its {@link PartitionChecksum}, if its rows may move. Missing in ledgers of earlier releases. */
    ROWS(7);

    private static final int VALUE_BITS = 28;
    private static final int MOST = (1 << VALUE_BITS) - 1;
    private static final int KINDS = 7;

    private final int kind;

    RunNote(int kind) {
        this.kind = kind;
    }

    /** Returns the number that the ledger stores, with the low 28 bits of the value. */
    int with(int value) {
        return Integer.MIN_VALUE | kind << VALUE_BITS | kept(value);
    }

    /** Returns the bits of a value that are stored. */
    static int kept(int value) {
        return value & MOST;
    }

    /** Returns the value of this note, if it is among the ledger's entries. */
    Optional<Integer> find(List<Integer> parts) {
        return findAll(parts).findFirst();
    }

    /** Returns the values of all notes of this kind. */
    Stream<Integer> findAll(List<Integer> parts) {
        return parts.stream()
                .filter(part -> part < 0 && (part >>> VALUE_BITS & KINDS) == kind)
                .map(RunNote::kept);
    }
}
