package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.plan.Language;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The descriptions and code of all remedies, from {@code remedies.txt}, which describes its format. Immutable. */
final class RemedyCatalog {

    private static final Pattern CONDITIONAL_LINE = Pattern.compile("(?m)^\\$\\{if (\\w+)} (.*)");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");
    private static final Pattern SET = Pattern.compile("(?m)^SET (\\S+) = (\\S*);");
    private static final String ORDER_WARNING =
            "The advice below can change the order of rows, and so the result of a later limit, first or collect_list.";
    private static final String INDENT = "    ";

    private final Map<String, Map<String, String>> entries = new HashMap<>();

    RemedyCatalog() {
        Map<String, String> entry = new HashMap<>();
        String field = "";
        for (String line : read().lines().toList()) {
            if (line.startsWith("[")) {
                entry = new HashMap<>();
                entries.put(line.substring(1, line.length() - 1), entry);
            } else if (line.startsWith(INDENT)) {
                entry.merge(
                        field,
                        line.substring(INDENT.length()),
                        (old, more) -> old.isEmpty() ? more : old + "\n" + more);
            } else if (!line.isBlank() && !line.startsWith("#")) {
                field = line.substring(0, line.indexOf(':'));
                entry.put(field, line.substring(field.length() + 1).strip());
            }
        }
    }

    /**
     * Fills in an entry.
     *
     * @param sql whether the stage belongs to a SQL query
     * @param callSite the line of the program to change; may be empty
     */
    Remedy remedy(
            String name, Language language, boolean sql, String callSite, Map<String, String> values, long saving) {
        Map<String, String> entry = entries.get(name);
        if (entry == null) {
            throw new IllegalArgumentException("remedies.txt has no entry " + name);
        }
        UnaryOperator<String> field = key -> fill(entry.getOrDefault(key, ""), values);
        String code = code(field, language, sql);
        String settings = field.apply("conf");
        String order = entry.getOrDefault("order", ORDER_WARNING);
        return new Remedy(
                RemedyKind.valueOf(field.apply("kind")),
                field.apply("title"),
                lines(field.apply("warning"), order.equals("kept") ? "" : order).replace('\n', ' '),
                field.apply("warning").isEmpty(),
                language,
                code.isEmpty() || callSite.isEmpty() || code.equals(settings)
                        ? code
                        : comment(language) + "at " + callSite + "\n" + code,
                field.apply("reason").replace('\n', ' '),
                saving,
                field.apply("evenkeel"),
                lines(sql ? "" : field.apply("rdd"), settings),
                sql ? lines(field.apply("sql"), settings) : "",
                field.apply("limits").lines().toList(),
                "");
    }

    private static String code(UnaryOperator<String> field, Language language, boolean sql) {
        if (language == Language.EVENKEEL) {
            return field.apply("evenkeel");
        }
        String code;
        if (language == Language.SQL) {
            code = field.apply("sql");
        } else if (sql) {
            code = translate(field.apply("df").isEmpty() ? field.apply("sql") : field.apply("df"), language);
        } else {
            String own = field.apply(language.key());
            code = own.isEmpty() ? translate(field.apply("rdd"), language) : own;
        }
        String settings = field.apply("conf");
        return code.isEmpty() || settings.isEmpty()
                ? lines(code, settings)
                : lines(code, comment(language) + "or: spark-submit " + settings);
    }

    private static String comment(Language language) {
        return language == Language.PYTHON ? "# " : language == Language.SQL ? "-- " : "// ";
    }

    /** Translates the subset of Scala that is one statement per line, and SQL's {@code SET}. */
    private static String translate(String scala, Language language) {
        String code =
                SET.matcher(scala).replaceAll("spark.conf.set(\"$1\", \"$2\")").replaceAll("(?m)(^| )-- ", "$1// ");
        return switch (language) {
            case PYTHON ->
                code.replaceAll("(?m)^val ", "")
                        .replaceAll("(?m)(^| )// ", "$1# ")
                        .replaceAll("(?<=[( ])true(?=[,)])", "True");
            case JAVA ->
                code.replaceAll("(?m)^val ", "var ")
                        .replaceAll("spark\\.(conf|read)\\.", "spark.$1().")
                        .replace(".rdd.", ".javaRDD().")
                        .replaceAll("(StorageLevel\\.\\w+)", "$1()")
                        .replaceAll("(?m)^(?!//)(.*?\\))( +// .*)?$", "$1;$2");
            case SCALA, SQL, EVENKEEL -> code;
        };
    }

    private static String lines(String first, String second) {
        return (first + "\n" + second).strip();
    }

    private static String fill(String text, Map<String, String> values) {
        String chosen = CONDITIONAL_LINE
                .matcher(text)
                .replaceAll(line -> values.containsKey(line.group(1)) ? Matcher.quoteReplacement(line.group(2)) : "");
        return VARIABLE.matcher(chosen)
                .replaceAll(match -> Matcher.quoteReplacement(values.getOrDefault(match.group(1), "")))
                .replaceAll("\n+", "\n")
                .strip();
    }

    private static String read() {
        try (InputStream in = RemedyCatalog.class.getResourceAsStream("remedies.txt")) {
            if (in == null) {
                throw new IllegalStateException("the distribution lacks remedies.txt");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read remedies.txt", e);
        }
    }
}
