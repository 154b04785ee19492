package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Positions;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the programs of one {@link VectorizedFunction} share, and the limit of their memory. Confined to the task's thread. */
final class FunctionResources {
    /** The limit in registers of a full batch. Each path takes only some of the rows, so all paths may have far more. */
    private static final int MAX_REGISTERS = 512;

    /** The table and the results of a memo count as this many registers, unless it covers a large lookup table. */
    private static final int MEMO_REGISTERS = 24;

    /** The limit of the caches of table lookups, whose memory is not reserved. A task runs on each core. */
    private static final long MAX_CACHE_BYTES =
            Runtime.getRuntime().maxMemory() / (32L * Runtime.getRuntime().availableProcessors());

    /** Receives the constant strings. */
    final Dictionary literals = Dictionary.of(Concatenation.STRINGS);

    /** The matches in the current batch, by their string, pattern and mode. */
    final Map<List<Value>, RegexMatches> matches = new HashMap<>();

    /** The calls without a kernel, by their expressions. */
    final Map<List<Value.Expression>, MemoizedCall> calls = new HashMap<>();

    final DeclinedRows declined = new DeclinedRows();

    /** The positions of a full batch; must not be modified. */
    final int[] allRows;

    /** Whether the function runs within another one, to which it passes its declined rows. */
    final boolean isNested;

    /** The calls that are made for each row, each with the outermost one around it. */
    private final Map<Value, Value> outermostCalls = new HashMap<>();

    private BitSet distinct = new BitSet();

    /** The memory so far, which includes that of nested functions. */
    private final long[] words;

    private final long[] cacheBytes;

    FunctionResources() {
        this.isNested = false;
        this.allRows = new int[Batch.MAX_ROWS];
        this.words = new long[1];
        this.cacheBytes = new long[1];
        Positions.ascend(0, allRows.length, allRows);
    }

    /** Creates the resources of a function within another one, such as the step of a fold. */
    FunctionResources(FunctionResources outer) {
        this.isNested = true;
        this.allRows = outer.allRows;
        this.words = outer.words;
        this.cacheBytes = outer.cacheBytes;
    }

    /** Declares that these columns, if there are any, have too many combinations for a memo. */
    void expectDistinct(BitSet columns) {
        distinct = columns;
    }

    /** Ends the evaluation if there is no room for more registers of a full batch. */
    void reserve(int registers) {
        reserve(registers, Batch.MAX_ROWS);
    }

    /** Ends the evaluation if there is no room for more rows in some registers. */
    void reserve(int registers, int rows) {
        words[0] += (long) registers * rows;
        NotVectorizableException.unless(words[0] <= (long) MAX_REGISTERS * Batch.MAX_ROWS);
    }

    void addCacheBytes(long change) {
        cacheBytes[0] += change;
    }

    boolean areCachesFull() {
        return cacheBytes[0] > MAX_CACHE_BYTES;
    }

    /**
     * Returns whether a memo whose inputs include these columns may pay. Ends the evaluation if there is no room for one that
     * may.
     */
    boolean reserveMemo(BitSet columns) {
        boolean mayPay = distinct.isEmpty() || !distinct.stream().allMatch(columns::get);
        reserve(mayPay ? MEMO_REGISTERS : 0);
        return mayPay;
    }

    /**
     * Declares that some nested calls, the outermost first, are made for each row. Ends the evaluation if one is also made
     * for another result, because the function itself would make it only once.
     */
    void callForEachRow(List<Value.Expression> calls) {
        for (Value.Expression call : calls) {
            NotVectorizableException.unless(
                    outermostCalls.computeIfAbsent(call, first -> calls.get(0)).equals(calls.get(0)));
        }
    }

    /** Returns whether there is room for a memo that a kernel can do without. Half of the memory is left for other steps. */
    boolean tryReserveMemo() {
        boolean hasRoom = words[0] / Batch.MAX_ROWS + MEMO_REGISTERS <= MAX_REGISTERS / 2;
        reserve(hasRoom ? MEMO_REGISTERS : 0);
        return hasRoom;
    }
}
