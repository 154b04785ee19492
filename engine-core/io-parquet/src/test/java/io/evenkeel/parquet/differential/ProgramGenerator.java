package io.evenkeel.parquet.differential;

import io.evenkeel.parquet.differential.Functions.Effect;
import io.evenkeel.parquet.differential.Program.Action;
import io.evenkeel.parquet.differential.Program.Input;
import io.evenkeel.parquet.differential.Program.Kind;
import io.evenkeel.parquet.differential.Program.Result;
import io.evenkeel.parquet.differential.Program.Step;
import io.evenkeel.parquet.differential.Tables.Table;
import java.util.ArrayList;
import java.util.List;

/** Generates the program of a seed. Confined to one thread. */
final class ProgramGenerator {
    private static final String UNUSED = "";
    private static final int JOIN_KEYS = 8;
    private static final String STATE = """
            public static final AtomicLongArray CALLS = new AtomicLongArray(%d);
            public static LongAccumulator[] accumulators;
            static <T> T counted(int counter, T value) { CALLS.incrementAndGet(counter); return value; }
            """.formatted(Program.COUNTERS);

    private final ClassSource source;
    private final Effect effect;
    private final Table side;
    private final Functions functions;
    private final Expressions expressions;
    private final GroupFunctions groups;

    private ProgramGenerator(long seed) {
        source = new ClassSource(seed);
        effect = source.pick(Effect.NONE, Effect.NONE, Effect.NONE, Effect.STATIC_STATE, Effect.ACCUMULATOR);
        side = source.oneIn(4) ? Table.SMALL : Table.TINY;
        functions = new Functions(source, effect);
        expressions = new Expressions(source, functions, source.oneIn(10));
        groups = new GroupFunctions(source, expressions);
    }

    static Program generate(long seed) {
        return new ProgramGenerator(seed).program(seed);
    }

    private Program program(long seed) {
        Input input = source.pick(Input.values());
        boolean readsMaps = input == Input.PARQUET && source.oneIn(3);
        List<Step> steps = new ArrayList<>();
        for (int i = 0, count = source.pick(0, 1, 1, 1, 1, 1, 2, 2, 2, 2, 3, 3, 4, 5); i < count; i++) {
            Kind kind = source.oneIn(2)
                    ? source.pick(Kind.values())
                    : source.pick(Kind.MAP, Kind.MAP, Kind.FILTER, Kind.FILTER, Kind.CACHE, Kind.JOIN, Kind.LIST);
            if (i == 0 && readsMaps) {
                kind = Kind.LOOKUP;
            } else if (kind == Kind.LOOKUP) {
                kind = Kind.LIST; // the rows have no maps
            } else if (i > 0 && kind.caches() && steps.get(i - 1).kind().caches()) {
                kind = Kind.MAP; // the storage level of a dataset cannot be changed
            }
            functions.countIn(2 * i);
            steps.add(
                    new Step(kind, functions(kind, 2 * i + 1), source.oneIn(300) ? 1030 : source.pick(0, 0, 0, 1, 3)));
        }
        functions.countIn(Program.COUNTERS - 1);
        List<Action> actions = new ArrayList<>();
        for (int left = source.pick(1, 1, 1, 1, 1, 1, 2, 2, 2, 3); left > 0; left--) {
            Result result = source.oneIn(4) ? Result.COLLECT : source.pick(Result.values());
            actions.add(new Action(result, functions(result)));
        }
        String name = "Program" + Long.toHexString(seed);
        boolean ownModel = source.oneIn(100);
        String model = ownModel ? name : Model.name(source.below(Model.VARIANTS));
        String text = Model.IMPORTS + "public class " + name
                + (ownModel ? " {\n" + Model.members(seed) : " extends " + model + " {\n")
                + STATE + source.members().replace("Self::", name + "::") + "}\n";
        return new Program(
                seed,
                name,
                model,
                text,
                input,
                source.oneIn(5) ? Table.LARGE : Table.MEDIUM,
                side,
                effect,
                steps,
                actions);
    }

    private List<String> functions(Kind kind, int sideCounter) {
        return switch (kind) {
            case MAP, PARTITIONS -> List.of(mapping());
            case FILTER, UNION -> List.of(functions.predicate("Row", expressions.condition("r", 2)));
            case FLAT_MAP ->
                List.of(functions.operator(
                        "Row",
                        "List<Row>",
                        source.oneIn(2)
                                ? expressions.condition("r", 1) + " ? List.of(r) : r.a() % 2 == 0 ? List.of(r, "
                                        + expressions.row("r", "r") + ") : List.<Row>of()"
                                : "IntStream.range(0, r.a() & 3).mapToObj(copy -> " + expressions.row("r", "PIVOT")
                                        + ").toList()"));
            case CACHE, CACHE_STATEMENT, SERIALIZED, DISTINCT, REPARTITION -> List.of();
            case WRAP ->
                List.of(
                        source.oneIn(2)
                                ? functions.literal(Functions.type("Row", "Box"), "Box::new")
                                : functions.operator("Row", "Box", "new Box(r, " + expressions.number("r", 1) + ")"),
                        functions.predicate(
                                "Box", source.oneIn(2) ? "r.n() % 5 != 2" : expressions.condition("r.row()", 1)),
                        functions.operator(
                                "Box", "Row", source.pick("r.row()", "r.row().withB(r.n())", "result(1, r.n())")));
            case LIST -> source.oneIn(2) ? listAsValue() : listAsComponent();
            case LOOKUP -> {
                Lookups lookups = new Lookups(source, expressions);
                yield List.of(
                        functions.predicate("Tagged", lookups.condition()),
                        functions.operator("Tagged", "Row", lookups.row()));
            }
            case KEYS ->
                List.of(key(), mapping(), functions.operator("Object", "Row", "result(" + partOfKey("r") + ", 1)"));
            case VALUES -> List.of(key(), mapping());
            case SORT -> List.of(comparableKey());
            case REDUCE -> List.of(key(), reduction());
            case SORTED_REDUCE -> List.of(comparableKey(), reduction());
            case GROUP ->
                List.of(
                        key(),
                        functions.operator(
                                "Pair<Object, Iterable<Row>>",
                                "Row",
                                "result(" + partOfKey("r.key()") + ", " + groups.number("r.value()") + ")"));
            case FOLD ->
                List.of(
                        key(),
                        functions.operator("Row", "Total", "new Total().add(" + expressions.number("r", 1) + ")"),
                        functions.literal("Supplier<Total>", "Total::new"),
                        merge(),
                        total());
            case AGGREGATE -> aggregation(mapping(), "Row", "(t, r) -> t.add(" + expressions.number("r", 2) + ")");
            case REUSED_BUFFER -> reusedBuffer();
            case SUM ->
                List.of(
                        key(),
                        measure(),
                        functions.operator(
                                "Pair<Object, Long>", "Row", "result(" + partOfKey("r.key()") + ", r.value())"));
            case PAIR_SUM ->
                List.of(
                        functions.operator(
                                "Row",
                                "Pair<Object, Long>",
                                source.pick("Pair.of(", "new Pair<>(")
                                        + source.pick(
                                                "r.s()",
                                                "r.t()",
                                                "r.n()",
                                                "r.b()",
                                                "new Tag(r)",
                                                listKey(),
                                                expressions.number("r", 1) + " % 50")
                                        + ", " + expressions.number("r", 1) + " % 999)"),
                        functions.literal(
                                "SerializableBiFunction<Long, Long, Long>",
                                source.pick("Long::sum", "Math::max", "(x, y) -> x + y")),
                        functions.operator(
                                "Pair<Object, Long>", "Row", "result(" + partOfKey("r.key()") + ", r.value())"));
            case COGROUP, JOIN, LEFT_JOIN, RIGHT_JOIN, FULL_JOIN, SEMI_JOIN, ANTI_JOIN -> join(kind, sideCounter);
        };
    }

    private List<String> functions(Result result) {
        return switch (result) {
            case COLLECT, COUNT, WRITE_PARQUET, WRITE_JSON, WRITE_PARTITIONED -> List.of();
            case SUM_LONG -> List.of(measure());
            case SUM_DOUBLE ->
                List.of(functions.literal(
                        "SerializableToDoubleFunction<Row>",
                        source.pick(
                                "Scored::c",
                                "Row::c",
                                "Scored::score",
                                "r -> " + expressions.number("r", 1) + " % 999")));
            case COUNT_BY_KEY -> List.of(key());
            case REUSED_BUFFER -> reusedBuffer();
            case REDUCE -> List.of(reduction());
            case TOP -> List.of(functions.function("Row", "Long", "r.getAsLong()"));
        };
    }

    /** To a list, filter, result. */
    private List<String> listAsValue() {
        Lists lists = new Lists(source, expressions);
        return List.of(
                functions.operator("Row", "List<Object>", lists.mixed("r")),
                functions.predicate("List<Object>", lists.condition("r")),
                functions.operator(
                        "List<Object>",
                        "Row",
                        "result(" + source.pick("1", "1", "r") + ", " + lists.number("r") + ")"));
    }

    /** To a record with a list that may be null, filter, result. */
    private List<String> listAsComponent() {
        Lists lists = new Lists(source, expressions);
        boolean isNullable = source.oneIn(3);
        String list = (isNullable ? expressions.condition("r", 0) + " ? null : " : "") + lists.mixed("r");
        return List.of(
                functions.operator("Row", "Listed", "new Listed(r.a(), " + list + ")"),
                functions.predicate(
                        "Listed",
                        (isNullable ? source.pick("r.list() == null || ", "r.list() != null && ") : "")
                                + lists.condition("r.list()")),
                functions.operator(
                        "Listed",
                        "Row",
                        "result(r.a(), " + (isNullable ? "r.list() == null ? -1 : " : "") + lists.number("r.list()")
                                + ")"));
    }

    /** Left key, right key, right filter, right values, filter of joined rows, result. */
    private List<String> join(Kind kind, int sideCounter) {
        int keys = source.below(JOIN_KEYS);
        String left = joinKey(keys);
        String joined = kind == Kind.JOIN ? joinCondition() : UNUSED;
        String result = kind == Kind.SEMI_JOIN || kind == Kind.ANTI_JOIN ? UNUSED : joinResult(kind);
        functions.countIn(sideCounter);
        return List.of(
                left,
                joinKey(keys),
                functions.predicate(
                        "Row",
                        side == Table.TINY
                                ? expressions.condition("r", 1)
                                : source.oneIn(3)
                                        ? "r.a() < 515"
                                        : "r.a() % 3 == 0 && " + expressions.condition("r", 1)),
                source.oneIn(2) ? mapping() : functions.literal(Functions.type("Row", "Row"), "r -> r"),
                joined,
                result);
    }

    private String joinCondition() {
        return functions.predicate(
                "Pair<Object, Pair<Row, Row>>",
                switch (source.below(4)) {
                    case 0 -> "true";
                    case 1 -> "order(r.value().left(), r.value().right()) <= 0";
                    case 2 -> partOfKey("r.key()") + ".hashCode() % 5 != 0";
                    default -> expressions.condition(source.pick("r.value().left()", "r.value().right()"), 1);
                });
    }

    private String joinResult(Kind kind) {
        if (kind == Kind.COGROUP) {
            return functions.operator(
                    "Groups.OfTwo<Row, Row>",
                    "Row",
                    "result(" + groups.number("r.first()") + ", "
                            + (source.oneIn(2) ? "1" : groups.number("r.second()")) + ")");
        }
        String body = source.oneIn(3) ? source.pick("r.left()", "r.right()") : expressions.row("r.left()", "r.right()");
        if (kind == Kind.LEFT_JOIN || kind == Kind.FULL_JOIN) {
            body = "r.right() == null ? " + expressions.row("r.left()", "r.left()") + " : " + body;
        }
        if (kind == Kind.RIGHT_JOIN || kind == Kind.FULL_JOIN) {
            body = "r.left() == null ? " + expressions.row("r.right()", "r.right()") + " : " + body;
        }
        return functions.operator("Pair<Row, Row>", "Row", body);
    }

    /** Key, value, zero, add, merge, result. */
    private List<String> aggregation(String value, String valueType, String add) {
        return List.of(
                key(),
                value,
                functions.literal("SerializableSupplier<Total>", "Total::new"),
                functions.literal("SerializableBiFunction<Total, " + valueType + ", Total>", add),
                merge(),
                total());
    }

    /** An aggregation of values that are one object, which the function fills again for each row. */
    private List<String> reusedBuffer() {
        String n = expressions.number("r", 1);
        return switch (source.below(3)) {
            case 0 ->
                aggregation(
                        functions.operator(
                                "Row",
                                "long[]",
                                source.declare("static long[] #(Row r) { long[] b = BUFFER.get(); b[0] = " + n
                                                + "; return b; }")
                                        + "(r)"),
                        "long[]",
                        "(t, b) -> t.add(b[0])");
            case 1 ->
                aggregation(
                        functions.operator(
                                "Row",
                                "Total",
                                source.declare("static Total #(Row r) { Total t = TOTAL.get(); t.sum = 0; return t.add("
                                                + n + "); }")
                                        + "(r)"),
                        "Total",
                        "(t, b) -> t.add(b.sum)");
            default ->
                aggregation(
                        source.declare("public static " + Functions.type("Row", "long[]")
                                + " #() { long[] b = new long[1]; return r -> { b[0] = " + n + "; return b; }; }"),
                        "long[]",
                        "(t, b) -> t.add(b[0])");
        };
    }

    private String merge() {
        return functions.literal(
                "SerializableBiFunction<Total, Total, Total>", source.pick("Total::merge", "(x, y) -> x.merge(y)"));
    }

    private String total() {
        return functions.operator(
                "Pair<Object, Total>",
                "Row",
                "result(" + partOfKey("r.key()") + ", r.value().sum * 31 + r.value().count)");
    }

    private String mapping() {
        return functions.operator("Row", "Row", expressions.row("r", "r"));
    }

    /** Associative and commutative. */
    private String reduction() {
        return functions.literal(
                "SerializableBiFunction<Row, Row, Row>",
                source.pick(
                        "Self::larger",
                        "(x, y) -> new Row(x.a() + y.a(), 0, Math.max(x.c(), y.c()), \"s\", \"t\", null)",
                        "(x, y) -> x.a() == y.a() ? larger(x, y) : x.a() < y.a() ? x : y"));
    }

    private String measure() {
        return functions.literal(
                "SerializableToLongFunction<Row>",
                source.oneIn(2)
                        ? source.pick(
                                "Scored::score",
                                "Scored::twice",
                                "Scored::a",
                                "Row::a",
                                "Scored::of",
                                "PIVOT::compareTo")
                        : "r -> " + expressions.number("r", 2) + " % 999");
    }

    private String key() {
        return switch (source.below(8)) {
            case 0 -> functions.literal(Functions.type("Row", "Tag"), "Tag::new");
            case 2 -> functions.literal(Functions.type("Row", "Integer"), "Row::n");
            case 1 -> joinKey(source.below(JOIN_KEYS));
            case 3 -> functions.operator("Row", "List<Object>", listKey());
            default -> comparableKey();
        };
    }

    private String listKey() {
        return new Lists(source, expressions).mixed("r");
    }

    /** Returns a key of any class, or an object that depends on a part of it. That is null only if the key is. */
    private String partOfKey(String key) {
        return source.pick(
                        "@",
                        "@",
                        "@",
                        "Boolean.valueOf(@ != null)",
                        "(@ instanceof List ? (Object) ((List<?>) @).size() : @)",
                        "(@ instanceof List ? ((List<?>) @).get(1) : @)")
                .replace("@", key);
    }

    private String comparableKey() {
        return switch (source.below(4)) {
            case 0 ->
                functions.literal(
                        Functions.type("Row", "String"), source.pick("Row::s", "Scored::s", "Row::t", "Labelled::t"));
            case 1 ->
                functions.operator(
                        "Row", "String", source.pick("r.s()", "r.s().toUpperCase(Locale.ROOT)", "r.s() + r.n()"));
            case 2 -> functions.operator("Row", "Long", expressions.number("r", 2) + " % 50");
            default -> joinKey(source.below(4));
        };
    }

    /** Keys of one kind can be joined. They are almost unique in the second input, which bounds the size of a join. */
    private String joinKey(int kind) {
        int keys = side == Table.TINY ? 101 : 401;
        String n = "((2 * " + expressions.number("r", 1) + " + r.a()) % " + keys + ")";
        return switch (kind) {
            case 0 -> functions.operator("Row", "Long", n);
            case 1 -> functions.operator("Row", "String", source.oneIn(2) ? "r.t()" : "\"t\" + " + n);
            case 2 -> functions.operator("Row", "Double", n + " / 4.0");
            case 3 ->
                functions.literal(
                        Functions.type("Row", "Integer"), source.pick("Row::a", "Scored::a", "r -> r.a() % " + keys));
            case 4 -> functions.operator("Row", "Key", "new Key(" + n + ")");
            case 5 ->
                functions.operator(
                        "Row",
                        "List<Object>",
                        source.pick("List.of(", "List.of(", "Arrays.asList(") + n + ", r.a() & 1)");
            case 6 -> functions.operator("Row", "List<Object>", "List.of(r.s(), r.a() % " + keys + ", r.c())");
            default -> functions.operator("Row", "Pair<Long, Integer>", "Pair.of(" + n + ", r.a() & 1)");
        };
    }
}
