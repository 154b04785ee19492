package io.evenkeel.parquet.differential;

/**
 * A grammar of Java methods that reduce a group of rows to a number through the JDK's collections and streams. The number
 * does not depend on the order of the rows. Confined to one thread.
 */
final class GroupFunctions {
    private final ClassSource source;
    private final Expressions expressions;

    GroupFunctions(ClassSource source, Expressions expressions) {
        this.source = source;
        this.expressions = expressions;
    }

    /** Returns an expression of type long over an {@code Iterable<Row>}. */
    String number(String rows) {
        String body = source.oneIn(3) ? sum("rows") : "List<Row> all = " + list(2) + "; " + reduction();
        return source.declare("static long #(Iterable<Row> rows) { " + body + " }") + "(" + rows + ")";
    }

    private String sum(String rows) {
        return source.pick(
                        "return StreamSupport.stream(@.spliterator(), false).mapToLong(r -> TERM).sum();",
                        "long[] n = {0}; @.forEach(r -> n[0] += TERM); return n[0];",
                        "long[] n = {0}; @.iterator().forEachRemaining(r -> n[0] += TERM); return n[0];",
                        "long n = 0; for (Row r : @) { n += TERM; } return n;")
                .replace("@", rows)
                .replace("TERM", expressions.number("r", 1));
    }

    /** Returns an expression for a mutable list that is derived from {@code rows}. */
    private String list(int depth) {
        String from = depth == 0 || source.oneIn(2) ? "rows" : list(depth - 1);
        String created = source.pick("new ArrayList<>()", "new ArrayList<>(4)", "new LinkedList<>()");
        String body = source.pick(
                "List<Row> l = NEW; in.forEach(l::add); return l;",
                "List<Row> l = NEW; for (Row r : in) { if (TEST) { l.add(r); } } return l;",
                "List<Row> l = NEW; for (Row r : in) { l.add(0, r.withB(FIELD)); } l.add(PIVOT); return l;",
                "List<Row> l = NEW; l.addAll(STREAM.toList()); return l;",
                "List<Row> l = NEW; in.forEach(l.subList(0, 0)::add); return l;",
                "List<Row> l = NEW; Object[] held = {l}; in.forEach(l::add); return new ArrayList<>((List<Row>) held[0]);",
                "List<Row> l = NEW; Consumer<Row> add = r -> l.add(r); for (Row r : in) { add.accept(r); } return l;",
                "List<Row> l = NEW; List<Row> m = NEW; for (Row r : in) { m.addAll(l); l.clear(); l.add(r); }"
                        + " m.addAll(l); return m;",
                "Deque<Row> q = new ArrayDeque<>(); in.forEach(q::push); return new ArrayList<>(q);",
                "Queue<Row> heap = new PriorityQueue<>(ORDER); in.forEach(heap::offer); List<Row> l = NEW;"
                        + " while (!heap.isEmpty()) { l.add(heap.poll()); } return l;",
                "return STREAM.filter(r -> TEST).collect(Collectors.toList());",
                "return STREAM.map(r -> Pair.of(1, r)).map(Pair::value).collect(Collectors.toList());",
                "return STREAM.flatMap(r -> Stream.of(r, PIVOT)).collect(Collectors.toList());",
                "return STREAM.distinct().collect(Collectors.toCollection(ArrayList::new));");
        String code = body.replace("NEW", created)
                .replace("STREAM", "StreamSupport.stream(in.spliterator(), false)")
                .replace("TEST", expressions.condition("r", 0))
                .replace("FIELD", field())
                .replace("ORDER", order(field()));
        return source.declare("@SuppressWarnings(\"unchecked\") static List<Row> #(Iterable<Row> in) { " + code + " }")
                + "(" + from + ")";
    }

    /** Returns statements that reduce the list {@code all}. Where order matters, they read only the last sort key. */
    private String reduction() {
        if (source.oneIn(4)) {
            return sum("all");
        }
        String last = field();
        return source.pick(
                        "all.sort(ORDER); long n = 0; for (int i = 0; i < all.size(); i++) { Row r = all.get(i);"
                                + " n = n * 31 + LAST; } return n;",
                        "Collections.sort(all, ORDER); Row r = all.isEmpty() ? PIVOT : all.remove(0); return LAST;",
                        "return all.stream().sorted(ORDER).skip(1).limit(2).mapToLong(r -> LAST).sum();",
                        "Row top = all.stream().max(ORDER).orElse(PIVOT); Row r = top; return LAST;",
                        "return all.stream().min(ORDER).map(r -> LAST).orElse(0L);",
                        "all.removeIf(r -> LAST % 3 == 1); return all.size();",
                        "return all.stream().collect(Collectors.groupingBy(r -> FIELD % 3,"
                                + " Collectors.summingLong(r -> LAST))).hashCode();",
                        "return all.stream().collect(Collectors.toMap(r -> FIELD, r -> LAST, Long::sum)).hashCode();",
                        "return all.stream().collect(Collectors.groupingBy(r -> FIELD % 3, Collectors.toSet())).hashCode();",
                        "return all.stream().collect(Collectors.mapping(r -> LAST, Collectors.toSet())).hashCode();",
                        "all.sort(null); return all.isEmpty() ? 0 : all.get(0).compareTo(PIVOT);",
                        "return new HashSet<>(all).size();",
                        "return all.toString().length();")
                .replace("ORDER", order(last))
                .replace("FIELD", field())
                .replace("LAST", last);
    }

    /** Returns a comparator by a random field and then by the given one. */
    private String order(String last) {
        return source.pick(
                        "Comparator.comparing((Row r) -> FIRST).thenComparing(r -> LAST)",
                        "Comparator.comparingLong((Row r) -> FIRST).reversed().thenComparingLong(r -> LAST)",
                        "Comparator.nullsLast(Comparator.comparing((Row r) -> FIRST, Comparator.reverseOrder())"
                                + ".thenComparing(Comparator.comparing((Row r) -> LAST)))",
                        "Comparator.<Row>naturalOrder().thenComparing(r -> LAST)",
                        "Collections.<Row>reverseOrder(null).thenComparing(r -> LAST)",
                        "(Row p, Row q) -> { Row r = p; long x = FIRST, y = LAST; r = q;"
                                + " return x != FIRST ? Long.compare(x, FIRST) : Long.compare(y, LAST); }")
                .replace("FIRST", field())
                .replace("LAST", last);
    }

    /** Returns an expression of type long over {@code r} that has no effect, since a sort may evaluate it any number of times. */
    private String field() {
        return "((long) " + source.pick("r.a()", "r.b()", "r.c()", "r.s().hashCode()", "r.t().hashCode()") + ")";
    }
}
