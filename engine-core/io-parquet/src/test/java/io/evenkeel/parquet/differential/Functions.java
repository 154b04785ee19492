package io.evenkeel.parquet.differential;

import java.util.HashMap;
import java.util.Map;

/**
 * The forms in which Java code can supply a function. Each method declares a static factory method and returns its name. Bodies
 * are expressions over the parameter {@code r}. Confined to one thread.
 */
final class Functions {

    /** How the functions of a program count their calls. */
    enum Effect {
        NONE,
        STATIC_STATE,
        ACCUMULATOR
    }

    private final ClassSource source;
    private final Effect effect;
    private final Map<String, String> applyReferences = new HashMap<>();
    private int counter;

    Functions(ClassSource source, Effect effect) {
        this.source = source;
        this.effect = effect;
    }

    /** Selects the counter of the functions that are declared from now on. */
    void countIn(int index) {
        counter = index;
    }

    /** The same value; evaluating it is counted if the program has static state. */
    String counted(String value) {
        return effect == Effect.STATIC_STATE ? "counted(" + counter + ", " + value + ")" : value;
    }

    /** A function that is passed to the engine, and may count its calls. */
    String operator(String in, String out, String body) {
        if (effect == Effect.ACCUMULATOR && source.oneIn(2)) {
            return factory(type(in, out), accumulating(body));
        }
        return function(in, out, source.oneIn(2) ? counted(body) : body);
    }

    String predicate(String in, String body) {
        String type = "SerializablePredicate<" + in + ">";
        return factory(
                type,
                switch (source.below(7)) {
                    case 0, 1 -> "var f = " + operator(in, "Boolean", body) + "(); return " + delegate("predicate", in);
                    case 2 ->
                        "return new " + type + "() { public boolean test(" + in + " r) { return " + body + "; } };";
                    case 3 -> effect == Effect.ACCUMULATOR ? accumulating(body) : "return r -> " + counted(body) + ";";
                    default -> "return r -> " + body + ";";
                });
    }

    /** A function that is written as it is, such as a method reference. */
    String literal(String type, String function) {
        return factory(type, "return " + function + ";");
    }

    String function(String in, String out, String body) {
        String method = "(" + in + " r) { return " + body + "; }";
        return factory(
                type(in, out),
                switch (source.plain() ? -1 : source.below(4)) {
                    case 0 -> capturing(in, out, body);
                    case 1 -> implementing(in, out, method);
                    case 2 -> referring(in, out, method);
                    default -> "return r -> " + body + ";";
                });
    }

    static String type(String in, String out) {
        return "SerializableFunction<" + in + ", " + out + ">";
    }

    private String factory(String type, String code) {
        return source.declare("public static " + type + " #() { " + code + " }");
    }

    /**
     * A function that calls {@code f}. A class refers to {@code f::apply} with one type per functional interface: javac's
     * deserialisation code confuses references that differ only in their type arguments (JDK-8208752).
     */
    private String delegate(String functionalInterface, String type) {
        return source.oneIn(2) && type.equals(applyReferences.computeIfAbsent(functionalInterface, unused -> type))
                ? "f::apply;"
                : "v -> f.apply(v);";
    }

    private String accumulating(String body) {
        return "var calls = accumulators[" + counter + "]; return r -> { calls.add(1); return " + body + "; };";
    }

    private String capturing(String in, String out, String body) {
        String type = type(in, out);
        String options = "var o = new Options<" + in + ", " + out + ">(); ";
        return switch (source.below(7)) {
            case 0 -> type + " f = r -> " + body + "; return " + delegate("function", type);
            case 1 -> type + " f = null; return r -> f != null ? f.apply(r) : " + body + ";";
            case 2 -> options + "return r -> o.function != null ? o.function.apply(r) : " + body + ";";
            case 3 ->
                options + "o.function = r -> null; " + type + " f = v -> o.enabled ? o.function.apply(v) : null; "
                        + "o.function = r -> " + body + "; o.enabled = true; return f;";
            case 4 ->
                "var all = new ArrayList<" + type + ">(); all.add(r -> " + body + "); return v -> all.get(0).apply(v);";
            case 5 ->
                "Object[] held = {null}; return v -> { held[0] = v; " + in + " r = (" + in + ") held[0]; "
                        + "held[0] = null; return " + body + "; };";
            default -> {
                String inner = source.declare("record #(" + type + " get) implements Serializable {}");
                String outer = source.declare("record #(" + type + " get, " + inner + " then) implements " + type
                        + " { public " + out + " apply(" + in + " v) throws Exception { return then.get.apply(v); } }");
                yield "return new " + outer + "(r -> null, new " + inner + "(r -> " + body + "));";
            }
        };
    }

    private String implementing(String in, String out, String method) {
        String type = type(in, out);
        String apply = "public " + out + " apply" + method;
        return switch (source.below(6)) {
            case 0 -> "return new " + type + "() { " + apply + " };";
            case 1 -> "return new " + source.declare("record #() implements " + type + " { " + apply + " }") + "();";
            case 2 ->
                "return ("
                        + source.declare("interface # extends " + type + " { " + out + " other(" + in + " r); default "
                                + apply + " }")
                        + ") r -> null;";
            case 3 ->
                "return new " + source.declare("abstract static class # implements " + type + " { " + apply + " }")
                        + "() { public boolean test(" + in + " r) { return true; } };";
            case 4 -> "return " + source.declare("enum # implements " + type + " { ONE; " + apply + " }") + ".ONE;";
            default -> "return new Template<" + in + ", " + out + ">() { " + out + " step" + method + " };";
        };
    }

    private String referring(String in, String out, String method) {
        String call = out + " call" + method;
        String wrongCall = out + " call(" + in + " r) { return null; }";
        String use = source.pick("return f::call;", "return v -> f.call(v);");
        return switch (source.below(6)) {
            case 0 -> "return Self::" + source.declare("static " + out + " #" + method) + ";";
            case 1 ->
                source.declare("interface # extends Serializable { Object other(" + in + " r); default " + call + " }")
                        + " f = r -> null; " + use;
            case 2 ->
                source.declare("interface #<T> extends Serializable { Object other(T r); default " + out
                                + " call(T v) { " + in + " r = (" + in + ") v; "
                                + method.substring(method.indexOf('{') + 1) + " }")
                        + "<" + in + "> f = r -> null; " + use;
            case 3 -> {
                String base = source.declare("interface # extends Serializable { default " + wrongCall + " }");
                yield base + " f = new " + base + "() { public " + call + " }; " + use;
            }
            case 4 -> {
                String base = source.declare("static class # implements Serializable { " + wrongCall + " }");
                yield base + " f = new " + base + "() { " + call + " }; " + use;
            }
            default ->
                "return new " + source.declare("static class # implements Serializable { " + call + " }") + "() { "
                        + wrongCall + " " + type(in, out) + " inherited() { return super::call; } }.inherited();";
        };
    }
}
