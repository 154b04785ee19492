package io.evenkeel.internal.skew.page;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes metrics in the Prometheus text format, version 0.0.4. The samples of a metric follow its {@code HELP} and {@code TYPE}
 * lines as one group. Confined to one thread.
 */
final class Exposition {

    static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final StringBuilder text = new StringBuilder();
    private List<String> commonLabels = List.of();
    private String metric = "";

    /** Sets names and values of labels, alternating, for all further samples. */
    void commonLabels(String... labels) {
        commonLabels = List.of(labels);
    }

    Exposition gauge(String name, String help) {
        return begin("evenkeel_" + name, "gauge", help);
    }

    Exposition counter(String name, String help) {
        return begin("evenkeel_" + name + "_total", "counter", help);
    }

    private Exposition begin(String name, String type, String help) {
        metric = name;
        text.append("# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n");
        return this;
    }

    /** Writes a sample of the current metric; {@code labels} are names and values, alternating. */
    Exposition sample(Number value, String... labels) {
        List<String> all = new ArrayList<>(commonLabels);
        all.addAll(List.of(labels));
        text.append(metric);
        for (int i = 0; i < all.size(); i += 2) {
            String escaped =
                    all.get(i + 1).replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
            text.append(i == 0 ? '{' : ',')
                    .append(all.get(i))
                    .append("=\"")
                    .append(escaped)
                    .append('"');
        }
        text.append(all.isEmpty() ? " " : "} ");
        text.append(value.toString().replace("-Infinity", "-Inf").replace("Infinity", "+Inf"))
                .append('\n');
        return this;
    }

    Answer answer() {
        return Answer.file(CONTENT_TYPE, text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
