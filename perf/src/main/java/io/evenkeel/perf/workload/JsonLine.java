package io.evenkeel.perf.workload;

import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** A one-line JSON object, read by property name. Properties are scalars or objects of numbers. Immutable. */
final class JsonLine {

    private static final JsonFactory JSON = new JsonFactory();

    private final Map<String, String> values = new TreeMap<>();
    private final Map<String, Map<String, Double>> objects = new TreeMap<>();

    /**
     * Parses a line.
     *
     * @throws RuntimeException if the line is not JSON
     */
    JsonLine(String line) {
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), line)) {
            String name = "";
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.PROPERTY_NAME) {
                    name = json.currentName();
                } else if (token == JsonToken.START_OBJECT && !name.isEmpty()) {
                    objects.put(name, numbers(json));
                } else if (token.isScalarValue()) {
                    values.put(name, json.getString());
                }
            }
        }
    }

    /** Reads an object of numbers to its end. */
    private static Map<String, Double> numbers(JsonParser json) {
        Map<String, Double> numbers = new LinkedHashMap<>();
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            json.nextToken();
            numbers.put(name, json.getDoubleValue());
        }
        return numbers;
    }

    /** Returns a line with the properties that {@code content} writes. */
    static String write(Consumer<JsonGenerator> content) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            json.writeStartObject();
            content.accept(json);
            json.writeEndObject();
        }
        return text.toString();
    }

    String text(String name) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("there is no " + name);
        }
        return value;
    }

    double number(String name) {
        return Double.parseDouble(text(name));
    }

    /** Returns the numbers of a nested object by name, in their order; empty if there is no such object. */
    Map<String, Double> numbers(String name) {
        return objects.getOrDefault(name, Map.of());
    }
}
