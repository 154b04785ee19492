package io.evenkeel.internal.format.jdbc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The columns that the parameters of a MySQL statement are assigned to or compared with, which its server does not report.
 * Only a parameter that is a whole value or operand has a column; that of any other is unknown. Immutable.
 *
 * @param isOnlyTable whether the statement names no other table
 * @param byName the column of each parameter, which are numbered from 1
 * @param byPosition the same for an insert without a column list, as an index from 0
 * @param width the number of values in a row of an insert
 * @param words all tokens as column names, or null if the statement may set columns without naming them
 */
record ParameterColumns(
        String table,
        boolean isOnlyTable,
        Map<Integer, String> byName,
        Map<Integer, Integer> byPosition,
        int width,
        @Nullable Set<String> words) {

    private static final String NAME = "(?:`(?:[^`]++|``)*+`|[\\w$\\P{ASCII}]++)";
    private static final String COMMENT = "/\\*.*?\\*/|(?:--\\s|#)[^\\n]*+";
    private static final Pattern TOKEN = Pattern.compile("(?s)(" + COMMENT
            + ")|'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|" + NAME + "(?:\\." + NAME + ")*+|[<>=!]++|\\S");

    /** A comment that the server executes, or a quote whose meaning depends on {@code sql_mode}. */
    private static final Pattern DOUBTFUL = Pattern.compile("/\\*M?!|\\\\['\"]");

    private static final Set<String> VERBS = Set.of("INSERT", "REPLACE", "UPDATE", "DELETE");
    private static final Set<String> MODIFIERS =
            Set.of("LOW_PRIORITY", "HIGH_PRIORITY", "DELAYED", "QUICK", "IGNORE", "INTO", "FROM");
    private static final Set<String> COMPARISONS = Set.of("=", "<=>", "<>", "!=", "<", "<=", ">", ">=", "BETWEEN");
    private static final Set<String> BEFORE_COLUMN = Set.of("SET", "UPDATE", "WHERE", "AND", "OR", "NOT", ",", "(");
    private static final Set<String> AFTER_OPERAND =
            Set.of("", ";", ",", ")", "AND", "OR", "WHERE", "ON", "ORDER", "LIMIT", "FROM", "AS", "UNION", "RETURNING");
    private static final Set<String> AFTER_ROWS =
            Set.of("ON", "FROM", "WHERE", "GROUP", "HAVING", "ORDER", "LIMIT", "RETURNING");

    /** The position in its row of each value, by the index of its first token, and the number of values in the last row. */
    private record Values(Map<Integer, Integer> positions, int width) {}

    /** Returns empty for a statement of another form. */
    static Optional<ParameterColumns> of(String sql) {
        List<String> tokens = TOKEN.matcher(sql)
                .results()
                .filter(token -> token.group(1) == null)
                .map(MatchResult::group)
                .toList();
        int table = 1;
        while (MODIFIERS.contains(word(tokens, table))) {
            table++;
        }
        int end = tokens.indexOf(";");
        if (!VERBS.contains(word(tokens, 0))
                || table >= tokens.size()
                || (end >= 0 && end < tokens.size() - 1)
                || DOUBTFUL.matcher(sql).find()) {
            return Optional.empty();
        }
        boolean isOnlyTable = !hasOtherTables(tokens, table);
        int at = table + 1;
        List<String> listed = new ArrayList<>();
        if (word(tokens, at).equals("(")) {
            do {
                listed.add(columnName(word(tokens, at + 1)));
                at += 2;
            } while (word(tokens, at).equals(","));
            at++;
        }
        Values values = values(tokens, at);
        Map<Integer, String> byName = new HashMap<>();
        Map<Integer, Integer> byPosition = new HashMap<>();
        for (int i = 0, parameter = 0; i < tokens.size(); i++) {
            if (!tokens.get(i).equals("?")) {
                continue;
            }
            parameter++;
            if (!AFTER_OPERAND.contains(word(tokens, i + 1))) {
                continue;
            }
            Integer position = values.positions().get(i);
            int operator =
                    word(tokens, i - 1).equals("AND") && word(tokens, i - 3).equals("BETWEEN") ? i - 3 : i - 1;
            if (position != null && listed.isEmpty() && position < values.width()) {
                byPosition.put(parameter, position);
            } else if (position != null && values.width() == listed.size() && position < listed.size()) {
                byName.put(parameter, listed.get(position));
            } else if (isOnlyTable
                    && COMPARISONS.contains(word(tokens, operator))
                    && BEFORE_COLUMN.contains(word(tokens, operator - 2))) {
                byName.put(parameter, columnName(word(tokens, operator - 1)));
            }
        }
        boolean namesColumns = !Set.of("INSERT", "REPLACE").contains(word(tokens, 0))
                || word(tokens, at).equals("SET")
                || (!listed.isEmpty() && listed.size() == values.width());
        Set<String> words = namesColumns
                ? tokens.stream()
                        .map(token -> columnName(token.toUpperCase(Locale.ROOT)))
                        .collect(Collectors.toSet())
                : null;
        return Optional.of(
                new ParameterColumns(tokens.get(table), isOnlyTable, byName, byPosition, values.width(), words));
    }

    /** Returns whether the statement may set or compare a column of its table. */
    boolean mayUse(SqlColumn column) {
        return words == null || words.contains(column.name().toUpperCase(Locale.ROOT));
    }

    /** Returns the kinds of the parameters whose columns are known, given the columns of the table. */
    Map<Integer, ColumnKind> kinds(List<SqlColumn> columns) {
        Map<Integer, ColumnKind> kinds = new HashMap<>();
        byName.forEach((parameter, name) -> columns.stream()
                .filter(column -> column.name().toUpperCase(Locale.ROOT).equals(name))
                .forEach(column -> kinds.put(parameter, column.kind())));
        if (width == columns.size()) { // The catalog also lists invisible columns, and * is several values.
            byPosition.forEach((parameter, position) ->
                    kinds.put(parameter, columns.get(position).kind()));
        }
        return kinds;
    }

    /** A column of another table may have the same name and another type. */
    private static boolean hasOtherTables(List<String> tokens, int table) {
        boolean isInTableList =
                word(tokens, 0).equals("UPDATE") || word(tokens, 0).equals("DELETE");
        for (int i = table + 1; i < tokens.size(); i++) {
            String word = word(tokens, i);
            isInTableList &= !word.equals("SET") && !word.equals("WHERE");
            boolean readsTable = word.equals("FROM") && !word(tokens, i + 1).equals("DUAL");
            if (readsTable || word.endsWith("JOIN") || (isInTableList && word.equals(","))) {
                return true;
            }
        }
        return false;
    }

    /** Finds the values of a {@code VALUES} or {@code SELECT} list. */
    private static Values values(List<String> tokens, int keyword) {
        Map<Integer, Integer> positions = new HashMap<>();
        boolean isSelect = word(tokens, keyword).equals("SELECT");
        if (!isSelect && !word(tokens, keyword).startsWith("VALUE")) {
            return new Values(positions, 0);
        }
        int outermost = isSelect ? 1 : 0;
        int depth = outermost;
        int position = 0;
        for (int i = keyword; i < tokens.size(); i++) {
            String word = word(tokens, i);
            if (depth == outermost && AFTER_ROWS.contains(word)) {
                break;
            }
            depth += word.equals("(") ? 1 : word.equals(")") ? -1 : 0;
            if (depth == 1 && (word.equals(",") || word.equals(isSelect ? "SELECT" : "("))) {
                position = word.equals(",") ? position + 1 : 0;
                positions.put(i + 1, position);
            }
        }
        return new Values(positions, position + 1);
    }

    /** Returns a token in upper case, or an empty string outside the statement. */
    private static String word(List<String> tokens, int index) {
        return index < 0 || index >= tokens.size() ? "" : tokens.get(index).toUpperCase(Locale.ROOT);
    }

    private static String columnName(String token) {
        String last = token.replaceFirst("^(?:" + NAME + "\\.)++", "");
        boolean isQuoted = last.length() > 1 && (last.startsWith("`") || last.startsWith("\""));
        return isQuoted ? last.substring(1, last.length() - 1).replace("``", "`") : last;
    }
}
