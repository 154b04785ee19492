package io.evenkeel.internal.skew.diagnosis.judge;

import java.util.List;

/**
 * The stages of a query, or of a job that belongs to none, and how rows went from one to the next.
 *
 * @param title the query's name; empty if the log lacks it
 * @param boxes in the order in which they ran
 * @param whole whether all stages of the query are among them
 */
public record PlanGraph(String title, List<Box> boxes, List<Edge> edges, boolean whole) {

    /** Copies the lists. */
    public PlanGraph {
        boxes = List.copyOf(boxes);
        edges = List.copyOf(edges);
    }

    /**
     * A stage.
     *
     * @param operators in the order in which rows go through them
     */
    public record Box(StageVerdict stage, List<Operator> operators) {

        /** Copies the list. */
        public Box {
            operators = List.copyOf(operators);
        }
    }

    /**
     * An operator.
     *
     * @param rows its output rows; -1 if the log lacks them
     * @param millis its total time in all tasks; -1 if the log lacks it
     */
    public record Operator(String name, long rows, long millis) {}

    /**
     * Rows that went from one stage to another, by their indexes among the boxes.
     *
     * @param rows -1 if the log lacks them
     * @param bytes -1 if the log lacks them
     */
    public record Edge(int from, int to, long rows, long bytes) {}
}
