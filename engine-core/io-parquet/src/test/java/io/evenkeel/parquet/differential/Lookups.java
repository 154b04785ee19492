package io.evenkeel.parquet.differential;

/** Expressions that look up constant keys in the maps of a {@code Tagged} named {@code r}. Confined to one thread. */
final class Lookups {
    private final ClassSource source;
    private final Expressions expressions;

    Lookups(ClassSource source, Expressions expressions) {
        this.source = source;
        this.expressions = expressions;
    }

    String condition() {
        return switch (source.below(4)) {
            case 0 -> "(" + number() + " % 3 != 1)";
            case 1 -> "(" + expressions.condition("r.row()", 0) + source.pick(" && ", " || ") + condition() + ")";
            default ->
                withKey(source.pick(
                        "r.sizes().containsKey(@)",
                        "(!r.sizes().containsKey(@))",
                        "(r.sizes().get(@) == null)",
                        "(r.tags() != null)",
                        "(r.tags() == null || r.tags().containsKey(@))",
                        "(r.tags() != null && !\"v1\".equals(r.tags().get(@)))"));
        };
    }

    /** Returns an expression of type {@code Row}. */
    String row() {
        return switch (source.below(4)) {
            case 0 -> "r.row().withB(" + number() + ")";
            case 1 -> "(" + condition() + " ? r.row() : " + expressions.row("r.row()", "PIVOT") + ")";
            default -> "new Row(r.row().a(), " + number() + ", 0.5, r.row().s(), " + text() + ", r.row().n())";
        };
    }

    private String number() {
        String number = source.pick(
                "r.sizes().getOrDefault(@, 7L)",
                "r.sizes().getOrDefault(@, r.row().b())",
                "r.sizes().containsKey(@) ? r.sizes().get(@) : -1",
                expressions.failsOnNull() ? "r.sizes().get(@)" : "Objects.requireNonNullElse(r.sizes().get(@), 0L)",
                "r.sizes().size()",
                text() + ".hashCode()");
        return "((long) (" + withKey(number) + "))";
    }

    /** Returns a string that is not null. */
    private String text() {
        String tag = source.pick(
                "String.valueOf(r.tags().get(@))",
                "\"t\" + r.tags().getOrDefault(@, \"absent\")",
                "Objects.requireNonNullElse(r.tags().get(@), r.row().t())",
                "r.tags().containsKey(@) ? \"present\" : \"absent\"");
        return "(r.tags() == null ? \"no map\" : " + withKey(tag) + ")";
    }

    /** No map has the last key. */
    private String withKey(String lookup) {
        return lookup.replace("@", '"' + source.pick("k0", "k1", "k2", "k3", "k") + '"');
    }
}
