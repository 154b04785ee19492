package io.evenkeel.internal.format.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Types;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The columns of parameters in MySQL's statements. */
class ParameterColumnsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            insert into t values (?, f(1, ?), ?), (?, 2, ? + 1)                   | t {} {1=0, 3=2, 4=0}
            /* ? */ INSERT IGNORE `d`.`t`(a,`b ?`,c) VALUE ('?,''x',?,?); -- ?     | `d`.`t` {1=B ?, 2=C} {}
            insert into t (a, b) values (?, ?) on duplicate key update b = ?, c=? | t {1=A, 2=B, 3=B, 4=C} {}
            insert into t (a, b) select f(?), ? from dual                         | t {2=B} {}
            replace t set a = ?, b = ? + interval 1 day                           | t {1=A} {}
            update t x set x.a=? where b between ? and ? and 1 + c = ? or d >= ?  | t {1=A, 2=B, 3=B, 5=D} {}
            delete from t where date(a) = ? and (b < ?)                           | t {2=B} {}
            insert into t (a, b) select x, ? as y from u where a = ? order by a, ? | t {1=B} {}
            insert into t (a, b, c) select *, ? from u                            | t {} {}
            insert into t (a, b) values (?, coalesce(?, now()))                   | t {1=A} {}
            insert into t select * from u where a = ?                             | t {} {}
            update t, u set u.a = ?                                               | t {} {}
            update t join u using (id) set u.a = ?                                | t {} {}
            """)
    void wholeValuesAndOperandsHaveColumns(String sql, String expected) {
        ParameterColumns found = ParameterColumns.of(sql).orElseThrow();
        assertThat(found.table() + " " + new TreeMap<>(found.byName()) + " " + new TreeMap<>(found.byPosition()))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            insert into t (b) values (date(?))                                  | false
            insert into t set b = date(?)                                       | false
            delete from t where b < date(?)                                     | false
            insert into t (b) values (?) on duplicate key update t.`A` = date(?) | true
            insert into t values (date(?))                                      | true
            replace t partition (p) values (date(?))                            | true
            insert into t (select date(?))                                      | true
            """)
    void aColumnIsUnusedIfTheStatementNamesOnlyOthers(String sql, boolean mayUse) {
        SqlColumn time = new SqlColumn("a", Types.TIMESTAMP, "TIMESTAMP", ColumnKind.MOMENT, 0, true);
        assertThat(ParameterColumns.of(sql).orElseThrow().mayUse(time)).isEqualTo(mayUse);
    }

    @Test
    void positionsCountOnlyIfTheRowHasAllColumns() {
        SqlColumn time = new SqlColumn("a", Types.TIMESTAMP, "TIMESTAMP", ColumnKind.MOMENT, 0, true);
        ParameterColumns found = ParameterColumns.of("insert into t values (?)").orElseThrow();
        assertThat(found.kinds(List.of(time))).isEqualTo(Map.of(1, ColumnKind.MOMENT));
        assertThat(found.kinds(List.of(time, time.withName("b")))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "insert into",
                "call store(?)",
                "update t set a = ?; update u set a = ?",
                "insert into t values (/*!80000 1, */ ?)",
                "insert into t values ('\\', ?, '', ?)"
            })
    void otherStatementsHaveNone(String sql) {
        assertThat(ParameterColumns.of(sql)).isEmpty();
    }
}
