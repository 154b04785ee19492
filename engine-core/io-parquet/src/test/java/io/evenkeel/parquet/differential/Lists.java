package io.evenkeel.parquet.differential;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Expressions that build and read the lists of one shape: two or three elements of fixed types. Confined to one thread. */
final class Lists {
    private final ClassSource source;
    private final Expressions expressions;
    private final List<String> types;

    /** Picks a shape. */
    Lists(ClassSource source, Expressions expressions) {
        this.source = source;
        this.expressions = expressions;
        this.types = Stream.generate(() -> source.pick("Integer", "Long", "Double", "String", "String"))
                .limit(source.pick(2, 3))
                .toList();
    }

    /** Returns an expression of type {@code List<Object>} over a {@code Row}. */
    String of(String row) {
        return types.stream()
                .map(type -> element(type, row).replace("@", row))
                .collect(Collectors.joining(", ", "List.<Object>of(", ")"));
    }

    /** Works like {@link #of}, but some rows may get a list of another size or class. */
    String mixed(String row) {
        if (!source.oneIn(5)) {
            return of(row);
        }
        String other = source.oneIn(2)
                ? of(row).replaceFirst("List.<Object>of", "Arrays.<Object>asList")
                : of(row).replaceFirst("\\)$", ", 1)");
        return "(" + expressions.condition(row, 0) + " ? " + of(row) + " : " + other + ")";
    }

    private String element(String type, String row) {
        return switch (type) {
            case "Integer" ->
                source.pick("@.a()", "@.a() & 3", expressions.failsOnNull() ? "@.n()" : "@.n() == null ? -1 : @.n()");
            case "Long" -> source.oneIn(2) ? "@.b()" : expressions.number(row, 0) + " % 7";
            case "Double" -> source.pick("@.c()", "@.c() * 2");
            default -> source.pick("@.s()", "@.s()", "@.t()", "@.s().toUpperCase(Locale.ROOT)", "\"s\"");
        };
    }

    /** Returns an expression of type long over a list that is not null. Some of them read no element. */
    String number(String list) {
        int index = source.below(types.size());
        String type = types.get(index);
        String element = "((" + type + ") @.get(" + index + "))";
        String number = source.pick(
                "@ == null ? 1 : 2",
                "@.size()",
                "@.hashCode()",
                "@.get(" + index + ").hashCode()",
                element + (type.equals("String") ? ".length()" : ".longValue()"));
        return "((long) (" + number.replace("@", list) + "))";
    }

    /** Returns a test of a list that is not null. */
    String condition(String list) {
        if (source.oneIn(3)) {
            return "(" + number(list) + " % 5 != 3)";
        }
        return source.pick(
                        "(@ != null)",
                        "Objects.nonNull(@)",
                        "((Object) @ instanceof List)",
                        "Optional.ofNullable(@).isPresent()",
                        "(!@.isEmpty())",
                        "(!@.contains(\"s3\"))",
                        "(!@.get(0).equals(@.get(1)))")
                .replace("@", list);
    }
}
