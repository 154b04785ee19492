package io.evenkeel.perf.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.record.Row;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Runs queries in an in-memory DuckDB, and compares other results with theirs. Confined to one thread. */
@SuppressWarnings("NullAway") // cells may be null
final class DuckDbRows implements AutoCloseable {

    private static final double TOLERANCE = 1e-9;

    private final Connection connection = DriverManager.getConnection("jdbc:duckdb:");

    DuckDbRows() throws SQLException {
        execute("SET threads = 1");
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    List<List<Object>> query(String sql) throws SQLException {
        List<List<Object>> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            while (result.next()) {
                Object[] cells = new Object[result.getMetaData().getColumnCount()];
                for (int i = 0; i < cells.length; i++) {
                    cells[i] = result.getObject(i + 1);
                }
                rows.add(Arrays.asList(cells));
            }
        }
        return rows;
    }

    /** Asserts that records, lists or single values equal the rows of a query, in order. Doubles may differ by rounding. */
    void assertRows(List<?> actual, String sql) throws SQLException, ReflectiveOperationException {
        List<List<Object>> expected = query(sql);
        assertThat(actual.size()).as("the number of rows of " + sql).isEqualTo(expected.size());
        for (int row = 0; row < expected.size(); row++) {
            List<?> cells = cells(actual.get(row));
            List<Object> wanted = expected.get(row);
            boolean isEqual = cells.size() == wanted.size()
                    && IntStream.range(0, cells.size()).allMatch(i -> isSame(cells.get(i), wanted.get(i)));
            assertThat(isEqual)
                    .as("row %d is %s and not %s in %s", row, cells, wanted, sql)
                    .isTrue();
        }
    }

    /** Works like {@link #assertRows} for rows in any order. Numbers are compared in ten digits. */
    void assertAnyOrder(List<?> actual, String sql) throws SQLException, ReflectiveOperationException {
        List<String> found = sortedTexts(actual);
        List<String> expected = sortedTexts(query(sql));
        assertThat(found.size()).as("the number of rows of " + sql).isEqualTo(expected.size());
        for (int row = 0; row < expected.size(); row++) {
            assertThat(found.get(row)).as(sql).isEqualTo(expected.get(row));
        }
    }

    private static List<String> sortedTexts(List<?> rows) throws ReflectiveOperationException {
        List<String> texts = new ArrayList<>();
        for (Object row : rows) {
            texts.add(cells(row).stream().map(DuckDbRows::text).toList().toString());
        }
        Collections.sort(texts);
        return texts;
    }

    private static String text(Object cell) {
        return cell instanceof Number number && Double.isFinite(number.doubleValue())
                ? new BigDecimal(number.toString(), new MathContext(10))
                        .stripTrailingZeros()
                        .toPlainString()
                : String.valueOf(cell);
    }

    private static List<?> cells(Object row) throws ReflectiveOperationException {
        if (row instanceof Row columns) {
            return columns.values();
        } else if (!(row instanceof Record)) {
            return row instanceof List<?> cells ? cells : Collections.singletonList(row);
        }
        List<Object> cells = new ArrayList<>();
        for (RecordComponent component : row.getClass().getRecordComponents()) {
            component.getAccessor().setAccessible(true);
            cells.add(component.getAccessor().invoke(row));
        }
        return cells;
    }

    private static boolean isSame(Object actual, Object expected) {
        if (actual instanceof Number one && expected instanceof Number other) {
            return (one instanceof Double || other instanceof Double)
                    ? Math.abs(one.doubleValue() - other.doubleValue())
                            <= TOLERANCE * Math.max(1, Math.abs(other.doubleValue()))
                    : new BigDecimal(one.toString()).compareTo(new BigDecimal(other.toString())) == 0;
        }
        return (actual == null || expected == null)
                ? Objects.equals(actual, expected)
                : actual.toString().equals(expected.toString());
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
