package io.evenkeel.internal.format.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeMap;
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
            """)
    void wholeValuesAndOperandsHaveColumns(String sql, String expected) {
        ParameterColumns found = ParameterColumns.of(sql).orElseThrow();
        assertThat(found.table() + " " + new TreeMap<>(found.byName()) + " " + new TreeMap<>(found.byPosition()))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "insert into",
                "call store(?)",
                "update t, u set u.a = ?",
                "update t join u using (id) set u.a = ?",
                "insert into t select * from u where a = ?"
            })
    void otherStatementsHaveNone(String sql) {
        assertThat(ParameterColumns.of(sql)).isEmpty();
    }
}
