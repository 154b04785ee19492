package io.evenkeel.avro;

import static java.util.stream.Collectors.joining;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.jspecify.annotations.Nullable;

/** A random record schema that evolves, and random values. Confined to one thread. */
final class RandomSchema {

    private static final List<String> NUMBERS = List.of("int", "long", "float", "double");
    private static final List<String> OTHERS = List.of(
            "boolean",
            "string",
            "bytes",
            "enum",
            "fixed",
            "int:date",
            "int:time-millis",
            "long:time-micros",
            "long:timestamp-millis",
            "long:timestamp-nanos",
            "long:local-timestamp-micros",
            "string:uuid",
            "bytes:decimal",
            "fixed:decimal");

    private final Random random;
    private final boolean onlyGrows;
    private final List<Node> records = new ArrayList<>();
    private final Node root;
    private int names;

    /** A type, or a field with its type as the only part. The parts of an enum are its symbols. */
    private final class Node {
        String kind;
        String name = "n" + names++;
        final List<String> aliases = new ArrayList<>();
        final List<Node> parts = new ArrayList<>();

        Node(String kind, Node... parts) {
            this.kind = kind;
            Collections.addAll(this.parts, parts);
        }

        String stored() {
            return kind.replaceFirst(":.*", "");
        }
    }

    /** If it only grows, each version is the merged schema of all earlier ones. */
    RandomSchema(Random random, boolean onlyGrows) {
        this.random = random;
        this.onlyGrows = onlyGrows;
        this.root = record(0);
    }

    /** Returns the current version. */
    Schema schema() {
        return new Schema.Parser().parse(json(root, new HashSet<>()).replace('\'', '"'));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Node record(int depth) {
        Node record = new Node("record");
        records.add(record);
        for (int i = random.nextInt(depth == 0 ? 6 : 3); i >= 0; i--) {
            record.parts.add(new Node("field", type(depth + 1)));
        }
        return record;
    }

    private Node type(int depth) {
        return switch (random.nextInt(depth > 3 ? 5 : 12)) {
            case 0, 1, 2 -> new Node(any(NUMBERS));
            case 3, 4 -> {
                Node scalar = new Node(any(OTHERS));
                IntStream.range(0, scalar.kind.equals("enum") ? 3 : 0)
                        .forEach(i -> scalar.parts.add(new Node("symbol")));
                yield scalar;
            }
            case 5 -> new Node("array", type(depth + 1));
            case 6 -> new Node("map", type(depth + 1));
            case 7, 8 -> record(depth);
            // A record that is used again, perhaps inside itself.
            case 9 -> random.nextBoolean() ? nullable(any(records)) : new Node("array", any(records));
            default -> {
                Node union = new Node("union", new Node(random.nextBoolean() ? "null" : "boolean"));
                IntStream.rangeClosed(0, random.nextInt(3)).forEach(i -> addBranch(union, depth));
                yield union;
            }
        };
    }

    private Node nullable(Node type) {
        if (!type.kind.equals("union")) {
            return new Node("union", new Node("null"), type);
        } else if (type.parts.stream().noneMatch(branch -> branch.kind.equals("null"))) {
            type.parts.add(0, new Node("null"));
        }
        return type;
    }

    /** Adds a branch, unless a value of an existing one could be promoted to it. */
    private void addBranch(Node union, int depth) {
        Node branch = type(depth + 1);
        if (!branch.kind.equals("union")
                && (branch.kind.equals("record") || union.parts.stream().noneMatch(each -> isAlike(each, branch)))) {
            union.parts.add(branch);
        }
    }

    private static boolean isAlike(Node one, Node other) {
        List<String> both = List.of(one.stored(), other.stored());
        return one.stored().equals(other.stored())
                || NUMBERS.containsAll(both)
                || List.of("string", "bytes").containsAll(both);
    }

    /** Changes some types and fields. */
    void evolve() {
        evolve(root, new HashSet<>());
    }

    private void evolve(Node node, Set<Node> seen) {
        if (!seen.add(node)) {
            return;
        }
        List.copyOf(node.parts).forEach(part -> evolve(part, seen));
        if (random.nextInt(3) == 0) {
            grow(node);
        }
        if (!onlyGrows && random.nextInt(5) == 0) {
            change(node);
        }
    }

    private void grow(Node node) {
        switch (node.kind) {
            case "int" -> node.kind = any(List.of("long", "long", "double"));
            case "long", "float" -> node.kind = "double";
            case "enum" -> node.parts.add(random.nextInt(node.parts.size()), new Node("symbol"));
            case "union" -> addBranch(node, 2);
            case "field", "array", "map" -> node.parts.set(0, nullable(node.parts.get(0)));
            case "record" -> {
                node.parts.add(new Node("field", onlyGrows ? nullable(type(2)) : type(2)));
                Collections.shuffle(node.parts, random);
            }
            default -> {}
        }
    }

    /** Makes a change that needs a reader schema, or that some values do not survive. */
    private void change(Node node) {
        if (List.of("field", "record", "enum", "fixed").contains(node.stored()) && random.nextBoolean()) {
            node.aliases.add(node.name);
            node.name = "n" + names++;
        } else if (node.parts.size() > 1 && (!node.kind.equals("union") || random.nextInt(3) == 0)) {
            node.parts.remove(node.parts.size() - 1);
        } else {
            node.kind = Map.of("int", "float", "long", "float", "string", "bytes", "bytes", "string")
                    .getOrDefault(node.kind, node.kind);
        }
    }

    private String json(Node node, Set<Node> defined) {
        String name = "'name':'" + node.name + "','aliases':["
                + node.aliases.stream().map(alias -> "'" + alias + "'").collect(joining(",")) + "]";
        if (node.kind.equals("symbol") || (node.kind.equals("record") && !defined.add(node))) {
            return "'" + node.name + "'";
        }
        String parts = node.parts.stream().map(part -> json(part, defined)).collect(joining(","));
        String logical = !node.kind.contains(":")
                ? ""
                : ",'logicalType':'" + node.kind.replaceFirst(".*:", "") + "','precision':9,'scale':2";
        return switch (node.stored()) {
            case "field" -> "{" + name + ",'type':" + parts + ",'default':" + defaultOf(node.parts.get(0)) + "}";
            case "record" -> "{'type':'record'," + name + ",'fields':[" + parts + "]}";
            case "union" -> "[" + parts + "]";
            case "array" -> "{'type':'array','items':" + parts + "}";
            case "map" -> "{'type':'map','values':" + parts + "}";
            case "enum" -> "{'type':'enum'," + name + ",'symbols':[" + parts + "],'default':" + defaultOf(node) + "}";
            case "fixed" -> "{'type':'fixed'," + name + ",'size':4" + logical + "}";
            default -> "{'type':'" + node.stored() + "'" + logical + "}";
        };
    }

    private static String defaultOf(Node type) {
        return switch (type.stored()) {
            case "null" -> "null";
            case "boolean" -> "true";
            case "int", "long" -> "7";
            case "float", "double" -> "0.1";
            case "string" -> "'" + new UUID(1, 2) + "'";
            case "bytes", "fixed" -> "'\\u0001a\\u00ffb'";
            case "enum" -> "'" + type.parts.get(0).name + "'";
            case "array" -> "[]";
            case "map" -> "{}";
            case "union" -> defaultOf(type.parts.get(0));
            default ->
                type.parts.stream()
                        .map(field -> "'" + field.name + "':" + defaultOf(field.parts.get(0)))
                        .collect(joining(",", "{", "}"));
        };
    }

    /** Returns a value of the library, without logical types. A double holds each number exactly. */
    @Nullable
    Object value(Schema type, int depth) {
        int size = depth > 5 ? 0 : random.nextInt(4);
        String text = any(List.of("", "a", "ü😀", "x".repeat(70)));
        boolean isPlain = type.getLogicalType() == null;
        return switch (type.getType()) {
            case NULL -> null;
            case BOOLEAN -> random.nextBoolean();
            case INT -> isPlain ? random.nextInt() >> random.nextInt(32) : random.nextInt(86_400_000);
            case LONG -> isPlain ? random.nextLong() >> random.nextInt(11, 64) : random.nextLong(86_400_000_000L);
            case FLOAT -> random.nextFloat() - 0.5f;
            case DOUBLE -> random.nextGaussian();
            case STRING -> isPlain ? text : new UUID(random.nextLong(), random.nextLong()).toString();
            case BYTES ->
                ByteBuffer.wrap(
                        isPlain
                                ? text.getBytes(StandardCharsets.UTF_8)
                                : BigInteger.valueOf(random.nextInt() >> 4).toByteArray());
            case FIXED ->
                new GenericData.Fixed(
                        type,
                        ByteBuffer.allocate(4).putInt(random.nextInt() >> 4).array());
            case ENUM -> new GenericData.EnumSymbol(type, any(type.getEnumSymbols()));
            case UNION -> value(depth > 5 ? type.getTypes().get(0) : any(type.getTypes()), depth);
            case ARRAY ->
                IntStream.range(0, size)
                        .mapToObj(i -> value(type.getElementType(), depth + 1))
                        .toList();
            case MAP -> {
                Map<String, @Nullable Object> map = new HashMap<>();
                IntStream.range(0, size).forEach(i -> map.put(text + i, value(type.getValueType(), depth + 1)));
                yield map;
            }
            case RECORD -> {
                GenericData.Record record = new GenericData.Record(type);
                type.getFields().forEach(field -> record.put(field.pos(), value(field.schema(), depth + 1)));
                yield record;
            }
        };
    }
}
