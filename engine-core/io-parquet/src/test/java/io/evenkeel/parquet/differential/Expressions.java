package io.evenkeel.parquet.differential;

/** A grammar of deterministic Java expressions over a {@code Row}. Confined to one thread. */
final class Expressions {
    private final ClassSource source;
    private final Functions functions;
    private final boolean throwing;
    private final boolean failsOnNull;

    /** @param throwing whether some expressions throw for some rows */
    Expressions(ClassSource source, Functions functions, boolean throwing) {
        this.source = source;
        this.functions = functions;
        this.throwing = throwing;
        this.failsOnNull = !throwing && source.oneIn(10);
    }

    /**
     * Returns whether expressions may throw a {@link NullPointerException}. They then throw nothing else, since the order of
     * rows would decide which exception ends the job.
     */
    boolean failsOnNull() {
        return failsOnNull;
    }

    /** An expression of type long. */
    String number(String row, int depth) {
        String expression = depth == 0 || source.oneIn(3)
                ? field()
                : source.plain()
                        ? number(row, depth - 1) + source.pick(" + ", " - ", " * ") + number(row, 0)
                        : source.oneIn(2) ? inline(row, depth - 1) : call(depth - 1);
        return (throwing && source.oneIn(6) ? "checked" : "") + "((long) (" + expression.replace("@", row) + "))";
    }

    String condition(String row, int depth) {
        if (source.oneIn(5)) {
            return source.pick(
                            "(@.a() > 40)",
                            "(!@.s().equals(\"s3\"))",
                            "(@.n() != null)",
                            "(@.c() < 8.5)",
                            "(@.t().compareTo(\"t2\") > 0)",
                            "(List.of(\"t0\", \"t1\", \"t3\").contains(@.t()))",
                            "(!Set.of(\"s4\", \"s7\").contains(@.s()))")
                    .replace("@", row);
        }
        String test = "(" + number(row, depth) + source.pick(" % 3 != 1", " % 5 != 2", " % 7 < 5") + ")";
        return source.oneIn(5) ? "(" + test + source.pick(" && ", " || ") + condition(row, 0) + ")" : test;
    }

    /** A row made of two others, which may be the same. */
    String row(String one, String other) {
        return switch (source.below(7)) {
            case 0 -> "(" + condition(one, 1) + " ? " + one + " : " + other + ")";
            case 1 -> one + ".withB(" + number(other, 2) + ")";
            default ->
                "new Row("
                        + String.join(
                                ", ",
                                source.oneIn(3) ? "(int) (" + number(other, 1) + " & 1023)" : one + ".a()",
                                source.oneIn(3) ? other + ".b()" : number(source.pick(one, other), 2),
                                source.pick("0.5", other + ".c()", one + ".c() * 2"),
                                source.pick("\"s\"", one + ".s()", one + ".s()", one + ".s().toUpperCase(Locale.ROOT)"),
                                source.pick("\"t\"", other + ".t()", other + ".s()"),
                                source.pick("null", one + ".n()", other + ".a()"))
                        + ")";
        };
    }

    private String field() {
        return source.pick(
                "@.a()",
                "@.b()",
                "@.c()",
                "@.s().length()",
                "@.t().hashCode()",
                "@.weight()",
                "(byte) @.b()",
                "@.n() == null ? -1 : @.n()");
    }

    private String inline(String row, int depth) {
        String x = source.name("x");
        return switch (source.below(15)) {
            case 0, 1 -> number(row, depth) + source.pick(" + ", " - ", " ^ ", " * ") + number(row, depth);
            case 2 -> condition(row, depth) + " ? " + number(row, depth) + " : " + number(row, depth);
            case 3 ->
                source.pick(
                        "@.score()",
                        "((Scored) @).score()",
                        "((Scored) @).twice()",
                        "Scored.of(@)",
                        "((Scored) @).a()",
                        "((Labelled<?>) @).t().hashCode()");
            case 4 ->
                source.pick(
                        "@.hashCode()",
                        "(\"\" + @).hashCode()",
                        "Objects.hash(@, 1)",
                        "@.equals(PIVOT) ? 1 : 2",
                        "(@.s() + @.n()).hashCode()");
            case 5 -> source.pick("order(@, PIVOT)", "order(PIVOT, @)", "@.compareTo(PIVOT)", "same(@).a()");
            case 6 ->
                "switch (@.a() % 3) { case 0 -> " + number(row, depth) + "; default -> " + number(row, depth) + "; }";
            case 7 ->
                source.oneIn(3)
                        ? "Stream.of(@).mapToLong(" + x + " -> " + number(x, depth) + ").sum()"
                        : "Optional.of(@).map(" + x + " -> " + number(x, depth) + ").get()";
            case 8 ->
                number(
                        source.pick(
                                        "(new Row[] {PIVOT, @})[1]",
                                        "new Box(@).row()",
                                        "Pair.of(1, @).value()",
                                        "List.of(@).get(0)",
                                        "same(@)",
                                        "@.withB(5)")
                                .replace("@", row),
                        0);
            case 9 -> source.pick("(int) ", "(short) ", "(float) ", "(char) ", "-") + number(row, depth);
            case 10 ->
                source.pick("Math.max(", "Math.min(", "Long.compare(") + number(row, depth) + ", " + number(row, 0)
                        + ")";
            case 11 -> "((LongSupplier) @::b).getAsLong()";
            case 12 -> {
                Lists lists = new Lists(source, this);
                yield lists.number(lists.of(row));
            }
            default -> functions.counted(number(row, depth));
        };
    }

    private String call(int depth) {
        String body = number("r", depth);
        if (source.oneIn(8)) {
            return "invoke(" + functions.function("Row", "Long", body) + "(), @)";
        }
        String method = switch (source.below(10)) {
            case 0 -> "(Object o) { return o instanceof Row r ? " + body + " : 0; }";
            case 1 ->
                "(Row r) { long n = 0; for (int i = 0; i < (r.a() & 1) + 1; i++) { n += " + body
                        + "; r = PIVOT; } return n; }";
            case 2 ->
                "(Row late) { Row r = PIVOT; long n = 0; for (int i = 0; i < 2; i++) { n += " + body
                        + "; r = late; } return n; }";
            case 3 ->
                "(Row r) { try { return 100 / ((" + number("r", 0) + " + r.a()) % 23 + 1); }"
                        + " catch (ArithmeticException e) { return " + body + "; } finally { same(r); } }";
            case 4 -> "(Row held) { HELD.get()[0] = held; Row r = HELD.get()[0]; return " + body + "; }";
            case 5 -> "(Row r) { return r == PIVOT ? 1 : #(PIVOT) + " + body + "; }";
            case 6 -> "(Row... all) { Row r = all[0]; return " + body + "; }";
            case 7 -> "(Row r) { return Optional.of(1).map(unused -> " + body + ").get(); }";
            case 8 -> "(Row captured) { Supplier<Row> get = () -> captured; Row r = get.get(); return " + body + "; }";
            default -> "(Row r) { return " + (Runtime.version().feature() < 25 ? body : pattern(body)) + "; }";
        };
        return source.declare("static long #" + method) + "(@)";
    }

    /** Matches the row {@code r} against patterns. No accessor throws, so none causes a {@code MatchException}. */
    private String pattern(String body) {
        String guard = condition("r", 0);
        String other = number("r", 0);
        return switch (source.below(6)) {
            case 0 ->
                "switch (r) { case Row(int a, _, _, _, _, Integer n) when n != null && n > a % 7 -> n + a;"
                        + " case Row _ when " + guard + " -> " + other + "; case Row _ -> " + body + "; }";
            case 1 ->
                "switch (r.n()) { case null -> " + other + "; case 1, 2 -> 5; case Integer n when " + guard
                        + " -> n; default -> " + body + "; }";
            case 2 ->
                "switch (r.s()) { case \"s1\" -> " + other + "; case String _ when " + guard
                        + " -> 7; case \"s2\" -> 9; case String s -> s.length() + " + body + "; }";
            case 3 ->
                "switch (" + guard + " ? new Box(r) : (Object) new Tag(r)) {"
                        + " case Box(Row(_, long b, _, _, String t, _), _) when t.equals(\"t1\") -> b;"
                        + " case Tag(_, int low) when low > 2 -> low; case Box _ -> " + other + "; default -> " + body
                        + "; }";
            case 4 -> "new Box(r) instanceof Box(Row(int a, _, _, _, _, _), long n) && a > 40 ? n : " + body;
            default -> "List.of(" + other + ", " + body + ")" + source.pick(".getFirst()", ".getLast()");
        };
    }
}
