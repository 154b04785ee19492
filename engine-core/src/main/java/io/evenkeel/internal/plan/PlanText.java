package io.evenkeel.internal.plan;

import io.evenkeel.id.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/** Formats a plan: one node per line, with its inputs indented below it. Stateless. */
public final class PlanText {

    /** Deeper nodes are not indented further, but show their depth. */
    private static final int MOST_INDENTED = 50;

    private PlanText() {}

    public static String of(PlanNode root) {
        return of(root, node -> "");
    }

    /**
     * Formats a plan with remarks.
     *
     * @param remark returns the text to print after a node's properties; empty for none
     */
    public static String of(PlanNode root, Function<PlanNode, String> remark) {
        StringBuilder text = new StringBuilder();
        Set<NodeId> shown = new HashSet<>();
        Deque<Line> open = new ArrayDeque<>();
        open.push(new Line(root, 1));
        while (!open.isEmpty()) {
            Line line = open.pop();
            PlanNode node = line.node();
            append(line, text);
            String remarked = remark.apply(node);
            text.append(remarked.isEmpty() ? "" : "  " + remarked);
            if (!shown.add(node.id()) && !node.inputs().isEmpty()) {
                text.append("  (its inputs are shown above)\n");
                continue;
            }
            text.append('\n');
            for (int i = node.inputs().size() - 1; i >= 0; i--) {
                open.push(new Line(node.inputs().get(i), line.level() + 1));
            }
        }
        return text.toString();
    }

    private record Line(PlanNode node, int level) {}

    private static void append(Line line, StringBuilder text) {
        PlanNode node = line.node();
        text.append("  ".repeat(Math.min(line.level(), MOST_INDENTED)));
        text.append(line.level() > MOST_INDENTED ? "level " + line.level() + ": " : "");
        text.append(node.describe());
        text.append("  [").append(node.callSite());
        text.append(", ").append(node.partitions()).append(node.partitions() == 1 ? " partition" : " partitions");
        text.append(", ")
                .append(node.determinism().name().toLowerCase(Locale.ROOT))
                .append(']');
        if (node instanceof SourceNode source && !source.source().findings().isEmpty()) {
            text.append("  (").append(source.source().findings()).append(')');
        }
    }
}
