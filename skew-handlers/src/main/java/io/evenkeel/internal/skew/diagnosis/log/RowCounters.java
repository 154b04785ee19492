package io.evenkeel.internal.skew.diagnosis.log;

import java.util.Locale;

/**
 * The accumulators of SQL operators whose row counts are read for every task. Confined to one thread.
 *
 * @param made the output of joins, {@code explode} and the like, which can add rows
 * @param kept the output of filters, which remove rows
 * @param read the rows that are read from an exchange
 */
record RowCounters(LongSet made, LongSet kept, LongSet read) {

    private static final String OUTPUT_ROWS = "number of output rows";

    RowCounters() {
        this(new LongSet(), new LongSet(), new LongSet());
    }

    void add(PlanNode node) {
        String name = node.name().toLowerCase(Locale.ROOT);
        boolean makes = name.contains("join")
                || name.contains("cartesianproduct")
                || name.contains("generate")
                || name.equals("expand")
                || name.equals("gpuexpand");
        if (makes) {
            node.accumulator(OUTPUT_ROWS).ifPresent(made::add);
        } else if (name.equals("filter") || name.equals("gpufilter")) {
            node.accumulator(OUTPUT_ROWS).ifPresent(kept::add);
        } else {
            node.accumulator(PlanMetric.RECORDS_READ).ifPresent(read::add);
        }
    }
}
