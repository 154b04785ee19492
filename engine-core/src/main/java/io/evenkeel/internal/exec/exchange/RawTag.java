package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.RowType;

/**
 * Marks the values of a shuffle that have bypassed its partial aggregation: they are pairs of this tag and the combiner's inputs.
 * Their batches alternate with those of states. They are written in odd {@linkplain RecordLayout#section sections}, and are never
 * converted to the type of the states.
 */
public enum RawTag {
    RAW;

    /** Returns whether pairs of a type have such values. */
    public static boolean marks(RowType pairs) {
        RowType values = pairs.parts().get(1);
        return values.kind() == RowType.Kind.PARTS
                && values.parts().size() == 2
                && values.parts().get(0).type() == RawTag.class;
    }

    /** Returns whether the pairs of a layout have such values. */
    static boolean marks(RecordLayout layout) {
        return isRaw(layout.section());
    }

    /** Returns the section for the next pairs: the current one if it holds their kind, and otherwise the next. */
    static int sectionFor(boolean areRaw, int current) {
        return areRaw == isRaw(current) ? current : current + 1;
    }

    private static boolean isRaw(int section) {
        return section % 2 == 1;
    }
}
