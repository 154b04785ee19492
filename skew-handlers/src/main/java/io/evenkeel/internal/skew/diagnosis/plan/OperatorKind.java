package io.evenkeel.internal.skew.diagnosis.plan;

import java.util.Locale;

/** The kind of an operator, as far as remedies differ. */
public enum OperatorKind {
    JOIN,
    FULL_OUTER_JOIN,
    AGGREGATION,
    /** It needs all rows of a key together: groups that are lists, or that the program's own code reads. */
    GROUP_BY_KEY,
    SORT,
    WINDOW,
    REPARTITION,
    EXPLODE,
    SCAN,
    OTHER;

    /** Returns the kind of an operator of an RDD program or a SQL plan; OTHER if it is none that moves data. */
    static OperatorKind of(String operator, String text) {
        String name = operator.toLowerCase(Locale.ROOT);
        if (name.contains("fulljoin") || name.contains("fullouterjoin")) {
            return FULL_OUTER_JOIN;
        }
        if (name.contains("broadcast")) {
            return OTHER;
        }
        if (name.contains("join") || name.contains("cogroup") || name.contains("intersection")) {
            return text.contains("FullOuter") ? FULL_OUTER_JOIN : JOIN;
        }
        if (isGrouping(name, text)) {
            return GROUP_BY_KEY;
        }
        if (name.contains("aggregate")
                || name.contains("reducebykey")
                || name.contains("foldbykey")
                || name.contains("combinebykey")
                || name.contains("distinct")
                || name.contains("countbykey")) {
            return AGGREGATION;
        }
        if (name.contains("window")) {
            return WINDOW;
        }
        if (name.equals("sort") || name.contains("sortby") || name.equals("gpusort") || name.contains("takeordered")) {
            return SORT;
        }
        if (name.contains("repartition") || name.equals("partitionby") || name.contains("rebalance")) {
            return REPARTITION;
        }
        if (name.equals("generate") || name.equals("gpugenerate")) {
            return EXPLODE;
        }
        boolean scan = name.contains("scan")
                || name.contains("textfile")
                || name.contains("hadoopfile")
                || name.contains("hadooprdd")
                || name.contains("newapihadoop");
        return scan ? SCAN : OTHER;
    }

    /** Functions that keep every value, and operators that hand whole groups to the program's code. */
    private static boolean isGrouping(String name, String text) {
        return name.equals("groupbykey")
                || name.equals("groupby")
                || name.equals("sortedgroups")
                || name.contains("mapgroups")
                || (name.contains("inpandas") && name.contains("group"))
                || (name.contains("aggregate") && (text.contains("collect_list(") || text.contains("collect_set(")));
    }

    public boolean isJoin() {
        return this == JOIN || this == FULL_OUTER_JOIN;
    }
}
