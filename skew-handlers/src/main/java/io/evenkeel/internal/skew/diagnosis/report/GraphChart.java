package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.skew.diagnosis.judge.PlanGraph;
import io.evenkeel.internal.skew.diagnosis.judge.StageClass;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Draws the stages of a query as boxes, from the sources at the top to the result at the bottom, each with its
 * operators, their rows, its time and its skew. Confined to one thread.
 */
final class GraphChart {

    private static final double BOX = 290;
    private static final double GAP = 20;
    private static final double BETWEEN = 44;
    private static final double HEAD = 40;
    private static final double LINE = 16;
    private static final int MAX_OPERATORS = 9;
    private static final int NAME_CHARS = 25;

    private final Html html;
    private final PlanGraph graph;
    private final int[] layers;
    private final double[] left;
    private final double[] top;
    private double width;
    private double height;

    private GraphChart(Html html, PlanGraph graph) {
        this.html = html;
        this.graph = graph;
        this.layers = new int[graph.boxes().size()];
        this.left = new double[layers.length];
        this.top = new double[layers.length];
    }

    static void draw(Html html, PlanGraph graph) {
        GraphChart chart = new GraphChart(html, graph);
        chart.findLayers();
        chart.lowerToReaders();
        chart.place();
        chart.draw();
    }

    /** Places each stage below all of its inputs. Stage ids usually grow downstream, but not always. */
    private void findLayers() {
        for (int round = 0; round < layers.length; round++) {
            boolean changed = false;
            for (PlanGraph.Edge edge : graph.edges()) {
                if (layers[edge.to()] <= layers[edge.from()] && layers[edge.from()] < layers.length) {
                    layers[edge.to()] = layers[edge.from()] + 1;
                    changed = true;
                }
            }
            if (!changed) {
                return;
            }
        }
    }

    /** Moves each stage down to just above its first reader, so that its edge does not pass behind an unrelated stage. */
    private void lowerToReaders() {
        for (int layer = layers.length; layer >= 0; layer--) {
            for (int box = 0; box < layers.length; box++) {
                if (layers[box] == layer) {
                    int from = box;
                    int reader = graph.edges().stream()
                            .filter(edge -> edge.from() == from)
                            .mapToInt(edge -> layers[edge.to()])
                            .min()
                            .orElse(0);
                    layers[box] = Math.max(layer, reader - 1);
                }
            }
        }
    }

    private void place() {
        int deepest = 0;
        for (int layer : layers) {
            deepest = Math.max(deepest, layer);
        }
        double y = 2;
        for (int layer = 0; layer <= deepest; layer++) {
            List<Integer> boxes = new ArrayList<>();
            double highest = 0;
            for (int i = 0; i < layers.length; i++) {
                if (layers[i] == layer) {
                    boxes.add(i);
                    highest = Math.max(highest, height(i));
                }
            }
            boxes.sort(Comparator.comparingDouble(this::wanted));
            for (int i = 0; i < boxes.size(); i++) {
                left[boxes.get(i)] = 2 + i * (BOX + GAP);
                top[boxes.get(i)] = y;
            }
            width = Math.max(width, 4 + boxes.size() * (BOX + GAP) - GAP);
            y += highest + BETWEEN;
        }
        height = y - BETWEEN + 4;
    }

    /** Returns the preferred horizontal position of a box: under its inputs. */
    private double wanted(int box) {
        return graph.edges().stream()
                .filter(edge -> edge.to() == box)
                .mapToDouble(edge -> left[edge.from()])
                .average()
                .orElse(box * BOX);
    }

    private double height(int box) {
        int operators = graph.boxes().get(box).operators().size();
        return HEAD + Math.min(MAX_OPERATORS + 1, operators) * LINE + 6;
    }

    private void draw() {
        html.raw(String.format(
                        Locale.ROOT,
                        "<div class=\"scroll\"><svg class=\"graph\" width=\"%.0f\" height=\"%.0f\""
                                + " viewBox=\"0 0 %.0f %.0f\" role=\"img\" aria-label=\"",
                        width,
                        height,
                        width,
                        height))
                .text("Plan of " + Words.plural(graph.boxes().size(), "stage") + ": " + inWords())
                .raw("\">\n");
        for (PlanGraph.Edge edge : graph.edges()) {
            double x1 = left[edge.from()] + BOX / 2;
            double y1 = top[edge.from()] + height(edge.from());
            double x2 = left[edge.to()] + BOX / 2;
            double y2 = top[edge.to()];
            html.raw(String.format(
                    Locale.ROOT,
                    "<path class=\"edge\" d=\"M%.1f %.1f C%.1f %.1f %.1f %.1f %.1f %.1f\"/>\n",
                    x1,
                    y1,
                    x1,
                    (y1 + y2) / 2,
                    x2,
                    (y1 + y2) / 2,
                    x2,
                    y2));
        }
        for (int i = 0; i < layers.length; i++) {
            box(i);
        }
        // Labels are placed where their rows start, as several edges may end at one box.
        for (PlanGraph.Edge edge : graph.edges()) {
            Charts.label(
                    html,
                    "soft",
                    left[edge.from()] + BOX / 2 + 6,
                    top[edge.from()] + height(edge.from()) + 15,
                    "start",
                    amount(edge));
        }
        html.raw("</svg></div>\n");
    }

    private static String amount(PlanGraph.Edge edge) {
        String rows = edge.rows() < 0 ? "" : Words.count(edge.rows()) + " rows";
        String bytes = edge.bytes() <= 0 ? "" : Words.bytes(edge.bytes());
        return rows + (rows.isEmpty() || bytes.isEmpty() ? "" : ", ") + bytes;
    }

    private String inWords() {
        List<String> words = new ArrayList<>();
        for (PlanGraph.Edge edge : graph.edges()) {
            words.add("stage " + graph.boxes().get(edge.from()).stage().label() + " sends "
                    + (edge.rows() < 0 ? "rows" : Words.count(edge.rows()) + " rows") + " to stage "
                    + graph.boxes().get(edge.to()).stage().label());
        }
        return String.join(", ", words);
    }

    private void box(int box) {
        PlanGraph.Box shown = graph.boxes().get(box);
        StageVerdict stage = shown.stage();
        double x = left[box];
        double y = top[box];
        html.raw(String.format(
                Locale.ROOT,
                "<rect class=\"box %s\" x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" rx=\"5\"/>\n",
                stage.stageClass().key(),
                x,
                y,
                BOX,
                height(box)));
        Charts.label(html, "strong", x + 10, y + 17, "start", "Stage " + stage.label());
        Charts.label(html, "strong", x + BOX - 10, y + 17, "end", Words.time(stage.millis()));
        double ratio = stage.durations().maxOverMedian();
        String skew = Words.plural(stage.tasks().measured(), "task")
                + (Double.isNaN(ratio) || stage.tasks().measured() < 2 ? "" : ", longest " + Words.ratio(ratio));
        Charts.label(html, "soft", x + 10, y + 32, "start", skew);
        if (stage.stageClass() != StageClass.NONE) {
            Charts.label(
                    html,
                    "said " + stage.stageClass().key(),
                    x + BOX - 10,
                    y + 32,
                    "end",
                    stage.stageClass().label());
        }
        List<PlanGraph.Operator> operators = shown.operators();
        for (int i = 0; i < Math.min(MAX_OPERATORS, operators.size()); i++) {
            operator(operators.get(i), x, y + HEAD + (i + 1) * LINE - 3);
        }
        if (operators.size() > MAX_OPERATORS) {
            String more = "and " + (operators.size() - MAX_OPERATORS) + " more";
            Charts.label(html, "soft", x + 10, y + HEAD + (MAX_OPERATORS + 1) * LINE - 3, "start", more);
        }
    }

    private void operator(PlanGraph.Operator operator, double x, double y) {
        String name = operator.name().length() <= NAME_CHARS
                ? operator.name()
                : operator.name().substring(0, NAME_CHARS - 1) + "…";
        Charts.label(html, "", x + 10, y, "start", name);
        String rows = operator.rows() < 0 ? "" : Words.count(operator.rows()) + " rows";
        String time = operator.millis() < 0 ? "" : Words.time(operator.millis());
        String right = rows + (rows.isEmpty() || time.isEmpty() ? "" : ", ") + time;
        if (!right.isEmpty()) {
            Charts.label(html, "soft", x + BOX - 10, y, "end", right);
        }
    }
}
