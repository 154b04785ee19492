package io.evenkeel.internal.skew.spark.sql;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random queries return the same rows with the extension and without it. {@code ExtensionVersionsTest} runs many. */
@Tag("integration")
class RandomQueriesTest {

    /** The third query is rewritten. It reads only shuffles of tables, whose sizes are the same in each run. */
    @Test
    void aFewQueries() {
        RandomQueries.compare(0, 3, List.of());
    }

    @Test
    @Tag("fuzz")
    void manyQueries() {
        RandomQueries.main(new String[] {
            System.getProperty("evenkeel.test.firstQuery", "0"), System.getProperty("evenkeel.test.queries", "5000")
        });
    }
}
