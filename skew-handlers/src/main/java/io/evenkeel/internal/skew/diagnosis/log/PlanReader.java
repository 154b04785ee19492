package io.evenkeel.internal.skew.diagnosis.log;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the operators of a SQL plan, top down; nesting is bounded by the JSON reader. Confined to one thread. */
final class PlanReader {

    private static final int MAX_NODES = 2_000;
    private static final int MAX_TEXT = 1_000;
    private static final int MAX_METRICS = 60;
    private static final Pattern CODEGEN = Pattern.compile("(?:Gpu)?WholeStageCodegen \\((\\d{1,6})\\)");

    private final SharedTexts texts;
    private final List<PlanNode> nodes = new ArrayList<>();

    private PlanReader(SharedTexts texts) {
        this.texts = texts;
    }

    static List<PlanNode> read(JsonCursor json, SharedTexts texts) {
        PlanReader reader = new PlanReader(texts);
        reader.readNode(json, -1, -1);
        return reader.nodes;
    }

    /**
     * Children follow a node's name, so the generated code they belong to is known when they are read; a node whose
     * fields are in another order only loses that number. Metrics come last.
     */
    private void readNode(JsonCursor json, int parent, int codegen) {
        if (!json.enterObject()) {
            return;
        }
        int inner = codegen;
        int self = parent;
        boolean kept = false;
        String name = "";
        while (json.nextField()) {
            switch (json.name()) {
                case "nodeName" -> {
                    name = json.text(MAX_TEXT).strip();
                    inner = codegenOf(name, codegen);
                }
                case "simpleString" -> {
                    String text = json.text(MAX_TEXT);
                    if (nodes.size() < MAX_NODES && isOperator(name)) {
                        self = nodes.size();
                        kept = true;
                        nodes.add(new PlanNode(
                                parent, inner, texts.share(name), text.isEmpty() ? name : text, List.of()));
                    }
                }
                case "children" -> {
                    if (json.enterArray()) {
                        while (json.nextElement()) {
                            readNode(json, self, inner);
                        }
                    }
                }
                case "metrics" -> {
                    if (kept) {
                        nodes.set(self, nodes.get(self).withMetrics(metrics(json)));
                    }
                }
                default -> {}
            }
        }
    }

    private List<PlanMetric> metrics(JsonCursor json) {
        List<PlanMetric> metrics = new ArrayList<>();
        if (!json.enterArray()) {
            return metrics;
        }
        while (json.nextElement()) {
            long accumulator = -1;
            String name = "";
            String type = "";
            if (json.enterObject()) {
                while (json.nextField()) {
                    switch (json.name()) {
                        case "accumulatorId" -> accumulator = json.number(-1);
                        case "name" -> name = texts.share(json.text(MAX_TEXT));
                        case "metricType" -> type = texts.share(json.text(MAX_TEXT));
                        default -> {}
                    }
                }
            }
            if (accumulator >= 0 && metrics.size() < MAX_METRICS) {
                metrics.add(new PlanMetric(accumulator, name, type));
            }
        }
        return metrics;
    }

    private static boolean isOperator(String name) {
        return !name.isEmpty()
                && !name.equals("InputAdapter")
                && !CODEGEN.matcher(name).matches();
    }

    private static int codegenOf(String name, int outer) {
        if (name.equals("InputAdapter") || name.endsWith("QueryStage")) {
            return -1;
        }
        Matcher matcher = CODEGEN.matcher(name);
        return matcher.matches() ? Integer.parseInt(matcher.group(1)) : outer;
    }
}
