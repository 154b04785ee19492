package io.evenkeel.internal.skew.diagnosis.log;

import java.util.Locale;

/**
 * The accumulators that count the output rows of operators that change the row count. Confined to one thread.
 *
 * @param made those of joins, {@code explode} and the like, which can add rows
 * @param kept those of filters, which remove rows
 */
record RowMakers(LongSet made, LongSet kept) {

    private static final String OUTPUT_ROWS = "number of output rows";

    RowMakers() {
        this(new LongSet(), new LongSet());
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
        }
    }
}
